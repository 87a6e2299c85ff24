/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll } from 'vitest';
import { picturePage } from '../../../reports/page/html/picture-page.test-support.ts';
import type { RunPage } from '../../../reports/page/run-page.ts';
import { fragmentOf, testBrowser } from './chromium.test-support.ts';
import { plantedPage } from './planted-page.test-support.ts';
import { runPageText } from './write-page.ts';

export const browser = testBrowser();

/** Files by name: the picture's run, and a real one. */
export const files = new Map<string, string>();

export function fileOf(name: string, page: RunPage): string {
  const file = join(browser.folder, `${name}.html`);
  writeFileSync(file, runPageText(page, { repro: null, campaign: '../report.html' }));
  files.set(name, file);
  return file;
}

beforeAll(() => {
  fileOf('picture', picturePage());
  fileOf('zombie', plantedPage('no-stale-write', 'no-fence', 'zombie-holder', 1).page);
});

/** The step that the timeline marks, and the moment in the address. */
export async function shown(page: Page): Promise<{ step: string | null; hash: string }> {
  const current = page.locator('.step.current');
  const step = (await current.count()) === 0 ? null : await current.getAttribute('data-step');
  return { step, hash: await fragmentOf(page) };
}
