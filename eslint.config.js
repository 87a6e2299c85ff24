import { readdirSync } from 'node:fs';
import tseslint from 'typescript-eslint';
import { createNodeResolver, importX } from 'eslint-plugin-import-x';
import { filesOf, forbiddenFor } from './dev/build/layers.mjs';
import { noKind } from './dev/build/no-kind.mjs';
import { serverNames } from './dev/build/server-names.mjs';

/**
 * Sources of nondeterminism, banned in everything that can reach a trace hash (ARCHITECTURE.md,
 * "Determinism").
 */
const ambient = [
  { object: 'Math', property: 'random', message: 'Draw from a stream of the world (ports.random).' },
  { object: 'Math', property: 'pow', message: 'Differs between Node versions; use integers.' },
  { object: 'Math', property: 'exp', message: 'Differs between Node versions; use an integer table.' },
  { object: 'Math', property: 'log', message: 'Differs between Node versions; use an integer table.' },
  { object: 'Math', property: 'log2', message: 'Differs between Node versions; use Math.clz32.' },
  { object: 'Math', property: 'log10', message: 'Differs between Node versions; use integers.' },
  { object: 'Math', property: 'sin', message: 'Differs between Node versions.' },
  { object: 'Math', property: 'cos', message: 'Differs between Node versions.' },
  { object: 'Math', property: 'tan', message: 'Differs between Node versions.' },
  { object: 'Date', property: 'now', message: 'Ask the clock of the port.' },
  { object: 'performance', property: 'now', message: 'Ask the clock of the port.' },
  { property: 'localeCompare', message: 'Depends on the locale; compare code units.' },
  { property: 'toSorted', message: 'Give sort a total order through a named comparator.' },
];
const ambientGlobals = [
  'Date',
  'Intl',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'process',
  'performance',
  'crypto',
  'fetch',
  'Promise',
].map((name) => ({ name, message: 'core/ and sim/ are synchronous and deterministic: use the ports.' }));
const ambientSyntax = [
  { selector: "BinaryExpression[operator='**']", message: 'Differs between Node versions; use integers.' },
  { selector: "MemberExpression[property.name='stack']", message: 'Error.stack differs between runtimes.' },
  {
    selector: ':matches(FunctionDeclaration, FunctionExpression, ArrowFunctionExpression)[async=true]',
    message: 'No promises in core/ and sim/.',
  },
  { selector: 'AwaitExpression', message: 'No promises in core/ and sim/.' },
  {
    selector: "CallExpression[callee.property.name='sort'][arguments.length=0]",
    message: 'Sort by a total order that is written down.',
  },
];

/** TypeScript does not check a spread object for unknown fields. */
const spreadLiteral = {
  selector: 'ObjectExpression > SpreadElement > ObjectExpression',
  message: 'Write its fields directly, so that TypeScript finds unknown ones.',
};

/** A number that is written out, and is less than the limit of a long test (dev/build/time-limits.ts). */
const shortTime = 'Literal[raw=/^[1-9]/][value<1200000]';
const testOrHook = '/^(test|it|describe|(before|after)(All|Each)|onTestFinished)$/';
/** Where that name is in `test()`, `test.only()`, `test.each()()` and `test.skipIf().each()()`. */
const callees = ['callee', 'callee.object', 'callee.callee.object', 'callee.callee.object.callee.object'];
const callOfTest = `CallExpression:matches(${callees.map((path) => `[${path}.name=${testOrHook}]`).join(', ')})`;
const callOfWait = "CallExpression[callee.object.name='vi'][callee.property.name=/^wait(For|Until)$/]";

/** A test with a short timeout of its own fails by chance on a busy machine. */
const shortTimeouts = [
  {
    selector: `${callOfTest} > ${shortTime}`,
    message: 'Remove this timeout. vitest.config.ts has the limit that ends a test which hangs.',
  },
  {
    selector: `:matches(Property[key.name='timeout'], ${callOfWait}) > ${shortTime}`,
    message: 'Remove this timeout, or use a limit of dev/build/time-limits.ts.',
  },
  {
    selector: `${callOfWait}[arguments.length=1]`,
    message: 'This gives up after one second. Use expect.poll, or pass waitMs of dev/build/time-limits.ts.',
  },
];

/** The folders whose source keeps to `plainSyntax`. Add a folder when you have cleaned it. */
const plainFolders = [
  'properties/backends/atomic',
  'properties/backends/health',
  'properties/backends/warnings',
  'scenarios/backends/atomic',
  'scenarios/backends/discovered',
  'scenarios/backends/open-api',
  'scenarios/backends/production',
  'scenarios/backends/recorded',
  'scenarios/programs/services',
  'scenarios/programs/schedule',
];
const plainSyntax = [
  {
    selector: ":matches(ArrowFunctionExpression, ReturnStatement) > UnaryExpression[operator='void']",
    message: 'Write a block with statements.',
  },
  {
    selector: "VariableDeclarator[id.type='ArrayPattern'][init.type='ArrayExpression']",
    message: 'Declare each variable by itself.',
  },
];

/** Tests of checkers and timelines get the servers' real facts for their notes from here. */
const statedFacts = 'sim/programs/servers/notes.test-support.ts';

/** The package exports the types of the first file. Those of the others may still change. */
const observations = [
  'core/observe.ts',
  'core/observe-messages.ts',
  'core/observe-notes.ts',
  'core/observe-requests.ts',
  'core/observe-traffic.ts',
  'core/fault-excuse.ts',
  'core/process-hit.ts',
  'core/final-check.ts',
];

const helpers = ['core/text', 'core/assert.ts'];

/** What each top-level folder may import besides itself. Tests obey as well. */
const allowed = {
  core: [],
  sim: [
    'core/ports.ts',
    'core/observe-messages.ts',
    'core/observe-notes.ts',
    'core/observe-requests.ts',
    'core/fault-excuse.ts',
    'core/process-hit.ts',
    'core/final-check.ts',
    ...helpers,
  ],
  properties: [...observations, ...helpers, statedFacts],
  reports: [
    ...observations,
    ...helpers,
    'properties/data',
    'properties/programs/data',
    'properties/backends/data',
    'properties/programs/details.ts',
    'properties/programs/traits.ts',
    'properties/programs/requests',
    'properties/programs/data-change.ts',
    'properties/run',
    'properties/finding.ts',
    'properties/map-entries.ts',
    statedFacts,
  ],
};
/** The built-in server `group` is the core itself, so it may import all of that. */
const simWithoutGroup = [
  './sim/*.ts',
  './sim/!(programs)/**',
  './sim/programs/*.ts',
  './sim/programs/!(servers)/**',
  './sim/programs/servers/*.ts',
  './sim/programs/servers/!(group)/**',
];
const folders = [...Object.keys(allowed), 'scenarios'];
const folderZones = Object.entries(allowed).flatMap(([folder, exceptions]) =>
  folders
    .filter((other) => other !== folder)
    .map((other) => ({
      target: folder === 'sim' && other === 'core' ? simWithoutGroup : `./${folder}`,
      from: `./${other}`,
      except: exceptions
        .filter((e) => e.startsWith(`${other}/`))
        .map((e) => `./${e.slice(other.length + 1)}`),
      message: `${folder}/ may import itself${exceptions.length > 0 ? ` and ${exceptions.join(', ')}` : ''} only.`,
    })),
);

const foldersIn = (folder) =>
  readdirSync(new URL(folder, import.meta.url), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);

/** Subjects of Node that others build on. All other subjects are in one layer after them. */
const basicSubjects = [['handles', 'time', 'url'], ['fs'], ['net', 'process'], ['threads']];

/**
 * The order of a folder's subfolders. A subfolder may import those of earlier lines, and none of its
 * own line. Tests may import any.
 */
const orders = {
  'sim/programs': [
    ['wire'],
    ['linux', 'checkout', 'network', 'monkey-patches'],
    ['program'],
    ['engine'],
    ['errors'],
    ['names', 'trace'],
    ['notes'],
    ['load', 'waits'],
    ['node', 'go'],
    ['environment'],
    ['blame'],
    ['kernel'],
    ['servers'],
  ],
  'sim/programs/node': [
    ...basicSubjects,
    foldersIn('sim/programs/node').filter(
      (subject) => ![...basicSubjects.flat(), 'browser'].includes(subject),
    ),
    ['browser'],
  ],
  properties: [
    ['data'],
    ['run', 'history', 'from-notes'],
    ['raft'],
    ['locks', 'barriers', 'limits', 'watches'],
    ['keys'],
  ],
  'properties/programs': [['data'], ['requests', 'card', 'client'], ['services'], ['notes'], ['sync']],
  'properties/backends': [['data'], ['health'], ['warnings'], ['atomic']],
  reports: [
    ['words'],
    ['timeline'],
    ['migrations'],
    ['result'],
    ['terminal', 'trace'],
    ['ci', 'page'],
    ['programs'],
    ['backends'],
  ],
  scenarios: [
    ['engine'],
    ['coverage-goals', 'machine'],
    ['replica'],
    ['programs', 'catalogue'],
    ['bugs'],
    ['backends'],
    ['worker'],
    ['testing'],
    ['cli'],
  ],
  'scenarios/engine': [
    ['input'],
    ['secrets'],
    ['sources'],
    ['author'],
    ['run', 'recording'],
    ['project', 'rounds'],
    ['replay', 'explore'],
    ['shrink'],
    ['campaign'],
    ['page', 'findings'],
    ['output'],
  ],
  'scenarios/programs': [
    ['schedule', 'project', 'print', 'messages'],
    ['load', 'go'],
    ['runtime'],
    ['services', 'start', 'explain', 'coverage', 'group', 'each-step'],
    ['servers', 'set-up', 'self-test', 'jobs'],
    ['try-start', 'own-raft', 'card', 'public-client'],
    ['init-raft'],
  ],
  'scenarios/backends': [
    ['changed'],
    ['production', 'recorded'],
    ['atomic'],
    ['discovered'],
    ['open-api'],
    ['init-app', 'serve'],
  ],
  'scenarios/backends/atomic': [
    ['plan'],
    ['requests'],
    ['world'],
    ['survey'],
    ['search'],
    ['kinds'],
    ['list', 'trials'],
    ['fixes', 'script'],
  ],
};
for (const name of foldersIn('sim/programs'))
  if (!orders['sim/programs'].flat().includes(name))
    throw new Error(`sim/programs/${name}/ has no place. Add it to \`orders\` in eslint.config.js.`);

const orderZones = Object.entries(orders)
  .flatMap(([folder, lines]) =>
    lines.flatMap((line, layer) =>
      line.map((name) => ({
        target: `./${folder}/${name}`,
        from: lines
          .slice(layer)
          .flat()
          .filter((other) => other !== name)
          .map((other) => `./${folder}/${other}`),
        message: `${folder}/${name}/ may import ${lines.slice(0, layer).flat().join(', ') || 'no other folder'} only (the table \`orders\` in eslint.config.js).`,
      })),
    ),
  )
  .filter(({ from }) => from.length > 0);

/** The folders of the simulated Node. The built-in servers run on it, and all code may read wire formats. */
const nodeFolders = orders['sim/programs']
  .flat()
  .filter((name) => !['servers', 'wire'].includes(name))
  .map((name) => `./sim/programs/${name}`);
const entryZones = [
  {
    target: './scenarios/backends/atomic/*/**',
    from: './scenarios/backends/atomic/*.ts',
    message: 'These files join the layers of atomic/, and are above all of them.',
  },
  {
    target: ['./scenarios', './dev', './sim/programs/servers'],
    from: nodeFolders,
    message: 'Import sim/programs/index.ts.',
  },
  {
    target: [
      './scenarios/*.ts',
      './scenarios/!(programs)/**',
      './scenarios/programs/!(servers)/**',
      './dev/**',
    ],
    from: './sim/programs/servers',
    except: ['./index.ts'],
    message: "Import sim/programs/servers/index.ts. Only a server's file of options imports from its folder.",
  },
  {
    target: nodeFolders,
    from: './sim/programs/index.ts',
    message: 'It is above all folders of the simulated Node.',
  },
  {
    target: nodeFolders.filter((folder) => !folder.endsWith('/engine')),
    from: './sim/programs/engine/internals.ts',
    message: "Only engine/ reads Node's private parts. Add a typed function to engine/private-parts.ts.",
  },
  {
    target: './properties/!(run|programs|backends)/**',
    from: './properties/run',
    message: 'A mistake in what reports derive from a run must not hide a violation (ARCHITECTURE.md).',
  },
  {
    target: ['./scenarios/*.ts', './scenarios/!(cli)/**', './{core,sim,properties,reports}/**'],
    from: './dev',
    message: 'dev/ is not in the package. Only the command `consensus-bench` uses some of its benchmarks.',
  },
];

const sourceZones = [...folderZones, ...orderZones, ...entryZones];
const tests = ['**/*.test.ts', '**/*.test-support.ts'];

/** The rule for the source of one layer. A later one takes the place of an earlier one for its files. */
function importsOf(layer, files) {
  const zones = forbiddenFor(layer).map((pattern) => ({
    target: './',
    from: `./${pattern}`,
    message: `This file belongs to the layer "${layer}", which must not import ${pattern} (ARCHITECTURE.md).`,
  }));
  return {
    files,
    ignores: tests,
    rules: { 'import-x/no-restricted-paths': ['error', { zones: [...sourceZones, ...zones] }] },
  };
}

export default tseslint.config(
  {
    ignores: [
      'dist/**',
      'dist-types/**',
      'node_modules/**',
      'stormglass-out/**',
      'real-bugs-out/**',
      'bench-out/**',
      'docs-out/**',
      'coverage/**',
    ],
  },
  ...tseslint.configs.recommended,
  { plugins: { stormglass: { rules: { 'no-kind': noKind, 'server-names': serverNames } } } },
  { rules: { 'no-restricted-syntax': ['error', spreadLiteral] } },
  {
    // The formatter wraps code, but not comments. The hashes of test programs depend on their line numbers.
    ignores: ['dev/{real-bugs/programs,released,programs}/**'],
    rules: {
      'max-len': [
        'error',
        { code: 1_000, comments: 110, ignoreUrls: true, ignorePattern: String.raw`^\s*\* \|` },
      ],
    },
  },
  {
    files: ['**/*.ts'],
    plugins: { 'import-x': importX },
    settings: {
      'import-x/resolver-next': [createNodeResolver({ extensions: ['.ts', '.js'] })],
      'import-x/extensions': ['.ts', '.js'],
    },
    rules: {
      'import-x/no-restricted-paths': ['error', { zones: folderZones }],
      'import-x/no-self-import': 'error',
      // The build copies exports between chunks (dev/build/one-function.mjs).
      'import-x/no-mutable-exports': 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      // The type of an object of options extends the one that its schema gives.
      '@typescript-eslint/no-empty-object-type': ['error', { allowInterfaces: 'with-single-extends' }],
      '@typescript-eslint/no-non-null-assertion': 'off',
      eqeqeq: ['error', 'always', { null: 'ignore' }],
      'no-console': 'error',
      'prefer-const': 'error',
      'object-shorthand': 'error',
    },
  },
  importsOf('testbed', ['**/*.ts']),
  importsOf('programs', [filesOf('programs')]),
  importsOf('backends', [filesOf('backends')]),
  // The programs that test Stormglass use all of it.
  importsOf('backends', ['dev/programs/**/*.ts']),
  {
    // The list of layers, and the files in which a layer joins its parts.
    files: ['scenarios/layers.ts', 'scenarios/{programs,backends}/{layer,index}.ts'],
    rules: { 'import-x/no-restricted-paths': 'off' },
  },
  {
    files: ['{core,sim,properties,reports,scenarios}/**/*.ts'],
    ignores: [...tests, ...forbiddenFor('testbed')],
    rules: { 'stormglass/no-kind': 'error' },
  },
  {
    // A `!` silences a belief. In the core, the world and the engine, a type or an assertion states it.
    files: ['core', 'sim', 'scenarios/engine'].map((folder) => `${folder}/**/*.ts`),
    ignores: [...tests, 'sim/{programs,platform}/**'],
    rules: { '@typescript-eslint/no-non-null-assertion': 'error' },
  },
  {
    files: plainFolders.map((folder) => `${folder}/**/*.ts`),
    ignores: tests,
    rules: { 'no-restricted-syntax': ['error', spreadLiteral, ...plainSyntax] },
  },
  {
    files: ['**/*.{test,test-support}.ts'],
    rules: { 'no-restricted-syntax': ['error', spreadLiteral, ...shortTimeouts] },
  },
  {
    files: ['sim/programs/**/*.ts'],
    ignores: ['sim/programs/{engine,servers,wire}/**', '**/*.test.ts', '**/*.test-support.ts'],
    rules: {
      'no-restricted-syntax': [
        'error',
        spreadLiteral,
        {
          // The loader gives one module of its own the name internal/preload, as Node does.
          selector: String.raw`:matches(Literal[value=/^internal\W(?!preload)/], TemplateElement[value.raw=/^internal\W/])`,
          message: "Only engine/ names Node's private modules. Add it to engine/private-modules.ts.",
        },
      ],
    },
  },
  {
    files: ['{core,sim,properties,reports,scenarios}/**/*.ts'],
    ignores: [
      '**/*.{test,test-support}.ts',
      // The list of servers, and the exports.
      'sim/programs/servers/list.ts',
      'scenarios/{programs,backends}/index.ts',
      // The texts of the examples of `init services` and `init lock`.
      'scenarios/cli/programs/templates/{payments,lock}-template.ts',
      // Parts of the file of options of PostgreSQL.
      'scenarios/programs/servers/{postgres-schema,migration-folder,prisma-tables}.ts',
      // Prisma names its providers, and the stand-in for its engine is a client of PostgreSQL.
      'scenarios/{backends/init-app/prisma,programs/services/prisma-schema}.ts',
      'sim/programs/node/prisma/**',
      'sim/programs/wire/postgres-messages.ts',
      // A list of servers, and the names of Drizzle's drivers.
      'scenarios/{programs/servers/detected,backends/init-app/orm-tables}.ts',
      // These name packages of the application and their members, and no server.
      'scenarios/backends/discovered/watch/{adapters,observed,request/standard-names}.ts',
      'scenarios/backends/discovered/watch/validators/{mongoose,shapes}.ts',
    ],
    rules: { 'stormglass/server-names': 'error' },
  },
  // An editor shows cycles at once. `npm run check` turns this slow rule off, because knip finds them there.
  {
    files: ['sim/programs/**/*.ts'],
    rules: { 'import-x/no-cycle': ['error', { ignoreExternal: true }] },
  },
  {
    files: ['core/**/*.ts', 'sim/**/*.ts'],
    // These run asynchronous programs on Node's own library, are such programs, or read the real machine for
    // them.
    ignores: ['core/host/**', 'sim/{programs,platform}/**', '**/*.test.ts'],
    rules: {
      'no-restricted-properties': ['error', ...ambient],
      'no-restricted-globals': ['error', ...ambientGlobals],
      'no-restricted-syntax': ['error', spreadLiteral, ...ambientSyntax],
      'no-restricted-imports': [
        'error',
        { patterns: [{ regex: '^(node:|fs$|os$|path$|crypto$)', message: 'No I/O in core/ and sim/.' }] },
      ],
    },
  },
  {
    files: [
      'scenarios/cli/**',
      'scenarios/engine/output/**',
      'dev/bench/**',
      'dev/{coverage,golden,mutants,real-bugs,yield}/main.ts',
      'dev/real-bugs/programs/**',
      'dev/programs/found/*/*',
      'docs/recipes/**',
    ],
    rules: { 'no-console': 'off' },
  },
  {
    // Decorators read the types of parameters at run time.
    files: ['dev/bench/application/**'],
    rules: { '@typescript-eslint/consistent-type-imports': 'off' },
  },
);
