/**
 * Bundles what runs in the browser, with the d3 modules that it uses, into one script and one style sheet for
 * each page: dist/reports/page/page.js and page.css. They are put into the HTML files that the package
 * writes; nothing is fetched.
 */
import { build, buildSync } from 'esbuild';
import { fileURLToPath } from 'node:url';

const here = fileURLToPath(new URL('../../reports/page/', import.meta.url));

const entries = { page: 'main.ts', campaign: 'campaign.ts', history: 'history.ts' };

const optionsFor = (names, outdir) => ({
  entryPoints: names.map((out) => ({ out, in: `${here}browser/${entries[out]}` })),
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

/** Writes the bundles of all pages into a folder. */
export const buildBrowser = (outdir) => build(optionsFor(Object.keys(entries), outdir));

const bundles = new Map();

/** The script and the style sheet of one page, for a command or a test that runs from the sources. */
export const bundleOfPage = (name) =>
  bundles.getOrInsertComputed(name, () => {
    const { outputFiles } = buildSync({ ...optionsFor([name], here), write: false });
    return ['.js', '.css'].map((ending) => outputFiles.find(({ path }) => path.endsWith(ending)).text);
  });
