/** What a reader has in view while walking through a long timeline, and what a link keeps of it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { picturePage } from '../../../reports/page/html/picture-page.test-support.ts';
import type { RunPage } from '../../../reports/page/run-page.ts';
import { catalogued } from '../../bugs/catch.ts';
import { placedHistory } from '../replay/placed-history.ts';
import { fragmentOf, testBrowser, whySkipped } from './chromium.test-support.ts';
import { tracedRun } from './true-to-trace.test-support.ts';
import { runPageText } from './write-page.ts';

const browser = testBrowser();

function fileOf(name: string, page: RunPage): string {
  const file = join(browser.folder, name);
  writeFileSync(file, runPageText(page, { repro: '{}', campaign: null, name: 'written.html' }));
  return file;
}

/** The picture's run, with each step of its timeline three times. */
function longPage(): RunPage {
  const page = picturePage();
  const thrice = <T>(list: readonly T[]): T[] => list.flatMap((one) => [one, one, one]);
  const steps = thrice(page.steps).map((step, i) => ({ ...step, number: i + 1 }));
  return { ...page, steps, stepEvents: thrice(page.stepEvents) };
}

/** Whether the top and the bottom of an element are in the window, and nothing covers or clips them. */
function isInView(page: Page, selector: string): Promise<boolean> {
  return page.evaluate(`{
    const part = document.querySelector('${selector}');
    const { left, top, bottom } = part.getBoundingClientRect();
    [top + 3, bottom - 3].every((y) => part.contains(document.elementFromPoint(left + 40, y)));
  }`);
}

describe.skipIf(whySkipped !== '')(`the page of a run in Chromium${whySkipped}`, () => {
  test.each([1280, 390])('at %i px, the step, the lanes and the states stay in view', async (width) => {
    const { page } = await browser.openPage(fileOf('long.html', longPage()), { width, height: 900 });
    for (const key of ['ArrowUp', 'Home', 'ArrowDown', 'End']) {
      await page.keyboard.press(key);
      for (const part of ['.step.current', '.lanes-stick', '#state .state-scroll'])
        expect(await isInView(page, part), `${part} after ${key}`).toBe(true);
    }
  });

  test('+ zooms in the first view, too, and a link keeps the scale and the zoom', async () => {
    const file = fileOf('zoomed.html', picturePage());
    const inView = (page: Page) => page.locator('.lanes-overview canvas').getAttribute('aria-label');
    const { page } = await browser.openPage(file);
    await page.keyboard.press('+');
    await expect.poll(() => inView(page)).toContain('in view');
    const zoomed = await inView(page);
    const fragment = await fragmentOf(page);
    expect(fragment).toMatch(/&scale=time&from=[\d.]+&to=[\d.]+$/);
    const linked = await browser.openPage(fileOf('linked.html', picturePage()), { fragment });
    expect(await inView(linked.page)).toBe(zoomed);
  });

  test('it says how to replay it, under the name that its file has now', async () => {
    const { page } = await browser.openPage(fileOf('sent (1).html', picturePage()));
    expect(await page.locator('#replay-page').textContent()).toBe('npx stormglass replay "sent (1).html"');
  });

  test('in a passing run, the button of an object opens its order', async () => {
    const scenario = catalogued('lock-storm');
    const untilUs = 3_000_000;
    const linearizability = placedHistory(scenario, 1, null, [], { untilUs });
    const passing = { ...tracedRun(scenario, 1, untilUs).page, linearizability };
    const { page } = await browser.openPage(fileOf('passing.html', passing));
    const button = page.locator('#object .other[data-select^="l:"]').first();
    const lock = await button.getAttribute('data-select');
    await button.click();
    expect(await page.locator('details[data-order][open]').getAttribute('data-order')).toBe(lock);
  });
});
