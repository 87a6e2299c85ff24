import { describe, expect, test } from 'vitest';
import { catalogue } from '../../../scenarios/catalogue/index.ts';
import { compareWithTrace } from './compare.test-support.ts';
import { compareRepro, corpus, releasedRepros } from './repros.test-support.ts';
import { scenarioOf, systems, type SystemName } from './systems.test-support.ts';

const SEEDS = 3;
const BACKDATED_SEEDS = 1;

describe('every step of a timeline agrees with the trace', () => {
  test.each(Object.keys(systems) as SystemName[])('under faults, with %s', async (name) => {
    const scenario = scenarioOf(name, 4_000);
    let checked = 0;
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const { wrong, messages } = await compareWithTrace(scenario, seed);
      expect.soft(wrong, `seed ${seed}`).toEqual([]);
      checked += messages;
    }
    expect(checked).toBeGreaterThan(20 * SEEDS);
  });

  test.each(Object.keys(systems) as SystemName[])('of a backdated finding, with %s', async (name) => {
    const scenario = scenarioOf(name, 4_000);
    for (let seed = 1; seed <= BACKDATED_SEEDS; seed += 1) {
      const { wrong } = await compareWithTrace(scenario, seed, {}, 1_000_000 + seed * 600_000);
      expect.soft(wrong, `seed ${seed}`).toEqual([]);
    }
  });

  // Their steps are of the same few kinds, so a sample has them all.
  test.each(catalogue.filter((_, at) => at % 8 === 0).map(({ name, scenario }) => [name, scenario] as const))(
    'in the built-in scenario %s',
    async (_, scenario) => {
      expect((await compareWithTrace(scenario, 1)).wrong).toEqual([]);
    },
  );

  test.each([...corpus, ...releasedRepros])('in the repro %s', async (path) => {
    expect((await compareRepro(path)).wrong).toEqual([]);
  });
});
