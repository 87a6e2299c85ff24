/** These tests take too long for `run-page.browser.test.ts`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { picturePage } from '../../../reports/page/html/picture-page.test-support.ts';
import { hostilePage } from '../../../reports/page/html/hostile-page.test-support.ts';
import { colourRules, violationsOf } from './axe.test-support.ts';
import { fragmentOf, whySkipped } from './chromium.test-support.ts';
import { browser, files, fileOf, shown } from './run-page.browser.test-support.ts';

/** How many pixels the page needs, across or down. */
function needed(page: Page, way: 'scrollWidth' | 'scrollHeight'): Promise<number> {
  return page.evaluate(`document.documentElement.${way}`);
}

describe.skipIf(whySkipped !== '')(`the page of a run in Chromium${whySkipped}`, () => {
  test.each(
    ['picture', 'zombie'].flatMap((name) => [
      { name, width: 1280, height: 720 },
      { name, width: 1440, height: 1000 },
      { name, width: 390, height: 844 },
    ]),
  )(
    '$name: the top fits a window of $width×$height, and axe-core finds no violation',
    async ({ name, width, height }) => {
      const { page } = await browser.openPage(files.get(name)!, { width, height });
      for (const part of ['h1', '#command', 'button[data-copy="command"]', '.build', '.pair', '.kind']) {
        const one = page.locator(part).first();
        // A run whose observations are not two has no pair.
        if (part === '.pair' && (await one.count()) === 0) continue;
        const box = (await one.boundingBox())!;
        expect(box.x, part).toBeGreaterThanOrEqual(0);
        expect(box.y, part).toBeGreaterThanOrEqual(0);
        expect(box.x + box.width, part).toBeLessThanOrEqual(width);
        expect(box.y + box.height, part).toBeLessThanOrEqual(height);
      }
      expect(await needed(page, 'scrollWidth')).toBe(width);
      if (width === 1280) return;
      if (width === 1440) expect(await needed(page, 'scrollHeight')).toBeLessThanOrEqual(height);
      expect(await violationsOf(page)).toEqual([]);
      await page.emulateMedia({ colorScheme: 'dark' });
      expect(await violationsOf(page, { rules: colourRules })).toEqual([]);
      await page.keyboard.press('Home');
      await page.keyboard.press('?');
      expect(await violationsOf(page, { rules: colourRules })).toEqual([]);
      await page.emulateMedia({ colorScheme: 'light' });
      expect(await violationsOf(page)).toEqual([]);
    },
  );

  test('going back to the address without a time shows the violation again', async () => {
    const { page } = await browser.openPage(files.get('picture')!);
    await page.evaluate("location.hash = '#t=3.741'");
    await page.locator('.step.current', { hasText: 'partition' }).waitFor();
    await page.goBack();
    await page.locator('.step.current[data-step="10"]').waitFor();
  });

  test('while a key is held the address changes no more often than browsers allow, and is right in the end', async () => {
    const { page } = await browser.openPage(files.get('picture')!);
    const written = await page.evaluate<number>(`(() => {
      // The page allows more writes as time passes, so its clock stands still.
      const now = performance.now();
      performance.now = () => now;
      let count = 0;
      const write = history.replaceState;
      history.replaceState = function (...all) { count += 1; globalThis.written = count; write.apply(this, all); };
      for (let i = 0; i < 90; i += 1)
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key: i % 2 === 0 ? 'Home' : 'End', bubbles: true }));
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'Home', bubbles: true }));
      return count;
    })()`);
    expect(written).toBeLessThan(30);
    await expect.poll(() => fragmentOf(page)).toBe('#t=3.219');
  });

  test('the cursor stays where there is no earlier or later step', async () => {
    const { page } = await browser.openPage(files.get('zombie')!);
    await page.keyboard.press('ArrowDown');
    expect((await shown(page)).step).toBe('12');
    await page.keyboard.press('Home');
    await page.keyboard.press('ArrowLeft');
    const before = await shown(page);
    await page.keyboard.press('ArrowUp');
    expect(await shown(page)).toEqual(before);
    expect(before.step).toBeNull();
  });

  test('Escape leaves the search, then clears the selection, then the search; the focus moves to the lanes', async () => {
    const { page } = await browser.openPage(files.get('picture')!, { fragment: '#t=3.219&sel=l%3AL' });
    await page.keyboard.press('/');
    await page.keyboard.type('n0');
    await page.keyboard.press('Escape');
    expect(await page.evaluate('document.activeElement.className')).toBe('lanes-scroll');
    expect(await page.locator('#slice-head input').inputValue()).toBe('n0');
    expect((await shown(page)).hash).toContain('sel=');
    await page.keyboard.press('Escape');
    expect((await shown(page)).hash).not.toContain('sel=');
    expect(await page.locator('#slice-head input').inputValue()).toBe('n0');
    await page.keyboard.press('Escape');
    expect(await page.locator('#slice-head input').inputValue()).toBe('');
  });

  test('keys with Shift do not move the cursor; keys with Caps Lock do', async () => {
    const { page } = await browser.openPage(files.get('picture')!);
    await page.keyboard.press('Shift+ArrowUp');
    expect((await shown(page)).step).toBe('10');
    await page.keyboard.press('Shift+K');
    expect((await shown(page)).step).toBe('10');
    // With Caps Lock: a capital letter without Shift.
    await page.keyboard.press('K');
    expect((await shown(page)).step).toBe('9');
  });

  test('if no way of copying works, the text is selected: the test too, which is not visible elsewhere', async () => {
    const { page } = await browser.openPage(files.get('picture')!);
    await page.evaluate(
      "navigator.clipboard.writeText = () => Promise.reject(new Error('refused')); document.execCommand = () => false;",
    );
    await page.locator('button[data-copy="test"]').click();
    const field = page.locator('textarea.refused');
    await field.waitFor();
    expect(await field.inputValue()).toBe(picturePage().about.vitestTest);
    expect(await page.evaluate('getSelection().toString()')).toBe(picturePage().about.vitestTest);
    expect(await page.locator('.said').textContent()).toContain('refused');
    await page.locator('button[data-copy="command"]').click();
    await expect.poll(() => page.evaluate('getSelection().toString()')).toBe(picturePage().about.command);
  });

  test('in print the whole timeline is visible, and the lanes are as wide as the paper', async () => {
    const { page } = await browser.openPage(files.get('zombie')!);
    await page.emulateMedia({ media: 'print' });
    await page.setViewportSize({ width: 720, height: 1000 });
    expect(await page.locator('.step:visible').count()).toBe(12);
    expect(await needed(page, 'scrollWidth')).toBe(720);
    const { x, width } = (await page.locator('.lanes-stick canvas').boundingBox())!;
    expect(x).toBeGreaterThanOrEqual(0);
    expect(x + width).toBeLessThanOrEqual(720);
    expect(await page.evaluate("document.querySelector('.lanes-scroll').scrollLeft")).toBeGreaterThan(0);
    expect(await page.locator('.command button:visible, .scales button:visible').count()).toBe(0);
  });

  test('in forced colours marks keep their shapes, and the current step and what is selected stand out', async () => {
    const { page } = await browser.openPage(files.get('zombie')!);
    await page.emulateMedia({ forcedColors: 'active' });
    const colour = (part: string, which: string) =>
      page.evaluate<string>(`getComputedStyle(document.querySelector('${part}')).${which}`);
    const page0 = await colour('body', 'backgroundColor');
    for (const part of ['.role-leader', '.lease-bar i', '[aria-pressed="true"]', '.entry.committed'])
      expect(await colour(part, 'backgroundColor'), part).not.toBe(page0);
    const edge = (part: string) => colour(part, 'borderTopColor');
    expect(await edge('.step.current')).not.toBe(await edge('.step:not(.current)'));
    expect(await edge('.step:not(.current)')).toBe(page0);
  });

  test('in a narrow window buttons large enough for fingers move through the timeline', async () => {
    const { page } = await browser.openPage(files.get('picture')!, { width: 390, height: 844 });
    const before = page.getByRole('button', { name: 'Previous step' });
    const box = (await before.boundingBox())!;
    expect(box.width).toBeGreaterThanOrEqual(44);
    expect(box.height).toBeGreaterThanOrEqual(32);
    await before.click();
    expect(await page.locator('#timeline output').textContent()).toBe('9 of 10');
    expect(await page.locator('.step:visible').count()).toBe(1);
    expect(await page.locator('.step:visible').getAttribute('data-step')).toBe('9');
  });

  test('axe-core finds a planted violation', async () => {
    const { page } = await browser.openPage(files.get('picture')!);
    await page.evaluate("document.documentElement.lang = ''");
    expect(await violationsOf(page)).toEqual([expect.stringMatching(/^html-has-lang/)]);
  });

  test('without scripts and styles the text has verdict, command and timeline in this order', async () => {
    const bare = readFileSync(files.get('zombie')!, 'utf8').replace(/<style>[\s\S]*?<\/style>/g, '');
    const file = join(browser.folder, 'bare.html');
    writeFileSync(file, bare);
    const { page } = await browser.openPage(file, { scripts: false });
    const text = await page.locator('body').innerText();
    const places = ['Violated', 'applied a write under', 'npx stormglass replay', 'Timeline', '1'].map(
      (one) => text.indexOf(one),
    );
    expect(places.every((place, i) => place > (i === 4 ? -1 : (places[i - 1] ?? -1)))).toBe(true);
  });

  test('on the canvas hostile names change no text direction and have no half characters', async () => {
    const hostile = hostilePage();
    const lock = hostile.timeline.locks.find(({ name }) => name.includes('\u202e'))!;
    const faults = hostile.timeline.faults.map((fault) => ({ ...fault, fault: lock.name }));
    const timeline = { ...hostile.timeline, locks: [lock], faults };
    const { page } = await browser.openPage(fileOf('misleading', { ...picturePage(), timeline }));
    await page.evaluate(`{
      globalThis.drawn = '';
      const write = CanvasRenderingContext2D.prototype.fillText;
      CanvasRenderingContext2D.prototype.fillText = function (text, ...at) {
        globalThis.drawn += text;
        write.call(this, text, ...at);
      };
    }`);
    await page.keyboard.press('c');
    await expect.poll(() => page.evaluate<string>('globalThis.drawn')).not.toBe('');
    expect(await page.evaluate<string>('globalThis.drawn')).not.toMatch(
      /[\u0000-\u001f\u202e]|\p{Surrogate}/u,
    );
  });
});
