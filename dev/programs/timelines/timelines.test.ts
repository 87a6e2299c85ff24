/** A sample of the comparisons in timelines.long.test.ts. */
import { describe, expect, test } from 'vitest';
import { compareWithTrace } from './compare.test-support.ts';
import { compareRepro } from './repros.test-support.ts';
import { scenarioOf } from './systems.test-support.ts';

describe('every step of a timeline agrees with the trace', () => {
  test.each(['balancer', 'redis'] as const)('under faults, with %s', async (name) => {
    const { wrong, messages } = await compareWithTrace(scenarioOf(name, 2_000), 1);
    expect(wrong).toEqual([]);
    expect(messages).toBeGreaterThan(50);
  });

  test('if the run goes on after the finding has happened', async () => {
    const { wrong, messages } = await compareWithTrace(scenarioOf('redis', 2_000), 1, {}, 1_200_000);
    expect(wrong).toEqual([]);
    expect(messages).toBeGreaterThan(20);
  });

  test.each(['corpus/one-link-down-asleep-1.json', 'released/d19394fa/repros/race.json'])(
    'in the repro %s',
    async (path) => {
      const { wrong, messages } = await compareRepro(path);
      expect(wrong).toEqual([]);
      expect(messages).toBeGreaterThan(0);
    },
  );
});
