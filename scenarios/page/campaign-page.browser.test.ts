/**
 * The page of a campaign in a real browser: accessibility, keys, copying, and that it fetches nothing and
 * runs no hostile text.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { campaignHtml } from '../../reports/page/campaign/campaign-html.ts';
import { pictureCampaign } from '../../reports/page/campaign/picture-campaign.test-support.ts';
import {
  campaignOf,
  hostileCampaign,
  hostileTexts,
  states,
} from '../../reports/page/state/states.test-support.ts';
import type { CampaignTally } from '../../reports/result/tally.ts';
import { colourRules, violationsOf } from './axe.test-support.ts';
import { stopTimers, testBrowser, whySkipped } from './chromium.test-support.ts';
import { pageAssets } from './write-page.ts';

const browser = testBrowser();

/** Files by name. */
const files = new Map<string, string>();
const trouble = { scenario: 'held', seed: 2, message: 'event 7 differs', file: null, trace: null };
const tallies: readonly (readonly [string, CampaignTally])[] = [
  ['failing', pictureCampaign()],
  ['held', campaignOf([states.held, states.partlyOff])],
  ['undecided', campaignOf([states.undecided, states.missed, states.notRun], { complete: false })],
  ['untrusted', campaignOf([states.held, states.violated], { nondeterminism: [trouble] })],
  ['empty', campaignOf([])],
  ['hostile', hostile()],
];

/** All hostile texts in one campaign, so that one opening shows what they do. */
function hostile(): CampaignTally {
  const all = hostileTexts.map(hostileCampaign);
  return campaignOf(
    all.flatMap(({ scenarios }) => scenarios),
    {
      nondeterminism: all.flatMap(({ nondeterminism }) => nondeterminism),
      failures: all.flatMap(({ failures }) => failures),
      reproLost: hostileTexts.join(' '),
    },
  );
}

beforeAll(() => {
  if (whySkipped !== '') return;
  const assets = pageAssets('campaign');
  const write = (name: string, tally: CampaignTally): void => {
    const file = join(browser.folder, `${name}.html`);
    writeFileSync(file, campaignHtml(tally, { assets, command: 'npx stormglass run --seeds 1000' }));
    files.set(name, file);
  };
  for (const [name, tally] of tallies) write(name, tally);
});

/** Colour scheme, width and rules. What is shown depends on the width, so all rules run once for each. */
const looks = [
  ['light', 1440, undefined],
  ['dark', 1440, colourRules],
  ['light', 390, undefined],
  ['dark', 1024, undefined],
] as const;

function needed(page: Page, way: 'scrollWidth' | 'scrollHeight'): Promise<number> {
  return page.evaluate(`document.documentElement.${way}`);
}

/** What has the focus, in words. */
function focused(page: Page): Promise<string> {
  return page.evaluate(
    `(({ tagName, className, textContent }) => [tagName, className, textContent].join(' ').replace(/\\s+/g, ' ').trim())(document.activeElement)`,
  );
}

describe.skipIf(whySkipped !== '')(`the page of a campaign in Chromium${whySkipped}`, () => {
  test('a failing campaign of twelve scenarios fits 1440×1000 without scrolling', async () => {
    const { page } = await browser.openPage(files.get('failing')!);
    expect(await needed(page, 'scrollHeight')).toBeLessThanOrEqual(1000);
    expect(await needed(page, 'scrollWidth')).toBe(1440);
    const scroll = await page.evaluate(
      '(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)(document.querySelector(".matrix-scroll"))',
    );
    expect(scroll).toBe(0);
  });

  test.each(tallies.map(([name]) => name))(
    '%s: axe-core finds no violation in any look, nothing is wider than the window, nothing is fetched, and the console is empty',
    async (name) => {
      const { page, requests, complaints } = await browser.openPage(files.get(name)!);
      for (const [colorScheme, width, rules] of looks) {
        await page.emulateMedia({ colorScheme });
        await page.setViewportSize({ width, height: 900 });
        expect(await violationsOf(page, { rules }), `${colorScheme} ${width}`).toEqual([]);
        expect(await needed(page, 'scrollWidth')).toBe(width);
      }
      expect(requests.filter((url) => !url.startsWith('data:'))).toHaveLength(1);
      expect(complaints).toEqual([]);
    },
  );

  test('Tab reaches each link, each button and the matrix once, with a focus ring', async () => {
    const { page } = await browser.openPage(files.get('failing')!);
    const seen: string[] = [];
    for (let i = 0; i < 20; i += 1) {
      await page.keyboard.press('Tab');
      const at = await focused(page);
      if (at.startsWith('BODY')) break;
      seen.push(at);
      const ring = await page.evaluate('getComputedStyle(document.activeElement).outlineWidth');
      expect(ring, at).toBe('2px');
    }
    expect(seen.map((one) => one.replace(/ scenario .*/, ''))).toEqual([
      'BUTTON Copy',
      'DIV matrix-scroll',
      'A box violated 14 violated, in 14 runs',
      'BUTTON Copy',
      'BUTTON Copy',
      'BUTTON Copy',
      'BUTTON Copy',
    ]);
  });

  test('arrow keys move through the matrix: a tip describes the cell, its row and column are marked, and Escape hides the tip', async () => {
    const { page } = await browser.openPage(files.get('failing')!);
    await page.locator('a.box.violated').first().focus();
    const tip = page.locator('#tip');
    expect(await tip.textContent()).toMatch(
      /^no-stale-write in zombie-holder: violated in 14 of 1,000 runs, first by seed 184,467/,
    );
    await page.keyboard.press('ArrowDown');
    expect(await focused(page)).toBe('A box violated 3 violated, in 3 runs');
    await page.keyboard.press('ArrowLeft');
    expect(await tip.textContent()).toBe('fencing-monotonic in lease-storm: held in 1,000 runs');
    expect((await page.locator('th.marked').allTextContents()).map((one) => one.trim())).toEqual([
      'fencing-monotonic',
      'lease-storm',
    ]);
    await page.keyboard.press('Escape');
    expect(await tip.isVisible()).toBe(false);
    await page.keyboard.press('Home');
    expect(await tip.textContent()).toBe('election-safety in lease-storm: held in 1,000 runs');
    for (let i = 0; i < 20; i += 1) await page.keyboard.press('ArrowUp');
    expect(await tip.textContent()).toBe('election-safety in calm: held in 1,000 runs');
    await page.keyboard.press('ArrowLeft');
    expect(await tip.textContent()).toBe('election-safety in calm: held in 1,000 runs');
  });

  test('a red cell links to the violation that it counts', async () => {
    const { page } = await browser.openPage(files.get('failing')!);
    await page.locator('a.box.violated', { hasText: 'in 14 runs' }).focus();
    await page.keyboard.press('Enter');
    const target = page.locator('.kinds li:target');
    expect(await target.locator('.property').textContent()).toBe('no-stale-write');
  });

  test('a button copies its command, and y copies the command of the campaign; if the browser refuses, the command is selected', async () => {
    const { page } = await browser.openPage(files.get('failing')!);
    const clipboard = (): Promise<string> => page.evaluate('navigator.clipboard.readText()');
    await stopTimers(page);
    const button = page.locator('.kinds button').first();
    await button.click();
    await expect.poll(() => button.textContent()).toContain('Copied');
    expect(await clipboard()).toBe('npx stormglass replay cascade-reset --seed 20915');
    await page.keyboard.press('y');
    await expect.poll(clipboard).toBe('npx stormglass run --seeds 1000');
    await page.evaluate(
      'navigator.clipboard.writeText = () => Promise.reject(new Error()); document.execCommand = () => false; 0',
    );
    await page.locator('.kinds button').nth(1).click();
    await expect.poll(() => page.evaluate('String(getSelection())')).toContain('--seed 90211');
    expect(await page.locator('#said').textContent()).toBe('The browser refused; the text is selected.');
  });

  test('without scripts all content is visible, and no button is', async () => {
    const { page, complaints } = await browser.openPage(files.get('failing')!, { scripts: false });
    for (const part of [
      'h1',
      '#command',
      '.matrix tbody tr',
      '.kinds li',
      '.plot svg',
      '.faults li',
      '.slowest td',
    ]) {
      expect(await page.locator(part).first().isVisible(), part).toBe(true);
    }
    expect(await page.locator('button:visible').count()).toBe(0);
    expect(complaints).toEqual([]);
  });

  test('hostile text in the tips of cells does not run as a script', async () => {
    const { page, complaints } = await browser.openPage(files.get('hostile')!);
    const cells = page.locator('.matrix td.cell[data-tip]');
    for (let i = 0; i < 5; i += 1) await cells.nth(i).hover();
    expect(await page.locator('#tip').isVisible()).toBe(true);
    expect(await page.locator('#tip *').count()).toBe(0);
    expect(complaints).toEqual([]);
  });
});
