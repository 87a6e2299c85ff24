/** Mistakes that need no fault and no race, under faults and with calls that overlap. */
import { expect, test } from 'vitest';
import { explainedSeed, scenarioOf } from './found.test-support.ts';

/** `PLAIN_SEEDS=20` is the full trial. It takes a quarter of an hour. */
const seeds = Number(process.env['PLAIN_SEEDS'] ?? 2);

test.each(['wallet', 'refunds', 'comments', 'bills', 'tasks', 'cancellations'])(
  'no step of %s decides',
  async (service) => {
    const scenario = await scenarioOf(service);
    const blamed: string[] = [];
    const outcomes: string[] = [];
    for (let seed = 1; seed <= seeds; seed += 1) {
      const explained = await explainedSeed(scenario, seed);
      if (explained === null) continue;
      outcomes.push(explained.explanation.outcome);
      if (explained.decides !== null) blamed.push(`seed ${seed}: ${explained.terminal}`);
    }
    expect(blamed).toEqual([]);
    expect(outcomes).toContain('no-race');
  },
  seeds * 600_000,
);

test('a partition that only lets a later call go first does not decide', async () => {
  const explained = await explainedSeed(await scenarioOf('cancellations'), 17);
  expect([explained!.decides, explained!.explanation.outcome]).toEqual([null, 'no-race']);
});
