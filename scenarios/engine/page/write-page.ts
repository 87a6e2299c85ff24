/** Writes the HTML file of a run's page from the bundled scripts and the data of the run. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { isBuilt, packageUrl } from '../input/own-files.ts';
import { encodePage } from '../../../reports/page/encode-page.ts';
import type { PageAssets } from '../../../reports/page/html/frame.ts';
import { runHtml, type RunFile } from '../../../reports/page/html/run-html.ts';
import type { RunPage } from '../../../reports/page/run-page.ts';
import { writeWhole } from '../input/whole-file.ts';

export type PageExtras = Pick<RunFile, 'repro' | 'campaign' | 'name'>;

/**
 * The script and the style sheet of a page. The sources have no bundles, so they make one when they need it.
 * @param name of the bundle: `page`
 */
export function pageAssets(name: string): PageAssets {
  const read = (ending: string): string =>
    readFileSync(new URL(`dist/reports/page/${name}.${ending}`, packageUrl), 'utf8');
  if (isBuilt) return assetsOf(read('js'), read('css'));
  const { bundleOfPage } = createRequire(packageUrl)('./dev/build/browser.mjs') as Bundler;
  return assetsOf(...bundleOfPage(name));
}

interface Bundler {
  bundleOfPage(name: string): [script: string, style: string];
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
