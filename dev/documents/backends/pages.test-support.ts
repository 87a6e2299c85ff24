/** Renders the pages of docs/reference/ from the tables of the code, and from the comments of its exports. */
import type { Options } from 'yargs';
import { builtInFaults } from '../../../sim/faults/nemesis/built-in.ts';
import { commands, commonOptions } from '../../../scenarios/cli/commands.ts';
import type { Command } from '../../../scenarios/cli/option-kinds.ts';
import { renderCheckers } from './checkers/page.test-support.ts';
import {
  entryNames,
  exportNamed,
  exportsOf,
  fieldsOf,
  type Field,
} from '../reference/declarations.test-support.ts';
import { errorCodes } from '../reference/error-codes.test-support.ts';
import { faultDefaults } from '../reference/fault-defaults.test-support.ts';
import { modelTexts } from '../reference/model-texts.test-support.ts';

function page(title: string, source: string, blocks: readonly string[]): string {
  const notice = `<!-- Generated from ${source}. To renew it: npm run reference -->`;
  return `${[`# ${title}`, notice, ...blocks.filter((block) => block !== '')].join('\n\n')}\n`;
}

const list = (items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n');

/** Markdown would take `<`, `*` and `$` in the texts of `--help` for markup. */
const escaped = (text: string): string => text.replaceAll(/[<*$]/g, '\\$&');

function flagLine(name: string, option: Options, words: string): string {
  const isWord = words.match(/[\w-]+/g)?.includes(name) === true;
  const flag = isWord ? name : `--${option.default === true ? 'no-' : ''}${name}`;
  const value = !isWord && option.type === 'string' ? ' VALUE' : '';
  const shown = option.default === true ? `--${name}\`, \`${flag}` : flag + value;
  // A heading of `--help` such as "For built-in scenarios:" limits the flags below it.
  const scope = option.group?.startsWith('For ') === true ? `for ${option.group.slice(4)} ` : '';
  return `\`${shown}\`: ${scope}${escaped(option.describe!)}`;
}

const flagLines = (options: Command['options'], words = ''): string =>
  list(
    Object.entries(options)
      .filter(([, option]) => option.hidden !== true)
      .map(([name, option]) => flagLine(name, option, words)),
  );

/** Each client of a real group has these flags, and the page lists them once. */
const connectionFlags = ['peers', 'cluster', 'ca', 'cert', 'key', 'insecure'];
const ofStatus: Command['options'] = commands.status.options;

function commandLine(): string {
  const sections = Object.entries<Command>(commands).flatMap(([name, command]) => {
    const options = Object.entries(command.options);
    const connects =
      name !== 'status' && connectionFlags.every((flag) => command.options[flag] === ofStatus[flag]);
    const own = connects ? options.filter(([flag]) => !connectionFlags.includes(flag)) : options;
    return [
      `## \`${name}\``,
      `\`${['npx stormglass', name, command.words ?? ''].join(' ').trim()}\`: ${escaped(command.about)}.` +
        (connects
          ? ' It connects with the same flags as [`status`](#status), from `--peers` to `--insecure`.'
          : ''),
      flagLines(Object.fromEntries(own), command.words),
      command.exits ?? '',
    ];
  });
  return page('Commands', 'scenarios/cli/commands.ts', [
    '`npx stormglass COMMAND --help` prints the same texts. Write a time as `500ms`, `60s`, `5m` or `2h`. Unless a command lists its own exit codes, it has [those of `run`](../testbed/read-a-failure.md#verdicts). Every command also takes these flags:',
    flagLines(commonOptions),
    ...sections,
  ]);
}

/** The functions whose last parameter is an object of options, and the types of further such objects. */
export const withOptions = {
  Scenarios: ['scenario', 'exactly', 'mix', 'WorkloadContext', 'ReplicaDraws'],
  'Services and their requests': [
    'services',
    'Service',
    'Client',
    'calls',
    'CallContext',
    'discovered',
    'RouteValues',
    'recorded',
    'openApi',
  ],
  'Rafts, locks and sync engines': [
    'raftScenario',
    'RaftReplica',
    'ReplicaMessage',
    'lockScenario',
    'electionScenario',
    'barrierScenario',
    'converges',
  ],
  Servers: ['postgres', 'mongodb', 'redis', 'sentinel', 'stub', 'smtp', 'balancer', 'group'],
  'Faults and checks': [
    'raftFaults',
    'production',
    'atEachStep',
    'healthy',
    'atomicCalls',
    'lostUpdates',
    'atEnd',
  ],
  Notes: ['allDone', 'atMostOnce', 'inOrder', 'inSequence', 'nothingLost', 'atMostHolders', 'checkNotes'],
  Tests: ['expectHolds', 'recordHistory', 'FaultProxyOptions'],
  'The core on real machines': ['GroupClient', 'startReplica', 'stateMachine'],
};

export const configuration = {
  scenarios:
    'A glob pattern for your scenario files, or a list of patterns, relative to this file. A pattern that begins with `!` excludes files. Each pattern must match a file. Wildcards skip `node_modules`, and names that begin with a dot.',
  out: 'The folder for reports and repro files. Default: `stormglass-out`.',
  workers: 'The number of worker threads that run seeds. It changes no result.',
  ignore: 'A list of texts, as for `run --ignore`.',
  eventLimitMs: 'The CPU time after which one event counts as an infinite loop. Default: 10,000.',
};

const titleOf = (name: string): string => `\`${name}${exportNamed(name).kind === 'function' ? '()' : ''}\``;
const fieldLine = ({ name, comment }: Field): string => `\`${name}\`: ${comment}`;

function options(): string {
  // A field that several types inherit is described with the first of them.
  const describedWith = new Map<object, string>();
  const blocksOf = (name: string): string[] => {
    const fields = fieldsOf(name);
    const own = fields.filter((field) => !describedWith.has(field.declaration));
    for (const field of own) describedWith.set(field.declaration, name);
    const isArgument =
      exportNamed(name).kind === 'function' || /Options$|Service|^Client$|RaftReplica/.test(name);
    const lines = own.map((field) =>
      field.isRequired && isArgument ? `\`${field.name}\` (required): ${field.comment}` : fieldLine(field),
    );
    const inherited = fields.filter((field) => !own.includes(field));
    for (const from of new Set(inherited.map((field) => describedWith.get(field.declaration)!))) {
      const names = inherited.filter((field) => describedWith.get(field.declaration) === from);
      const link = `[${titleOf(from)}](#${from.toLowerCase()})`;
      lines.push(`${names.map((field) => `\`${field.name}\``).join(', ')}: As for ${link}.`);
    }
    return [`### ${titleOf(name)}`, exportNamed(name).comment, list(lines)];
  };
  return page('Options', 'the comments of the exported types', [
    'Your editor shows the same texts. A name that ends in `Ms` is in milliseconds, and one that ends in `Us` in microseconds. The options of faults have [their own page](faults.md).',
    '## The configuration file',
    'The command line reads the default export of `stormglass.config.mjs` in the current folder, or in the nearest one above it. The file may also end in `.js`, `.cjs` or `.ts`.',
    list(Object.entries(configuration).map(([name, text]) => `\`${name}\`: ${text}`)),
    ...Object.entries(withOptions).flatMap(([topic, names]) => [`## ${topic}`, ...names.flatMap(blocksOf)]),
  ]);
}

/** The introduction of the page of faults describes these. */
export const commonFaultOptions = ['everyMs', 'lastMs', 'downMs', 'only'];

function literal(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  if (typeof value === 'number' && Number.isFinite(value))
    return value.toLocaleString('en-US').replaceAll(',', '_');
  if (typeof value !== 'object' || value === null) return String(value);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${literal(field)}`);
  return `{ ${fields.join(', ')} }`;
}

function faults(): string {
  const blocksOf = ([name, defaults]: [string, object]): string[] => [
    `### \`${name}()\``,
    list(builtInFaults[name]!.map((fault) => `\`${fault.id}\`: ${fault.sentence}`)),
    `Options, with their defaults: \`${literal(defaults)}\``,
    list(
      fieldsOf(name)
        .filter((field) => !commonFaultOptions.includes(field.name))
        .map((field) => fieldLine({ ...field, comment: field.comment.replace(/ \(default[^)]*\)/, '') })),
    ),
  ];
  return page('Faults', 'sim/faults/nemesis/', [
    'Call these functions in the field `faults` of a scenario. [The guide](../testbed/faults.md) helps you to choose. Each function injects one or more kinds of fault, which are listed with the names that reports use.',
    list([
      '`everyMs` is the time from the start of one fault to the start of the next.',
      '`lastMs` or `downMs` is the length of each.',
      '`only` [limits a fault to some services](../testbed/faults.md#choose-the-hosts).',
      'A range `[min, max]` gives each fault a random value. You can give a single number instead.',
    ]),
    ...Object.entries(faultDefaults).flatMap(([topic, functions]) => [
      `## ${topic}`,
      ...Object.entries(functions).flatMap(blocksOf),
    ]),
  ]);
}

function models(): string {
  return page('Models', 'dev/documents/reference/model-texts.test-support.ts', [
    "Choose a model by its name, as in `check --model counter` or `linearizable('counter')`. You can also [write your own](../histories/check.md#a-model-of-your-own).",
    "An operation is an object with its name in the field `f`. Below, its other fields are in parentheses, and its response follows the arrow. For example, “`cas` (`from`, `to`) → `true`” stands for `{ f: 'cas', from: 1, to: 2 }` with the response `true`. An operation without an arrow may have any response. Add a field `key` if you have several objects. For a lock, always give `client`, which identifies the holder.",
    'Functions such as `semaphoreOf` come from `stormglass/properties`. The models `siblings`, `lock` and `barrier` describe the built-in Raft, and are not listed here.',
    ...Object.entries(modelTexts).flatMap(([name, { about, operations }]) => [
      `## \`${name}\``,
      about,
      list(operations),
    ]),
  ]);
}

function errors(): string {
  return page('Error codes', 'dev/documents/reference/error-codes.test-support.ts', [
    'An error has a code, a sentence that says what is wrong, and a next step. If the library throws it, the code is in its field `code`. In scripts, match the code, because sentences change between releases. The last six sections are for [the core on real machines](../core/deploy.md).',
    ...Object.entries(errorCodes).flatMap(([section, codes]) => [
      `## ${section}`,
      list(Object.entries(codes).map(([names, text]) => `${names.replaceAll(/\w+/g, '`$&`')}: ${text}`)),
    ]),
  ]);
}

function exports(): string {
  // An export that has a section on another page, or that two entry points have, is described only once.
  const described = new Set([...Object.values(withOptions).flat(), ...Object.keys(builtInFaults)]);
  const blocks = entryNames.flatMap((entry) => {
    const all = exportsOf(entry).toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
    const values = all.filter(({ kind, name }) => kind !== 'type' && !described.has(name));
    const types = all.filter(({ kind, name }) => kind === 'type' && !described.has(name));
    for (const { name } of all) described.add(name);
    const firstSentence = (comment: string): string => comment.split(/(?<=\.) (?=[A-Z`])/)[0]!;
    const names = (some: typeof all): string => some.map(({ name }) => titleOf(name)).join(', ');
    return [
      `## \`${entry}\``,
      entry === 'stormglass/properties'
        ? `The single [checkers](checkers.md) and [models](models.md), and functions for histories: ${names(values)}.`
        : list(values.map(({ name, comment }) => `${titleOf(name)}: ${firstSentence(comment)}`)),
      types.length === 0 ? '' : `Types: ${names(types)}.`,
    ];
  });
  return page('Exports', 'the comments of the exports', [
    'Most scenarios import only from `stormglass`. This page lists what the entry points export besides [the faults](faults.md) and [the functions with options](options.md). Your editor shows their whole comments.',
    'Three more entry points are not listed: `stormglass/vitest-reporter` is [the reporter for Vitest](../testbed/test-runners.md#vitest), `stormglass/core` has the replaceable parts of the built-in Raft (`raftRules`, `createMachine()`, and the `limits` and `timings` of a replica), and `stormglass/sim` is [the simulator itself](../testbed/sim.md).',
    ...blocks,
  ]);
}

/** By their names in docs/reference/. */
export const pages = {
  'command-line': commandLine,
  options,
  faults,
  checkers: renderCheckers,
  models,
  errors,
  exports,
};
