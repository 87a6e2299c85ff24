/** The page of a run of programs in a real browser: the condition, both runs, and what still waits. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { explanation, hostNames, soldTwice, timeline } from '../../../reports/ci/explained.test-support.ts';
import { runPageOf } from '../../../reports/page/data/run-page-of.ts';
import { hostileTexts } from '../../../reports/page/html/hostile-page.test-support.ts';
import { picturePage } from '../../../reports/page/html/picture-page.test-support.ts';
import type { RunPage } from '../../../reports/page/run-page.ts';
import { withProgramParts } from '../../../reports/programs/page/program-page.ts';
import { RecordedServices } from '../../../reports/programs/recorded-services.test-support.ts';
import { colourRules, violationsOf } from '../../engine/page/axe.test-support.ts';
import { drawn, testBrowser, whySkipped } from '../../engine/page/chromium.test-support.ts';
import { runPageText } from '../../engine/page/write-page.ts';

const browser = testBrowser();
const goOn = 'npx stormglass shrink seats.shrunk.json --experiments 288';

function explainedPage(): RunPage {
  const run = new RecordedServices(...hostNames);
  const cause = run.ask('client-1', 'shop', 'POST /seats/3', { cause: run.call({ f: 'buy' }) });
  run.ask('shop', 'redis', 'GET seat:3', { cause, answer: 'nil' });
  const slow = { fault: 'slow', hosts: [0], seq: 0.5, fromUs: 0, toUs: Infinity, cut: null };
  const record = { ...run.record(), faults: [{ ...slow, args: { amount: 250_000 } }] };
  const about = { ...picturePage().about, servers: 2, hosts: 3, hostNames, traits: record.traits };
  const none = { linearizability: null, whatIf: null };
  const page = runPageOf({
    record,
    finding: soldTwice,
    timeline,
    explanation,
    goOn,
    about,
    rule: 'No process throws.',
    ...none,
  });
  return withProgramParts(page, record);
}

function fileOf(page: RunPage): string {
  const file = join(browser.folder, 'explained.html');
  writeFileSync(file, runPageText(page, { repro: null, campaign: null }));
  return file;
}

test('a fault of programs has a label with its amount', () => {
  expect(explainedPage().timeline.faults[0]!.label).toContain('the links of redis took 250 ms longer');
});

describe.skipIf(whySkipped !== '')(`the page of explained programs in Chromium${whySkipped}`, () => {
  test('has what the terminal has, without the words of protocols', async () => {
    const { page, complaints } = await browser.openPage(fileOf(explainedPage()));
    const textOf = async (part: string) => (await page.locator(part).innerText()).replaceAll(/\s+/g, ' ');
    expect(await textOf('h1')).toBe('seat 3 was sold twice');
    expect(await textOf('.condition')).toContain(`${explanation.condition} The window is 2 ms long.`);
    expect(await textOf('.condition')).toContain(goOn);
    expect(await textOf('.steps')).toMatch(
      /A redis answered.*Redis\.js:536 4 steps not shown 2 .*B redis answered.* shop\.ts:12 trigger/,
    );
    expect(await textOf('.failing .differs')).toContain('GET seat:3 → nil');
    expect(await textOf('.holding')).toContain('GET seat:3 → ann 2 other steps not shown');
    expect(await textOf('#waits')).toMatch(
      /shop waits for a promise of rpc\.ts:26\..* Nothing can settle it/,
    );
    expect(await page.locator('#lanes').textContent()).toContain('took 250 ms longer');
    expect(`${await page.title()} ${await textOf('body')}`).not.toMatch(
      /process-alive|No process throws|linearization|heartbeat|assertion passes|leader|term\b/,
    );
    expect(complaints).toEqual([]);
  });

  test.each([
    { width: 1440, dark: false },
    { width: 1440, dark: true },
    { width: 390, dark: false },
  ])(
    '%o: the runs stand side by side, a failing step leads to the timeline, axe-core finds nothing',
    async (opening) => {
      const { page } = await browser.openPage(fileOf(explainedPage()), opening);
      const left = (await page.locator('.failing').boundingBox())!;
      expect(await page.locator('.holding').boundingBox()).toMatchObject({
        x: left.x + left.width,
        y: left.y,
      });
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(opening.width);
      expect(await violationsOf(page, { rules: opening.dark ? colourRules : undefined })).toEqual([]);
      await page.locator('.failing .differs a').click();
      await drawn(page);
      expect(await page.locator('.step.current:focus-within').getAttribute('data-step')).toBe('2');
    },
  );

  test('runs no text of a program', async () => {
    const text = hostileTexts.slice(0, -1).join(' ');
    const steps = timeline.map((step) => ({ ...step, text, strand: text, place: text, within: text }));
    const beside = { ...explanation.beside!, change: text, failing: steps, holding: steps };
    const waits = [{ ...explanation.waits[0]!, text, dropped: { seq: 1, at: 1, text } }];
    const hostile = { ...explanation, condition: text, also: [text], beside, waits };
    const file = fileOf({ ...explainedPage(), steps, explanation: hostile, goOn: text });
    const { page, complaints } = await browser.openPage(file);
    expect([await page.evaluate('globalThis.hacked'), complaints]).toEqual([undefined, []]);
    expect(await page.locator('main img').count()).toBe(0);
  });
});
