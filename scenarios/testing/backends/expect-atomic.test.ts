import { expect, test } from 'vitest';
import { expectAtomic, scenario } from '../../backends/index.ts';

test('a trial is refused if its scenario no longer has atomicCalls()', async () => {
  const idle = { receive() {}, wake() {} };
  const plain = scenario({ name: 'plain', nodes: 1, durationMs: 1, process: () => idle, properties: [] });
  const trial = JSON.stringify({ plan: { ...plain.plan(1), trials: {} } });
  await expect(expectAtomic(plain, trial)).rejects.toThrow(
    'The trial does not fit the scenario "plain": it is a trial of atomicCalls(), which the scenario no longer has.',
  );
});
