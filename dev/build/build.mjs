/**
 * Builds `dist/`: type declarations with the compiler, JavaScript with esbuild. Node needs about a
 * millisecond to load a module, in each thread anew, so the package's modules are bundled. Files that
 * something names by their path stay where they are; what they share is in `dist/chunks/`.
 */
import { build } from 'esbuild';
import { createHash } from 'node:crypto';
import {
  chmodSync,
  cpSync,
  existsSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildCheck } from './check-bundle.mjs';
import { buildCopies, copyZod, requireCopies, writeLicences } from './copied-packages.mjs';
import { writeDeclarations } from './declarations.mjs';
import { isFresh, markFresh, stampOfInputs } from './freshness.mjs';
import { keepClassNames } from './class-names.mjs';
import { keepUrl } from './import-meta.mjs';
import { inOneFunction, withCodeInCommonJs } from './one-function.mjs';
import { sourceOfEntry } from '../../scenarios/layer.ts';
import '../../scenarios/layers.ts';
import { buildBrowser } from './browser.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const inputs = stampOfInputs(root);
if (isFresh(root, inputs)) process.exit(0);
const { bin, exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** The files that `package.json` names. */
const published = [...Object.values(bin), ...Object.values(exports).flatMap((entry) => entry.default ?? [])];
// The testbed also builds without the folders of the lower layers.
const exists = (name) => ['', '.ts'].some((ending) => existsSync(join(root, name + ending)));
const inFolder = (folder) =>
  exists(folder)
    ? readdirSync(join(root, folder)).map((file) => `${folder}/${file.replace(/\.ts$/, '')}`)
    : [];
/** The sections that `stormglass consensus-bench` measures, each in a process of its own. */
const coreSections = [
  ...readFileSync(join(root, 'dev/bench/core-sections.ts'), 'utf8').matchAll(/\/(sections\/.+)\.ts'/g),
].map(([, file]) => `dev/bench/${file}`);

// The next lists name sources without their extension.
/** Programs and threads that the package starts, and a module that it loads by its path. */
const programs = [
  'scenarios/protocol-exports',
  'scenarios/worker/main',
  'scenarios/cli/group/machine-trial',
  'scenarios/programs/self-test/main',
  'scenarios/programs/set-up/main',
  'scenarios/programs/init-raft/worker',
  'scenarios/backends/init-app/tries/worker',
  'scenarios/backends/serve/client/main',
  'dev/bench/own-process-main',
  ...coreSections,
];
/** Files that share no code with others: programs that run inside the simulation, and a small thread. */
const single = [
  ...inFolder('sim/programs/servers').map((folder) => `${folder}/main`),
  'scenarios/programs/public-client/program/main',
  'scenarios/bugs/programs/main',
  'scenarios/cli/npm-watch',
];
/** These are among the single files. */
const largeServers = ['mongodb', 'postgres', 'redis', 'sentinel']
  .map((name) => `sim/programs/servers/${name}`)
  .filter(exists);
/** The package leaves out the next two lists, and the chunks that only they import. */
const devPrograms = [
  ...['golden', 'real-bugs', 'kill', 'machines', 'bench'].map((folder) => `dev/${folder}/main`),
  'dev/golden/programs/hashes',
  'dev/mutants/programs/client-scenarios',
  'dev/kill/replica-process',
  'dev/kill/upgrade-main',
  'dev/bench/host/bank',
  'dev/bench/host/replica',
  ...inFolder('dev/bench/checker'),
  ...inFolder('dev/bench/backends'),
  ...inFolder('dev/bench/sections').filter((name) => !coreSections.includes(name)),
  'scenarios/catalogue/thousand-groups',
];
/** `npm start` and other scripts of `package.json` run these in processes of their own. */
const devSingle = [
  'scenarios/cli/start/main',
  'scenarios/cli/start/demo',
  'dev/coverage/main',
  'dev/mutants/main',
  'dev/mutants/trial-main',
  'dev/yield/main',
];

/** The Go files that each build of a user's Go program adds. */
const goOverlay = 'scenarios/programs/go/_overlay';

/** Programs load this entry in production, so it must load nothing else. */
const notes = 'sim/notes';

/**
 * Keeps what code can see of itself: the URL of its module, relative to which it finds files, and the names
 * of classes. esbuild renames one of two classes with the same name. A file has only one loader, so this one
 * also points `require` to the copies of packages.
 */
const keepNames = {
  name: 'keep-names',
  setup({ onLoad }) {
    onLoad({ filter: /\.ts$/ }, async ({ path }) => {
      const source = relative(root, path).replaceAll('\\', '/');
      const url = `import.meta.url.replace(/\\/dist\\/(?!.*\\/dist\\/).*/, '/dist/${source.replace(/ts$/, 'js')}')`;
      const text = await keepClassNames(requireCopies(readFileSync(path, 'utf8'), source));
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
      for (const name of readdirSync(dirname(path), { recursive: true }).sort())
        if (/(?<!\.test)\.ts$/.test(name)) hash.update(readFileSync(join(dirname(path), name)));
      return { contents: `export const hashOfTransformer = () => '${hash.digest('hex')}';`, loader: 'js' };
    });
  },
};

/** Puts the texts from which scripts for real servers are made in place of the module that reads them. */
const scriptParts = {
  name: 'script-parts',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]script[\\/]read-part\.ts$/ }, () => {
      const ofServers = inFolder('sim/programs/servers').flatMap((folder) =>
        ['proxy', 'query'].map((part) => `${folder}/script-${part}.mjs`),
      );
      const texts = [...inFolder('scenarios/backends/atomic/script/parts'), ...ofServers]
        .filter((file) => file.endsWith('.mjs') && existsSync(join(root, file)))
        .map((file) => [file, readFileSync(join(root, file), 'utf8')]);
      const contents = `const texts = new Map(${JSON.stringify(texts)});`;
      return { contents: `${contents} export const readPart = (file) => texts.get(file);`, loader: 'js' };
    });
  },
};

const plugins = [hashTransformer, scriptParts, keepNames, copyZod];

/** Bundles files of the package, named without their extension. */
const bundle = (files, options) =>
  build({
    entryPoints: files.filter(exists).map((out) => ({ out, in: `${sourceOfEntry(out)}.ts` })),
    absWorkingDir: root,
    outdir: 'dist',
    outbase: '.',
    chunkNames: 'chunks/[name]-[hash]',
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    target: 'node26.10',
    // The package has no maps, so its files must not link to them. `source-place.ts` finds them by name.
    sourcemap: 'external',
    sourcesContent: false,
    plugins,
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

/** The types of an entry. For `module: node16` TypeScript refuses a line that Node can execute. */
const typesOfEntry = (name, hasDefault) =>
  [`export * from './${name}.js';`, ...(hasDefault ? [`export { default } from './${name}.js';`] : [])]
    .map((line) => `// @ts-ignore\n${line}\n`)
    .join('');

/** Writes the files that package.json names for `require`. Returns their paths. */
function writeCommonJs() {
  return Object.values(exports).flatMap(({ require, types }) => {
    if (require === undefined) return [];
    const name = basename(require.default, '.cjs');
    const hasDefault = /^export (default|\{.*\bas default\b)/m.test(readFileSync(join(root, types), 'utf8'));
    writeFileSync(join(root, require.default), loadEntry(name));
    writeFileSync(join(root, require.types), typesOfEntry(name, hasDefault));
    return [require.default, require.types].map((path) => path.slice('./'.length));
  });
}

/** Moves a server's code into CommonJS, which needs no compiler. Returns the paths of the new files. */
function splitServer(folder) {
  const [main, server] = ['main.js', 'server.cjs'].map((name) => `dist/${folder}/${name}`);
  const { module, commonJs } = withCodeInCommonJs(readFileSync(join(root, main), 'utf8'), basename(server));
  writeFileSync(join(root, main), module);
  writeFileSync(join(root, server), commonJs);
  renameSync(join(root, `${main}.map`), join(root, `${server}.map`));
  return [server, `${server}.map`];
}

/** Removes what an earlier build made and this one did not. */
function removeOld(made) {
  for (const name of readdirSync(join(root, 'dist'), { recursive: true })) {
    const file = `dist/${name.replaceAll('\\', '/')}`;
    if (/\.(c?js(\.map)?|d\.c?ts)$/.test(file) && !made.has(file)) rmSync(join(root, file));
  }
}

/**
 * Tells npm to leave out the files that no entry of the package imports. That includes the source maps, which
 * lead to sources that only a clone has.
 */
function ignoreDevFiles(outputs, entries) {
  const shipped = new Set(entries.map((name) => `dist/${name}.js`));
  for (const file of shipped)
    for (const { path, external } of outputs[file]?.imports ?? []) if (!external) shipped.add(path);
  const ignored = [
    ...Object.keys(outputs).filter((file) => !shipped.has(file)),
    ...largeServers.map((folder) => `dist/${folder}/server.cjs.map`),
  ];
  writeFileSync(
    join(root, 'dist/.npmignore'),
    ignored.map((file) => `${file.slice('dist'.length)}\n`).join(''),
  );
}

const sourceOf = (path) => path.replace(/^(\.\/)?dist\/(.*)\.(js|d\.ts)$/, '$2');
const declarations = await writeDeclarations(
  root,
  Object.values(exports)
    .flatMap(({ types }) => types ?? [])
    .map(sourceOf)
    .map((entry) => [entry, sourceOfEntry(entry)]),
);
if (declarations === null) process.exit(1);
const shared = [...published.map(sourceOf).filter((name) => name !== notes), ...programs];
const made = await Promise.all([
  bundle([...shared, ...devPrograms], { splitting: true }),
  bundle([...single, ...devSingle, notes]),
  buildBrowser(join(root, 'dist/reports/page')),
  ...buildCopies(root),
]);
for (const file of Object.keys(made[0].metafile.outputs).filter((name) => /\/chunk-\w+\.js$/.test(name)))
  writeFileSync(join(root, file), inOneFunction(readFileSync(join(root, file), 'utf8')));
removeOld(
  new Set([
    ...made.flatMap(({ metafile }) => Object.keys(metafile.outputs)),
    ...declarations,
    ...writeCommonJs(),
    ...largeServers.flatMap(splitServer),
  ]),
);
ignoreDevFiles({ ...made[0].metafile.outputs, ...made[1].metafile.outputs }, [...shared, ...single, notes]);
if (exists(goOverlay)) cpSync(join(root, goOverlay), join(root, 'dist', goOverlay), { recursive: true });
// Jest and bundlers may not be able to `require` an ES module.
await bundle([notes], { format: 'cjs', outExtension: { '.js': '.cjs' }, sourcemap: false });
const ofCheck = await buildCheck(root, bundle, plugins);
writeLicences(root, [...made.map(({ metafile }) => metafile), ofCheck]);
chmodSync(join(root, 'dist/scenarios/cli/main.js'), 0o755);
markFresh(root, inputs);
