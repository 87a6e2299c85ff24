/**
 * Builds `dist/`: type declarations with the compiler, JavaScript with esbuild. Node needs about a
 * millisecond to load a module, in each thread anew, so the package's five hundred modules are bundled. Files
 * that something names by their path stay where they are; what they share is in `dist/chunks/`.
 */
import { build } from 'esbuild';
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmodSync, existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { keepUrl } from './import-meta.mjs';
import { inOneFunction } from './one-function.mjs';
import { buildBrowser } from '../reports/page/build-browser.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const { bin, exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** What `package.json` names. */
const published = [...Object.values(bin), ...Object.values(exports).flatMap((entry) => entry.default ?? [])];
/**
 * Programs, threads, code that the benchmark measures in processes of its own, and a scenario outside the
 * catalogue; without their extension.
 */
const programs = [
  ...[
    'engine/campaign/worker',
    'dev/golden/main',
    'backend/self-test/main',
    'backend/set-up/main',
    'dev/real-bugs/main',
    'dev/kill/main',
    'dev/kill/replica-process',
    'dev/machines/main',
    'dev/kill/upgrade-main',
  ],
  ...['dev/bench/main', 'dev/bench/own-process-main', 'dev/bench/host/replica'],
  'raft/catalogue/thousand-groups',
  ...['dev/bench/checker', 'dev/bench/sections'].flatMap((folder) =>
    readdirSync(join(root, 'scenarios', folder)).map((file) => `${folder}/${file.replace(/\.ts$/, '')}`),
  ),
].map((name) => `scenarios/${name}`);
/**
 * Files that share no code with others: programs that run inside the simulation, a small thread, and what
 * tests run in processes of their own.
 */
const single = [
  ...readdirSync(join(root, 'sim/servers'))
    .map((name) => `sim/servers/${name}/main`)
    .filter((name) => existsSync(join(root, `${name}.ts`))),
  ...['scenarios/cli/npm-watch', 'scenarios/engine/input/whole-file'],
  ...['core/host/data-folder', 'core/host/lock-file'],
];

/** Programs load this entry in production, so it must load nothing else. */
const notes = 'sim/notes';

/**
 * Keeps what code can see of itself: the URL of its module, relative to which it finds files, and the names
 * of classes. esbuild renames one of two classes with the same name.
 */
const keepNames = {
  name: 'keep-names',
  setup({ onLoad }) {
    onLoad({ filter: /\.ts$/ }, async ({ path }) => {
      const source = relative(root, path).replaceAll('\\', '/');
      const url = `import.meta.url.replace(/\\/dist\\/(?!.*\\/dist\\/).*/, '/dist/${source.replace(/ts$/, 'js')}')`;
      const setName = `static { Object.defineProperty(this, 'name', { value: '$1', configurable: true }); }`;
      const text = readFileSync(path, 'utf8').replace(
        /^(?:export )?(?:abstract )?class (\w+)[^{]*\{/gm,
        `$& ${setName}`,
      );
      return { contents: await keepUrl(text, source, url), loader: 'ts' };
    });
  },
};

/**
 * Puts the hash of the loader's sources in place of the module that computes it, because the package has no
 * sources.
 */
const hashTransformer = {
  name: 'hash-transformer',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]load[\\/]transformer-hash\.ts$/ }, ({ path }) => {
      const hash = createHash('sha256');
      for (const name of readdirSync(dirname(path)).sort())
        if (/(?<!\.test)\.ts$/.test(name)) hash.update(readFileSync(join(dirname(path), name)));
      return { contents: `export const hashOfTransformer = () => '${hash.digest('hex')}';`, loader: 'js' };
    });
  },
};

/** Bundles files of the package, named without their extension. */
const bundle = (files, options) =>
  build({
    entryPoints: files.map((file) => `${file}.ts`),
    absWorkingDir: root,
    outdir: 'dist',
    outbase: '.',
    chunkNames: 'chunks/[name]-[hash]',
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    target: 'node20.19',
    sourcemap: true,
    sourcesContent: false,
    plugins: [hashTransformer, keepNames],
    metafile: true,
    logLevel: 'warning',
    ...options,
  });

/**
 * Lets CommonJS load an entry. Node can do that by itself, but Jest replaces `require` by one that loads no
 * ES modules, so there it needs Node's own. Each test file of Jest has its own global object, which knows
 * the test.
 */
const loadEntry = (name) => `'use strict';
let load = require;
if (process.env.JEST_WORKER_ID !== undefined) {
  const node = require('node:vm').runInThisContext('({ global: globalThis, module: process.getBuiltinModule("node:module") })');
  node.global[Symbol.for('stormglass.global')] = globalThis;
  load = node.module.createRequire(__filename);
}
module.exports = load('./${name}.js');
`;

/** Its types. For `module: node16` TypeScript refuses a line that Node 20.19 can execute. */
const typesOfEntry = (name, hasDefault) =>
  [`export * from './${name}.js';`, ...(hasDefault ? [`export { default } from './${name}.js';`] : [])]
    .map((line) => `// @ts-ignore\n${line}\n`)
    .join('');

/** Writes the files that package.json names for `require`. Returns their paths. */
function writeCommonJs() {
  return Object.values(exports).flatMap(({ require, types }) => {
    if (require === undefined) return [];
    const name = basename(require.default, '.cjs');
    const hasDefault = /^export default/m.test(readFileSync(join(root, types), 'utf8'));
    writeFileSync(join(root, require.default), loadEntry(name));
    writeFileSync(join(root, require.types), typesOfEntry(name, hasDefault));
    return [require.default, require.types].map((path) => path.slice('./'.length));
  });
}

/** Removes what an earlier build made and this one did not. */
function removeOld(made) {
  for (const name of readdirSync(join(root, 'dist'), { recursive: true })) {
    const file = `dist/${name.replaceAll('\\', '/')}`;
    const isOld = /\.(c?js(\.map)?|d\.cts)$/.test(file)
      ? !made.has(file)
      : /\.d\.ts$/.test(file) && !existsSync(join(root, file.replace(/^dist\/(.*)\.d\.ts$/, '$1.ts')));
    if (isOld) rmSync(join(root, file));
  }
}

const { status } = spawnSync(
  process.execPath,
  ['node_modules/typescript-native/bin/tsc', '-b', 'tsconfig.build.json'],
  { cwd: root, stdio: 'inherit' },
);
if (status !== 0) process.exit(status ?? 1);
const shared = [...published.map((path) => path.replace(/^(\.\/)?dist\/(.*)\.js$/, '$2')), ...programs];
const made = await Promise.all([
  bundle(
    shared.filter((name) => name !== notes),
    { splitting: true },
  ),
  bundle([...single, notes]),
  buildBrowser(join(root, 'dist/reports/page')),
]);
for (const file of Object.keys(made[0].metafile.outputs).filter((name) => /\/chunk-\w+\.js$/.test(name)))
  writeFileSync(join(root, file), inOneFunction(readFileSync(join(root, file), 'utf8')));
removeOld(new Set([...made.flatMap(({ metafile }) => Object.keys(metafile.outputs)), ...writeCommonJs()]));
// Older versions of Node cannot `require` an ES module.
await bundle([notes], { format: 'cjs', outExtension: { '.js': '.cjs' }, sourcemap: false });
chmodSync(join(root, 'dist/scenarios/cli/main.js'), 0o755);
