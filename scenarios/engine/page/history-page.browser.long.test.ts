/**
 * The page of a recorded history in a real browser: the violation is in view, and keyboards and screen
 * readers can use the page.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { Operation } from '../../../properties/history/history.ts';
import { checkLinearizable } from '../../../properties/history/linearizability/check.ts';
import { historyHtml } from '../../../reports/page/history/history-html.ts';
import type { HistoryPage } from '../../../reports/page/history/history-page.ts';
import { cell } from '../recording/cell.test-support.ts';
import type { CellOp, CellValue } from '../recording/cell.test-support.ts';
import { violationsOf } from './axe.test-support.ts';
import { stopTimers, testBrowser, whySkipped } from './chromium.test-support.ts';
import { historyViolation } from './history-violation.ts';
import { pageAssets } from './write-page.ts';

const browser = testBrowser();

/** The page of writes one after the other, and a read that finds the first of them. */
function staleRead(): string {
  const history = Array.from({ length: 100 }, (_, id): Operation<CellOp, CellValue> => {
    const isRead = id === 99;
    const op: CellOp = isRead ? { f: 'read', key: 'x' } : { f: 'write', key: 'x', value: id };
    const when = { invokedAt: 2 * id, completedAt: 2 * id + 1 };
    return { id, process: id % 5, op, ...when, outcome: 'ok', value: isRead ? 0 : null, place: 0 };
  });
  const result = checkLinearizable(cell, history);
  if (result.verdict !== 'violation') throw new Error('expected a violation');
  const page: HistoryPage = {
    state: 'not-linearizable',
    name: 'run.edn',
    model: 'cell',
    command: 'npx stormglass check run.edn',
    sentence: 'A read cannot be linearized',
    message: result.message,
    facts: [],
    violation: historyViolation(cell, history, result),
    build: { version: '0', commit: '', node: '' },
  };
  const file = join(browser.folder, 'history.html');
  writeFileSync(file, historyHtml(page, pageAssets('history'), { above: null }));
  return file;
}

describe.skipIf(whySkipped !== '')(`the page of a history in Chromium${whySkipped}`, () => {
  test.each([
    [1440, false],
    [390, true],
  ])(
    '%i pixels wide: the violation is in view, nothing is fetched, axe finds nothing',
    async (width, dark) => {
      const file = staleRead();
      const { page, requests, complaints } = await browser.openPage(file, { width, dark });
      for (const odd of await page.locator('.bar.odd').all()) {
        const box = (await odd.boundingBox())!;
        expect(box.x).toBeGreaterThanOrEqual(0);
        expect(box.x + box.width).toBeLessThanOrEqual(width);
      }
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width);
      expect(requests.filter((one) => !one.startsWith('data:'))).toEqual([pathToFileURL(file).href]);
      expect(complaints).toEqual([]);
      expect(await violationsOf(page)).toEqual([]);
    },
  );

  test('y copies the command', async () => {
    const { page } = await browser.openPage(staleRead());
    await stopTimers(page);
    await page.keyboard.press('y');
    await expect.poll(() => page.textContent('#said')).toBe('Copied.');
    expect(await page.evaluate('navigator.clipboard.readText()')).toBe('npx stormglass check run.edn');
  });
});
