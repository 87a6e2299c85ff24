import { describe, expect, test } from 'vitest';
import { property } from '../../../properties/fold.ts';
import { scenario } from '../author/define.ts';
import { plant } from '../../bugs/bug.ts';
import { catalogued } from '../../bugs/catch.ts';
import { truncateOnMatch } from '../../bugs/replication.ts';
import { sizeOf } from '../replay/reduce.ts';
import { runSeed } from '../run/run-seed.ts';
import { soughtOf } from '../run/same-violation.ts';
import { fewest } from './fewest.ts';
import { shrink } from './shrink-run.test-support.ts';
import { shrinkRun } from './shrink-run.ts';

const duplicatedAndReordered = catalogued('duplicated-and-reordered');

describe('fewest', () => {
  const numbers = [...Array(1_000).keys()];

  test('keeps exactly the items that matter', () => {
    const matter = [3, 500, 501, 999];
    const keepsAll = (rest: readonly number[]): boolean => matter.every((one) => rest.includes(one));
    expect(fewest(numbers, keepsAll)).toEqual(matter);
  });

  test('removes everything if nothing matters, and nothing if everything does', () => {
    expect(fewest(numbers, () => true)).toEqual([]);
    expect(fewest(numbers, () => false)).toEqual(numbers);
  });
});

describe('shrinkRun', () => {
  test('keeps the operations as the workload has made them', () => {
    const fails = property('no-third', {
      start: () => 0,
      on: { invoked: (count, _, fail) => (count === 2 ? fail('a third call') : count + 1) },
      scope: 'world',
    });
    const idle = { start() {}, receive() {}, wake() {} };
    const op = { key: 'x', value: 77 };
    const tried = scenario({
      name: 'calls',
      nodes: 1,
      clients: 1,
      durationMs: 1_000,
      process: { name: 'idle', process: () => idle, client: () => ({ ...idle, invoke() {} }) },
      workload: { draw: () => ({ mode: 'open', operations: Array(9).fill({ waitUs: 1_000, op }) }) },
      properties: [fails],
    });
    const { clients } = shrink(tried, 1).shown.run.plan;
    expect(clients.flatMap(({ operations }) => operations.map((one) => one.op))).toEqual([op, op, op]);
  });

  test('shrinks a run again whose single messages name a host that could go', () => {
    const planted = plant(duplicatedAndReordered, truncateOnMatch);
    const { shown } = shrink(planted, 2);
    const again = shrinkRun(planted, soughtOf(shown.finding), shown);
    expect(again.shown.run.decisions).not.toEqual([]);
    expect(again.shown.run.plan.world.servers).toBe(shown.run.plan.world.servers);
  });

  test.each([2, 3, 5])('keeps only the messages that matter, from seed %i', (seed) => {
    const planted = plant(duplicatedAndReordered, truncateOnMatch);
    const { plan, decisions } = shrink(planted, seed).shown.run;
    expect(plan.world.network).toMatchObject({ lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 });
    expect([1, 2]).toContain(decisions.length);
    for (const needed of decisions) {
      const rest = decisions.filter((one) => one !== needed);
      expect(runSeed(planted, plan.world.seed, { plan, decisions: rest }).findings).toEqual([]);
    }
    expect(sizeOf(plan)).toMatchObject({ servers: 3, episodes: 0, operations: 0 });
  });
});
