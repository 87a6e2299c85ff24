import { expect, test } from 'vitest';
import { limitsExact } from '../../properties/limits/limits-exact.ts';
import { agentProperties } from '../../properties/built-in.ts';
import { scenario } from '../engine/author/define.ts';
import { inTurn } from '../engine/author/workload.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { agents } from './agent-system.ts';
import { longestTexts, oldestGenerations, oldestWatches, smallLimits } from './edge-requests.ts';
import { OldestPosition } from './oldest-position.ts';
import { drawnRequests } from './request-workloads.ts';

test.each([1, 2, 377, 1_000])('ten watches try the oldest position %i and the one before it', (oldest) => {
  const search = new OldestPosition(1_001);
  const tried = Array.from({ length: 10 }, () => {
    const after = search.next();
    if (after >= oldest) search.began(after);
    return after;
  });
  expect(tried).toEqual(expect.arrayContaining([oldest - 1, oldest]));
});

test('the requests reach their edges, and a correct replica passes', () => {
  const kinds = [smallLimits({ keys: [1, 2] }), longestTexts, oldestGenerations, oldestWatches];
  const atEdges = scenario({
    name: 'at-edges',
    nodes: 1,
    clients: kinds.length,
    durationMs: 8_000,
    process: agents({}, 4),
    workload: inTurn(...kinds.map((kind) => drawnRequests('closed', 100, kind))),
    properties: [limitsExact, ...agentProperties],
  });
  const errors = new Set<unknown>();
  const { findings } = runSeed(atEdges, 1, {
    listener: { completed: ({ value }) => errors.add((value as { readonly error?: string } | null)?.error) },
  });
  expect(findings).toEqual([]);
  expect([...errors]).toEqual(
    expect.arrayContaining([
      'TOO_MANY_KEYS',
      'LIMIT_OUT_OF_RANGE',
      'KEY_TOO_LONG',
      'VALUE_TOO_LARGE',
      'GENERATION_FORGOTTEN',
      'WATCH_BEHIND',
    ]),
  );
});
