/** The pages of campaigns in each state, and the check of their looks. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll, expect, test } from 'vitest';
import { campaignHtml } from '../../../reports/page/campaign/campaign-html.ts';
import { pictureCampaign } from '../../../reports/page/campaign/picture-campaign.test-support.ts';
import {
  campaignOf,
  hostileCampaign,
  hostileTexts,
  states,
} from '../../../reports/page/state/states.test-support.ts';
import type { CampaignTally } from '../../../reports/result/tally.ts';
import { colourRules, violationsOf } from './axe.test-support.ts';
import { testBrowser, whySkipped } from './chromium.test-support.ts';
import { pageAssets } from './write-page.ts';

export const browser = testBrowser();

/** Files by name. */
export const files = new Map<string, string>();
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

export function needed(page: Page, way: 'scrollWidth' | 'scrollHeight'): Promise<number> {
  return page.evaluate(`document.documentElement.${way}`);
}

export function testLooks(names: readonly string[]): void {
  test.each(names)(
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
}

/** `npm test` checks the looks of these pages, and `npm run test:long` those of the others. */
export const sampledPages = ['failing'];
export const otherPages = tallies.map(([name]) => name).filter((name) => !sampledPages.includes(name));
