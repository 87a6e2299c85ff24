import { describe, expect, test } from 'vitest';
import { scenario } from '../author/define.ts';
import { reduce, sizeOf } from './reduce.ts';
import { replica } from '../../replica/replica-system.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import { catalogued } from '../../bugs/catch.ts';
import { runSeed } from '../run/run-seed.ts';
import { kindsOfSteps, shrink, smallerByKind } from './reduce.test-support.ts';

const corruptMinority = catalogued('corrupt-minority');
const crashDuringFsync = catalogued('crash-during-fsync');

function* some(plans: Iterable<ScenarioPlan>, count: number): Generator<ScenarioPlan> {
  for (const plan of plans) {
    if ((count -= 1) < 0) return;
    yield plan;
  }
}

describe('reduce', () => {
  test('returns the same plans in the same order, and does not change its argument', () => {
    const plan = crashDuringFsync.plan(3);
    const before = JSON.stringify(plan);
    const first = [...some(reduce(plan), 200)].map((one) => JSON.stringify(one));
    expect([...some(reduce(plan), 200)].map((one) => JSON.stringify(one))).toEqual(first);
    expect(JSON.stringify(plan)).toBe(before);
    expect(new Set(first).has(before)).toBe(false);
  });

  test('every step removes something, and adds nothing', () => {
    const plan = corruptMinority.plan(5);
    const size = sizeOf(plan);
    for (const one of reduce(plan)) {
      const smaller = sizeOf(one);
      for (const key of Object.keys(size) as (keyof typeof size)[]) {
        expect(smaller[key]).toBeLessThanOrEqual(size[key]);
      }
      expect(JSON.stringify(one).length).toBeLessThanOrEqual(JSON.stringify(plan).length + 16);
    }
  });

  test('ends', () => {
    const nothing = shrink(corruptMinority.plan(2), () => true, Infinity);
    expect(sizeOf(nothing)).toMatchObject({ servers: 1, clients: 1, episodes: 0, operations: 0 });
    expect([...reduce(nothing)].filter((one) => JSON.stringify(one) === JSON.stringify(nothing))).toEqual([]);
  });

  test('keeps the minimum number of hosts, if one is given', () => {
    const declared = { nodes: [3, 5], clients: 2 } as const;
    const hosts = (plans: Iterable<ScenarioPlan>): ReadonlySet<string> =>
      new Set([...plans].map((one) => `${one.world.servers}+${one.world.clients}`));
    const plan = scenario({
      name: 'test/hosts',
      ...declared,
      nodes: 4,
      durationMs: 1_000,
      process: replica(),
      properties: [],
    }).plan(1);
    expect(hosts(reduce(plan, declared))).toEqual(new Set(['4+2', '3+2']));
    expect(hosts(reduce(plan, { nodes: 4, clients: [0, 2] }))).toEqual(new Set(['4+2', '4+1']));
  });

  test('returns plans of each kind that can run, and hold', () => {
    const tried = catalogued('leader-crash');
    const kinds = smallerByKind(tried.plan(1));
    expect([...kinds.keys()]).toEqual(expect.arrayContaining(kindsOfSteps));
    for (const [kind, plan] of kinds) expect(runSeed(tried, 1, { plan }).findings, kind).toEqual([]);
  });
});
