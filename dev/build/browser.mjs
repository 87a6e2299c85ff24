/**
 * Bundles what runs in the browser, with the d3 modules that it uses, into one script and one style sheet for
 * each page: dist/reports/page/page.js and page.css. They are put into the HTML files that the package
 * writes; nothing is fetched.
 */
import { build } from 'esbuild';
import { fileURLToPath } from 'node:url';

const here = fileURLToPath(new URL('../../reports/page/', import.meta.url));

const entries = { page: 'main.ts', campaign: 'campaign.ts', history: 'history.ts' };

/**
 * Bundles all pages.
 * @param {string} outdir where the files go
 */
export function buildBrowser(outdir) {
  const entryPoints = Object.entries(entries).map(([out, file]) => ({ out, in: `${here}browser/${file}` }));
  return build({
    entryPoints,
    outdir,
    bundle: true,
    minify: true,
    format: 'iife',
    // Browsers since 2023 run this; `DecompressionStream('deflate-raw')` is of that year too.
    target: ['chrome111', 'firefox113', 'safari16.4'],
    charset: 'ascii',
    banner: {
      js: '/* Stormglass, MIT. With modules of d3, ISC, copyright Mike Bostock: https://d3js.org */',
    },
    metafile: true,
    logLevel: 'warning',
  });
}
