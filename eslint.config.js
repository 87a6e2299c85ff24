import tseslint from 'typescript-eslint';
import { createNodeResolver, importX } from 'eslint-plugin-import-x';

/** Sources of nondeterminism, banned in everything that can reach a trace hash (ARCHITECTURE.md, "Determinism"). */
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

/** What each top-level folder may import besides itself. Tests obey as well. */
const allowed = {
  core: [],
  sim: ['core/ports.ts', 'core/text'],
  properties: ['core/observe.ts', 'core/text'],
  reports: ['core/observe.ts', 'core/text', 'properties/data', 'properties/run', 'properties/finding.ts'],
};
const folders = [...Object.keys(allowed), 'scenarios'];
const folderZones = Object.entries(allowed).flatMap(([folder, exceptions]) =>
  folders
    .filter((other) => other !== folder)
    .map((other) => ({
      target: `./${folder}`,
      from: `./${other}`,
      except: exceptions
        .filter((e) => e.startsWith(`${other}/`))
        .map((e) => `./${e.slice(other.length + 1)}`),
      message: `${folder}/ may import itself${exceptions.length > 0 ? ` and ${exceptions.join(', ')}` : ''} only.`,
    })),
);

/**
 * The rooms of a folder, floor by floor: a room may import rooms of the floors above its line, and none of its own line. Tests may import any room.
 */
const floors = {
  properties: [['data'], ['run', 'history', 'raft', 'services']],
  reports: [['words'], ['story'], ['result'], ['terminal', 'trace'], ['ci', 'page']],
  scenarios: [
    ['input'],
    ['runtimes'],
    ['author'],
    ['services', 'run', 'recording'],
    // Whatever exists only for the built-in replica. Services and own protocols need none of it.
    ['raft'],
    ['project'],
    ['replay', 'explore'],
    ['shrink'],
    ['campaign'],
    ['page'],
    ['output'],
    ['testing', 'bench', 'golden', 'self-test', 'real-bugs'],
    ['cli'],
  ],
  'scenarios/raft': [['reaches'], ['replica'], ['catalogue', 'kill'], ['bugs']],
};
const roomZones = Object.entries(floors)
  .flatMap(([folder, lines]) =>
    lines.flatMap((line, floor) =>
      line.map((room) => ({
        target: `./${folder}/${room}`,
        from: lines
          .slice(floor)
          .flat()
          .filter((other) => other !== room)
          .map((other) => `./${folder}/${other}`),
        message: `${folder}/${room}/ may import ${lines.slice(0, floor).flat().join(', ') || 'no other room'} only (the table \`floors\` in eslint.config.js).`,
      })),
    ),
  )
  .filter(({ from }) => from.length > 0);

export default tseslint.config(
  {
    ignores: [
      'dist/**',
      'dist-test/**',
      'node_modules/**',
      'stormglass-out/**',
      'real-bugs-out/**',
      'docs-out/**',
      'coverage/**',
    ],
  },
  ...tseslint.configs.recommended,
  { rules: { 'no-restricted-syntax': ['error', spreadLiteral] } },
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
      // The build copies exports between chunks (build/one-function.mjs).
      'import-x/no-mutable-exports': 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      '@typescript-eslint/no-non-null-assertion': 'off',
      eqeqeq: ['error', 'always', { null: 'ignore' }],
      'no-console': 'error',
      'prefer-const': 'error',
      'object-shorthand': 'error',
    },
  },
  {
    files: ['**/*.ts'],
    ignores: ['**/*.test.ts', '**/*.test-support.ts'],
    rules: { 'import-x/no-restricted-paths': ['error', { zones: [...folderZones, ...roomZones] }] },
  },
  {
    files: ['core/**/*.ts', 'sim/**/*.ts'],
    // sim/guest/ runs asynchronous programs on Node's own streams and parsers, and sim/servers/ are such programs.
    ignores: ['core/host/**', 'sim/{guest,platform,servers,wire}/**', '**/*.test.ts'],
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
      'scenarios/output/**',
      'scenarios/bench/**',
      'scenarios/{golden,real-bugs}/main.ts',
      'scenarios/real-bugs/programs/**',
    ],
    rules: { 'no-console': 'off' },
  },
);
