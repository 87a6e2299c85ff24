/**
 * The page of a run in a real browser: what is visible without scrolling, keys, address, accessibility, and
 * that it fetches nothing and runs no hostile text.
 */
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { picturePage } from '../../../reports/page/html/picture-page.test-support.ts';
import { hostilePage } from '../../../reports/page/html/hostile-page.test-support.ts';
import { drawn, stopTimers, whySkipped } from './chromium.test-support.ts';
import { browser, files, fileOf, shown } from './run-page.browser.test-support.ts';

/** The text in the clipboard. */
function clipboard(page: Page): Promise<string> {
  return page.evaluate('navigator.clipboard.readText()');
}

/** Tab should reach these elements. */
const reachable = 'a[href], button, input, select, summary, [tabindex="0"]';

describe.skipIf(whySkipped !== '')(`the page of a run in Chromium${whySkipped}`, () => {
  test('it requests only its file, and the console stays empty', async () => {
    const { page, requests, complaints } = await browser.openPage(files.get('zombie')!);
    for (const key of ['ArrowUp', 'ArrowLeft', 't', '+', 't', 'c', 'Escape', 'Home', 'End', 'Enter', '?'])
      await page.keyboard.press(key);
    await drawn(page);
    expect(requests).toHaveLength(1);
    expect(requests[0]).toMatch(/^file:.*zombie\.html$/);
    expect(complaints).toEqual([]);
  });

  test('it opens at the violation; keys move through the timeline and its events, and the address follows', async () => {
    const { page } = await browser.openPage(files.get('picture')!);
    expect(await shown(page)).toEqual({ step: '10', hash: '' });
    const walk = [
      ['ArrowUp', '9', '#t=15.233'],
      ['k', '8', '#t=14.982'],
      ['j', '9', '#t=15.233'],
      ['Home', '1', '#t=3.219'],
      ['ArrowUp', '1', '#t=3.219'],
      ['ArrowRight', '2', '#t=3.668'],
      ['ArrowLeft', '1', '#t=3.219'],
      ['End', '10', '#t=15.255'],
      ['ArrowDown', '10', '#t=15.255'],
    ] as const;
    for (const [key, step, hash] of walk) {
      await page.keyboard.press(key);
      expect(await shown(page), key).toEqual({ step, hash });
    }
  });

  test('an address with a time opens the page at that time, and so does a change of the address', async () => {
    const { page } = await browser.openPage(files.get('picture')!, { fragment: '#t=13.353' });
    expect((await shown(page)).step).toBe('6');
    await page.evaluate("location.hash = '#t=3.741'");
    await page.locator('.step.current', { hasText: 'partition' }).waitFor();
    expect((await shown(page)).step).toBe('4');
  });

  test('numbers of steps and links to causes lead to their steps', async () => {
    const { page } = await browser.openPage(files.get('picture')!);
    await page.locator('.expected .when a').click();
    expect((await shown(page)).step).toBe('6');
    await page.locator('.step.current .trail a', { hasText: '7' }).click();
    expect((await shown(page)).step).toBe('7');
    await page.locator('.step .step-link').nth(1).click();
    expect((await shown(page)).step).toBe('2');
  });

  test('Tab reaches every control, and each has a focus ring', async () => {
    const { page } = await browser.openPage(files.get('picture')!);
    const wanted = await page.evaluate<number>(
      `[...document.querySelectorAll('${reachable}')].filter((one) => one.checkVisibility()).length`,
    );
    const reached = new Set<string>();
    for (let i = 0; i < wanted; i += 1) {
      await page.keyboard.press('Tab');
      const [place, ring] = await page.evaluate<[string, string]>(`(() => {
        const one = document.activeElement;
        const { outlineStyle, outlineWidth } = getComputedStyle(one);
        return [String([...document.querySelectorAll('*')].indexOf(one)), outlineStyle + ' ' + outlineWidth];
      })()`);
      expect(ring).toBe('solid 2px');
      reached.add(place);
    }
    expect(reached.size).toBe(wanted);
  });

  test('y and the buttons copy the command and the test and say so, even if the clipboard refuses', async () => {
    const { about } = picturePage();
    for (const noClipboard of [false, true]) {
      const { page } = await browser.openPage(files.get('picture')!);
      await stopTimers(page);
      if (noClipboard)
        await page.evaluate("navigator.clipboard.writeText = () => Promise.reject(new Error('refused'))");
      await page.keyboard.press('y');
      await page.locator('.said', { hasText: 'Copied.' }).waitFor({ state: 'attached' });
      expect(await clipboard(page)).toBe(about.command);
      await page.locator('button[data-copy="test"]').click();
      await page.locator('button[data-copy="test"]', { hasText: 'Copied' }).waitFor();
      expect(await clipboard(page)).toBe(about.vitestTest);
    }
  });

  test('? shows all keys in a dialog, Escape closes it, and other keys do nothing while it is open', async () => {
    const { page } = await browser.openPage(files.get('picture')!);
    await page.keyboard.press('?');
    expect(await page.locator('dialog#keys').isVisible()).toBe(true);
    await page.keyboard.press('ArrowUp');
    expect((await shown(page)).step).toBe('10');
    await page.keyboard.press('Escape');
    expect(await page.locator('dialog#keys').isVisible()).toBe(false);
  });

  test('without scripts all content is visible, and no button is', async () => {
    const { page } = await browser.openPage(files.get('zombie')!, { scripts: false });
    expect(await page.locator('h1').isVisible()).toBe(true);
    expect(await page.locator('#command').isVisible()).toBe(true);
    expect(await page.locator('.step').count()).toBeGreaterThanOrEqual(5);
    for (const button of await page.locator('button').all()) expect(await button.isVisible()).toBe(false);
  });

  test('hostile names, keys, values and messages are shown as text and run nothing', async () => {
    const { page, complaints, requests } = await browser.openPage(fileOf('hostile', hostilePage()));
    for (const key of ['Home', 'ArrowDown', 'ArrowDown', 'Enter', 't', 'End']) await page.keyboard.press(key);
    await drawn(page);
    expect(await page.evaluate("'hacked' in globalThis")).toBe(false);
    expect(await page.locator('img, iframe, object, embed, marquee').count()).toBe(0);
    expect(await page.locator('h1').textContent()).toContain('<img src=x onerror=');
    // Each object can be chosen, whatever it is called, and the address leads back to it.
    await page.locator('#object .others summary').click();
    for (let i = 0; i < 12; i += 1) {
      const button = page.locator('#object .other').nth(i);
      const select = (await button.getAttribute('data-select'))!;
      await button.evaluate((one: { click: () => void }) => one.click());
      expect(new URLSearchParams((await shown(page)).hash.slice(1)).get('sel')).toBe(select);
    }
    expect(complaints).toEqual([]);
    expect(requests).toHaveLength(1);
  });
});
