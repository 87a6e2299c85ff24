/** Services with typical mistakes, and the step of their stories that decides. */
import { expect, test } from 'vitest';
import { storySentence } from '../../../reports/story/step.ts';
import { inMacrotask, runSeed } from '../../index.ts';
import type { Scenario } from '../../index.ts';

test.each<[service: string, decides: RegExp, from?: number]>([
  ['mails', /^worker-\d crashed before it sent XACK orders mailers …$/],
  ['invoices', /^redis answered invoices-\d.*: SET lock:invoices .* The lock of .* had ended after 15\d ms/],
  [
    'stale',
    /^catalog got from shop(?:, sent at [\d.]+ s)?: PUT \/(\w+) .*After that, shop sent no DEL price:\1,/,
    31,
  ],
  ['orders', /^warehouse got from orders: POST \/parcels .* and did not answer$/],
  ['points', /^db answered points for request B: SELECT points FROM members WHERE id = \d →/],
])('%s', async (service, decides, from = 1) => {
  const { default: scenario } = (await import(`./${service}/${service}.scenario.mjs`)) as {
    default: Scenario;
  };
  for (let seed = from; ; seed += 1) {
    expect(seed, 'no seed is violated').toBeLessThan(from + 20);
    const { story, isolation } = await inMacrotask(() => runSeed(scenario, seed));
    if (story === undefined) continue;
    const lines = story.map((step) => storySentence(step, scenario.plan(seed).world));
    const deciding = story.findIndex((step) => step.decides === true);
    expect(lines[deciding], lines.join('\n')).toMatch(decides);
    // Only there, transactions of PostgreSQL are the cause.
    expect(isolation !== undefined, isolation).toBe(service === 'points');
    return;
  }
});
