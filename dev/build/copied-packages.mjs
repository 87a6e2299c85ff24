/**
 * Copies the parts that Stormglass uses of some large packages into `dist/`, so that users need not install
 * the packages. moment, for example, has 5 MB of locales and builds. package.json lists these packages among
 * its `devDependencies`, and the sources import them as usual.
 */
import { build } from 'esbuild';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * Packages that few commands need. The sources load them late, with `require('NAME')`, and each gets a file
 * in `dist/copies/`. The values are what those files export.
 */
const required = {
  'cron-parser': "require('cron-parser')",
  'graphql/language/parser.js': "require('graphql/language/parser.js')",
  'moment-timezone': "require('moment-timezone')",
  // Its main file would also bring summaries, clusters and a client for the push gateway.
  'prom-client': `{
    collectDefaultMetrics: require('prom-client/lib/defaultMetrics'),
    Counter: require('prom-client/lib/counter'),
    Gauge: require('prom-client/lib/gauge'),
    Histogram: require('prom-client/lib/histogram'),
    Registry: require('prom-client/lib/registry'),
  }`,
};

const copyOf = (name) => `copies/${name.split('/')[0]}.cjs`;

/** The first line of a file that has nothing but copies, or much of them. */
export const licenceNotice = '// This file has copies of packages. Their licences are in dist/licences.txt.';

/** Writes `dist/copies/`. Returns esbuild's results. */
export function buildCopies(root) {
  return Object.entries(required).map(([name, exported]) =>
    build({
      stdin: { contents: `module.exports = ${exported};`, resolveDir: root },
      absWorkingDir: root,
      outfile: `dist/${copyOf(name)}`,
      bundle: true,
      platform: 'node',
      format: 'cjs',
      target: 'node26.10',
      banner: { js: licenceNotice },
      metafile: true,
      logLevel: 'warning',
    }),
  );
}

/**
 * Lets a module require the copies in place of the packages.
 * @param source its path in the repository. Its `require` starts from the same path in `dist/`
 */
export function requireCopies(text, source) {
  return text.replaceAll(/\brequire\('([^']+)'\)/g, (call, name) =>
    Object.hasOwn(required, name)
      ? `require('${posix.relative(posix.dirname(source), copyOf(name))}')`
      : call,
  );
}

/** Nearly every command needs zod, so it goes into the bundles like a source, with its English messages. */
export const copyZod = {
  name: 'copy-zod',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^zod$/ }, () => ({ path: fileURLToPath(import.meta.resolve('zod')) }));
    onLoad({ filter: /zod[\\/]v4[\\/]locales[\\/]index\.js$/ }, () => ({
      contents: "export { default as en } from './en.js';",
    }));
  },
};

/**
 * Writes `dist/licences.txt`, with the licence of each package that a bundle has code of.
 * @param metafiles esbuild's, of all bundles
 */
export function writeLicences(root, metafiles) {
  const inputs = metafiles.flatMap(({ inputs }) => Object.keys(inputs)).filter((path) => !path.includes(':'));
  const folders = new Set(
    inputs.flatMap((path) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []),
  );
  const licences = [...folders].sort().map((path) => {
    const { name, version, license } = JSON.parse(readFileSync(join(root, path, 'package.json'), 'utf8'));
    const texts = readdirSync(join(root, path))
      .filter((file) => /^(licen[cs]e|notice)/i.test(file))
      .map((file) => readFileSync(join(root, path, file), 'utf8'));
    return [`${name} ${version} (${license})`, ...texts].join('\n\n');
  });
  writeFileSync(join(root, 'dist/licences.txt'), licences.join('\n\n'));
}
