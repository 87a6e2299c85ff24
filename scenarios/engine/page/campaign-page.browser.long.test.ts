/**
 * The page of a campaign in a real browser: accessibility, keys, copying, and that it fetches nothing and
 * runs no hostile text.
 */
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { browser, files, needed, sampledPages, testLooks } from './campaign-pages.test-support.ts';
import { stopTimers, whySkipped } from './chromium.test-support.ts';

/** The element with the focus, in words. */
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

  testLooks(sampledPages);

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
      /^no-stale-write in zombie-holder: violated in 14 of 1,000 runs, first by seed 184467/,
    );
    await page.keyboard.press('ArrowDown');
    expect(await focused(page)).toBe('A box violated 3 violated, in 3 runs');
    await page.keyboard.press('ArrowLeft');
    expect(await tip.textContent()).toBe('fencing-monotonic in lease-storm: passed in 1,000 runs');
    expect((await page.locator('th.marked').allTextContents()).map((one) => one.trim())).toEqual([
      'fencing-monotonic',
      'lease-storm',
    ]);
    await page.keyboard.press('Escape');
    expect(await tip.isVisible()).toBe(false);
    await page.keyboard.press('Home');
    expect(await tip.textContent()).toBe('election-safety in lease-storm: passed in 1,000 runs');
    for (let i = 0; i < 20; i += 1) await page.keyboard.press('ArrowUp');
    expect(await tip.textContent()).toBe('election-safety in calm: passed in 1,000 runs');
    await page.keyboard.press('ArrowLeft');
    expect(await tip.textContent()).toBe('election-safety in calm: passed in 1,000 runs');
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
