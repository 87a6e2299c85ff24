/** Checks an open page for barriers with axe-core. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/**
 * The rules that read colours. Light and dark pages differ in nothing else: see `prefers-color-scheme` in
 * `reports/page/browser/*.css`.
 */
export const colourRules = ['color-contrast', 'link-in-text-block'];

/** The subject of a check. */
export interface Checked {
  /** A selector. Default: the whole page. */
  readonly within?: string;
  /** Default: all rules that axe-core enables. */
  readonly rules?: readonly string[] | undefined;
}

/** The violations that axe-core finds, as `rule: element`. */
export async function violationsOf(page: Page, { within = 'html', rules }: Checked = {}): Promise<string[]> {
  // Not as a script of the page: its policy allows none but its own.
  if (!(await page.evaluate<boolean>("'axe' in globalThis"))) await page.evaluate(axe);
  // Selectors, and details of passed rules, take a fifth of the time.
  const options = { resultTypes: ['violations'], selectors: false, ...(rules && { runOnly: rules }) };
  return page.evaluate(
    `axe.run('${within}', ${JSON.stringify(options)})` +
      '.then(({ violations }) => violations.map((one) => `${one.id}: ${one.nodes[0].html}`))',
  );
}
