/** Services with typical mistakes, and the step of their stories that decides. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { storySentence } from '../../reports/story/step.ts';
import type { Scenario } from '../index.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { runSeed } from '../run/run-seed.ts';

const given = join(import.meta.dirname, '../../../shared/found/stories');

describe.skipIf(!existsSync(given))('found mistakes (skipped without ../shared/found/stories)', () => {
  // The folder is inside the package, so that programs can import npm packages.
  let folder = '';
  beforeAll(() => {
    const cache = join(import.meta.dirname, '../../node_modules/.cache');
    mkdirSync(cache, { recursive: true });
    folder = mkdtempSync(join(cache, 'found-'));
    cpSync(given, folder, { recursive: true });
    execFileSync('chmod', ['-R', 'u+w', folder]);
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  test.each<[service: string, decides: RegExp, from?: number]>([
    ['mails', /^worker-\d crashed before it sent XACK orders mailers …$/],
    [
      'invoices',
      /^redis answered invoices-\d.*: SET lock:invoices .* The lock of .* had ended after 15\d ms/,
    ],
    [
      'stale',
      /^catalog got from shop(?:, sent at [\d.]+ s)?: PUT \/(\w+) .*After that, shop sent no DEL price:\1,/,
      31,
    ],
    ['orders', /^warehouse got from orders: POST \/parcels .* and did not answer$/],
    ['points', /^db answered points for the second request: SELECT points FROM members WHERE id = \d →/],
  ])('%s', async (service, decides, from = 1) => {
    const file = join(folder, service, `${service}.scenario.ts`);
    const index = pathToFileURL(join(import.meta.dirname, '../index.ts')).href;
    writeFileSync(file, readFileSync(file, 'utf8').replace("'stormglass'", JSON.stringify(index)));
    const { default: scenario } = (await import(file)) as { default: Scenario };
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
});
