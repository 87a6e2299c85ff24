import { expect, test } from 'vitest';
import type { CampaignTally } from '../result/tally.ts';
import { injectedFaults } from './injected-faults.ts';

const of = (scenario: object): string =>
  injectedFaults({ scenarios: [scenario] } as unknown as CampaignTally, 90);

test('it names the faults that fired, also those of stubs', () => {
  const counters = { 'stub-faults': { 'stub-lost-answer': 3 } };
  expect(of({ faults: { crash: 0 } })).toBe('none injected');
  expect(of({ faults: { crash: 0, pause: 2 }, counters })).toBe('stub-lost-answer ×3, pause ×2');
});
