import { expect, test } from 'vitest';
import type { Ports, Process } from '../../../core/ports.ts';
import { processAlive } from '../../../properties/process-alive.ts';
import { scenario } from '../author/define.ts';
import { runSeed } from '../run/run-seed.ts';
import type { FoundViolation } from '../run/same-violation.ts';
import { shrinkRepro } from './shrink-repro.ts';

function failing({ timers, clock }: Ports): Process {
  return {
    start: () => timers.set(0, clock.monotonicUs() + 1_000),
    wake() {
      throw new Error('out of stock');
    },
    receive() {},
  };
}
const shop = scenario({
  name: 'shop',
  nodes: 1,
  durationMs: 100,
  process: failing,
  properties: [processAlive],
});
const plan = shop.plan(1);
const [finding] = runSeed(shop, 1, { plan }).findings;

function answerFor(found: FoundViolation): string {
  const options = { eventsMax: 0, onSmaller: () => {}, onProgress: () => {} };
  return shrinkRepro(shop, { plan, decisions: [], resolutions: [] }, found, options).answer;
}

test('recognises a violation that was recorded in another folder, before lines were added', () => {
  expect(finding!.details![0]).toMatch(/^at .*wake \(.*shrink-repro\.test\.ts:\d+:\d+\)$/);
  const details = ['at Object.wake (/home/me/my shop/shrink-repro.test.ts:4:9)'];
  expect(answerFor({ ...finding!, details })).toBe('shrunk');
  expect(answerFor({ ...finding!, details: ['at Object.start (/home/me/shrink-repro.test.ts:4:9)'] })).toBe(
    'not-shown',
  );
});

test('recognises a violation of a repro file from before findings had rules', () => {
  expect(answerFor({ property: finding!.property })).toBe('shrunk');
});
