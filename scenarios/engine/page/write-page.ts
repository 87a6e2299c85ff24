/** Writes the HTML file of a run's page from the bundled scripts and the data of the run. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { encodePage } from '../../../reports/page/encode-page.ts';
import type { PageAssets } from '../../../reports/page/html/frame.ts';
import { runHtml, type RunFile } from '../../../reports/page/html/run-html.ts';
import type { RunPage } from '../../../reports/page/run-page.ts';
import { writeWhole } from '../input/whole-file.ts';

export type PageExtras = Pick<RunFile, 'repro' | 'campaign' | 'name'>;

/**
 * Returns a bundle that `npm run build` made. It is next to this module in the package, and in `dist/` if the
 * sources run directly.
 * @param name name of the bundle: `page`
 * @throws Error if the package was not built
 */
export function pageAssets(name: string): PageAssets {
  const folders = ['../../../reports/page/', '../../../dist/reports/page/'].map((one) =>
    fileURLToPath(new URL(one, import.meta.url)),
  );
  const folder = folders.find((one) => existsSync(`${one}${name}.js`));
  if (folder === undefined) throw new Error(`${name}.js is missing. Run: npm run build`);
  return assetsOf(readFileSync(`${folder}${name}.js`, 'utf8'), readFileSync(`${folder}${name}.css`, 'utf8'));
}

/** A script and a style sheet, with the hash of the script for the page's content security policy. */
export function assetsOf(script: string, style: string): PageAssets {
  const hash = createHash('sha256').update(script, 'utf8').digest('base64');
  return { script, style, scriptHash: `sha256-${hash}` };
}

export function runPageText(
  page: RunPage,
  extras: PageExtras,
  assets: PageAssets = pageAssets('page'),
): string {
  const data = { type: 'text/plain', text: encodePage(page) };
  return runHtml(page, { assets, data, ...extras });
}

/**
 * Writes the page of a run completely or not at all.
 * @returns the path relative to the current folder
 * @throws InputError OUT_NOT_WRITABLE
 */
export function writeRunPage(folder: string, name: string, page: RunPage, extras: PageExtras): string {
  return writeWhole(folder, name, runPageText(page, { ...extras, name }));
}
