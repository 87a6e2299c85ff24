/** Compares the text of a page with that of its picture in docs/pictures/, or renews both. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { root } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import type { TestBrowser } from '../../scenarios/engine/page/chromium.test-support.ts';
import { isRenewing } from './captures.test-support.ts';

export const textPathOf = (name: string): string => join(import.meta.dirname, `pictures/${name}.txt`);

/** The labels of a chart are cut to fit, so they depend on the fonts of the machine. */
const textWithoutCharts = `for (const chart of document.querySelectorAll('svg')) chart.remove();
  document.body.innerText`;

/** These differ between checkouts, releases, machines and runs. */
const origin = /^(commit|stormglass|node|cost|checked by)\n.*$/gm;

/** The page of a campaign says how long its runs took: in its header, and from this heading on. */
const wallTimes = /(?<=virtual) in \d.*|^Scenario by property[^]*/gm;

/**
 * @param height of the picture in pixels. A longer page is cut
 * @param fragment of the address, which places the cursor
 */
export async function expectPicture(
  browser: TestBrowser,
  name: string,
  file: string,
  height: number,
  fragment?: string,
): Promise<void> {
  const { page } = await browser.openPage(file, {
    width: 1280,
    height,
    ...(fragment !== undefined && { fragment }),
  });
  const picture = await page.screenshot();
  const shown = await page.evaluate<string>(textWithoutCharts);
  const lines = shown.replaceAll(origin, '$1').replaceAll(wallTimes, '').split('\n');
  const text = `${lines.filter((line) => line.trim() !== '').join('\n')}\n`;
  if (isRenewing) {
    writeFileSync(join(root, `docs/pictures/${name}.png`), picture);
    writeFileSync(textPathOf(name), text);
  }
  const advice = `docs/pictures/${name}.png is out of date: run npm run captures`;
  expect(text, advice).toBe(readFileSync(textPathOf(name), 'utf8'));
}
