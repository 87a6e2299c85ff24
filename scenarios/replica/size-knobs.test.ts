import { expect, test } from 'vitest';
import { property } from '../../properties/fold.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { catalogued } from '../bugs/catch.ts';
import type { DrawnSizes } from './size-knobs.ts';

/** Runs a scenario as it is written, but with these sizes. @returns its operations and answers as JSON */
function passingRun(name: string, sizes: Partial<DrawnSizes>): string {
  const base = catalogued(name);
  const plan = base.plan(1);
  const seen: unknown[] = [];
  const recorder = property('records', {
    scope: 'world',
    start: () => 0,
    on: { invoked: (_, { op }) => seen.push(op), completed: (_, { value }) => seen.push(value) },
  });
  const shrunk: Scenario = {
    ...base,
    properties: [...base.properties, recorder],
    plan: () => ({ ...plan, configuration: { ...(plan.configuration as object), sizes } }),
  };
  expect(runSeed(shrunk, 1).findings).toEqual([]);
  return JSON.stringify(seen);
}

test.each<[string, string, Partial<DrawnSizes>, RegExp]>([
  [
    'overfill their window',
    'pipelined-requests',
    { sessionWindow: 2, excessWindow: 8 },
    /SESSION_WINDOW_FULL/,
  ],
  [
    'read a second page of keys',
    'watches-fall-behind',
    { unitsPerAnswer: 0 },
    /"list","prefix":"[^"]*","after"/,
  ],
  ['leave a child barrier behind', 'any-barrier-request', { barrierOutcomes: 2 }, /CHILD_BEHIND/],
])('the checkers accept clients that %s', (_, name, sizes, sign) => {
  expect(passingRun(name, sizes)).toMatch(sign);
});
