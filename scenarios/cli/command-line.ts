/**
 * The command line: runs commands, and prints errors. `reports/result/exit-codes.ts` defines the exit codes;
 * 2 is bad input.
 */
import { hideBin } from 'yargs/helpers';
import yargs from 'yargs';
import type { PositionalOptions } from 'yargs';
import { printed } from '../../reports/words/printed.ts';
import { style, wantsColour } from '../../reports/words/style.ts';
import { columns, hanging, label, wrap } from '../../reports/words/figures.ts';
import { formatBadInput } from '../../reports/terminal/bad-input.ts';
import { packageVersion } from '../engine/project/build-identity.ts';
import { InputError } from '../engine/input/input-error.ts';
import { masked, takeSecretWarnings } from '../engine/secrets/mask.ts';
import { nearest } from '../../core/text/nearest.ts';
import { oneSeed } from './arguments.ts';
import { formatCommands, usageOf } from './command-list.ts';
import { commands, commonOptions, type ArgumentsOf, type CommandName } from './commands.ts';
import type { Command } from './option-kinds.ts';
import { standardInput } from './check/history-input.ts';
import { inProject } from './in-project.ts';
import { markLiterals, unmarked, withoutMarks } from './group/literal-words.ts';
import { checkMachine, exitCodeOf, problemOf } from './problems.ts';
import { endWithNpm } from './npm-above.ts';
import { endWithReader, Outlet } from '../engine/output/outlet.ts';
import { sharedEntries } from '../../sim/platform/shared-entries.ts';
import { partOf } from './parts.ts';
import { loadReports } from '../layer.ts';

/** Replaces `-` in the arguments, because yargs drops it. No argument can contain this character. */
const dash = '\0';
const usage = `$0 [command]

Deterministic simulation testing for Node. Stormglass runs a distributed system on simulated hosts that crash, pause and lose messages, and checks every run. The system may be the built-in Raft, your own Raft, lock or protocol, or your backend. A seed decides all that happens in a run, so a failure replays exactly.

Without a command, Stormglass runs the scenarios of your project, or the built-in ones if you have none. A scenario describes a system, its workload and its faults. To see the options of a command: npx stormglass COMMAND --help`;
const exitCodes =
  'Exit codes: 0 passed · 1 a property was violated · 2 bad usage, or an unsupported input or machine · 3 nondeterminism or an internal error · 4 a check could not decide, or the runs have tested too little · 130 interrupted.';
const known = Object.entries<Command>(commands).flatMap(([name, { aliases = [] }]) => [name, ...aliases]);

/** What `lock` and `record` need to run a command of the user's. */
interface Caller {
  /** The words after `--`. */
  readonly givenCommand: ReturnType<typeof markLiterals>['command'];
  /** The environment as it was before Stormglass changed it. */
  readonly environment: NodeJS.ProcessEnv;
}

/**
 * A command is imported when it runs: all commands together take half a second to load, and `--help` needs
 * none of them.
 */
const actions: { readonly [C in CommandName]: (args: ArgumentsOf<C>, caller: Caller) => Promise<number> } = {
  list: async (args) => (await import('./list/list.ts')).list(args),
  run: async (args) => (await import('./run.ts')).run(args),
  record: async (args, { givenCommand, environment }) =>
    (await partOf('record'))(args, givenCommand, environment),
  show: async (args) => (await import('./findings/index.ts')).show(args),
  accept: async (args) => (await import('./findings/index.ts')).accept(args),
  explore: async (args) => (await import('./explore.ts')).explore(args),
  report: async (args) => (await import('./report.ts')).report(args),
  replay: async (args) => (await import('./replay/replay.ts')).replay(args),
  shrink: async (args) => (await import('./shrink.ts')).shrink(args),
  diff: async ({ a, b, color }) => (await import('./replay/diff.ts')).diff(a, b, new Outlet(color, false)),
  async check(args) {
    const files = args.files.map((file) => (file === dash ? standardInput : file));
    return (await import('./check/check.ts')).check({ ...args, files });
  },
  bugs: async (args) => (await import('./bugs.ts')).bugs(args, new Outlet(args.color, args.json)),
  consensus: async ({ seed = '1', plant, json, color }) =>
    (await import('./consensus/consensus.ts')).consensus(oneSeed(seed), plant, json, new Outlet(color, json)),
  async 'consensus-bench'(args) {
    const { runSections } = await import('../../dev/bench/run-sections.ts');
    const { coreSections } = await import('../../dev/bench/core-sections.ts');
    return runSections(coreSections, args, 'npx stormglass consensus-bench');
  },
  async init(args) {
    const { example, dir, color, compose, service, entry, agents, start, addons, package: member } = args;
    const { node, write, read, join, client, modules } = args;
    const outlet = new Outlet(color, false);
    const isOwnRaft = [node, write, read, join, client, modules].some((one) => one !== undefined);
    if (isOwnRaft && example !== 'raft')
      throw new InputError(
        'BAD_OPTION',
        '--node, --write, --read, --join, --client and --modules go with init raft only.',
        ["try: npx stormglass init raft --node 'PORT=7101 node server.js' --node …"],
      );
    if (example === 'app') return (await partOf('init app'))(dir, args, outlet);
    const isOfApp = [member, service, entry].some((one) => one !== undefined) || agents || !start;
    const isOfProject = compose !== undefined || addons !== undefined;
    if (!isOfApp && example === 'raft' && (isOwnRaft || isOfProject))
      return (await partOf('init raft'))(dir, args, outlet);
    if (!isOfApp && !isOfProject) return (await import('./init/init.ts')).init(example, dir, outlet);
    throw new InputError(
      'BAD_OPTION',
      '--package, --service, --entry, --no-start and --agents go with init app only, and --compose and --addons also with init raft.',
      ['try: npx stormglass init app --entry src/server.ts'],
    );
  },
  serve: async (args) => (await import('./group/serve.ts')).serve(args, new Outlet(args.color, false)),
  certs: async (args) => (await import('./group/certs.ts')).certs(args, new Outlet(args.color, false)),
  restore: async (args) => (await import('./group/index.ts')).restore(args, new Outlet(args.color, false)),
  backup: async (args) => (await import('./group/index.ts')).backup(args, new Outlet(args.color, false)),
  status: async (args) => (await import('./group/index.ts')).status(args, new Outlet(args.color, args.json)),
  get: async (args) =>
    (await import('./group/index.ts')).get(unmarked(args), new Outlet(args.color, args.json)),
  put: async (args) =>
    (await import('./group/index.ts')).put(unmarked(args), new Outlet(args.color, args.json)),
  delete: async (args) =>
    (await import('./group/index.ts')).remove(unmarked(args), new Outlet(args.color, args.json)),
  watch: async (args) => (await import('./group/index.ts')).watch(unmarked(args)),
  lock: async (args, { givenCommand, environment }) =>
    (await import('./group/index.ts')).lock(unmarked(args), givenCommand, environment),
  barriers: async (args) =>
    (await import('./group/index.ts')).barriers(args, new Outlet(args.color, args.json)),
  limits: async (args) => (await import('./group/index.ts')).limits(args, new Outlet(args.color, args.json)),
  members: async (args) =>
    (await import('./group/index.ts')).members(args, new Outlet(args.color, args.json)),
};

/** The commands that may read or print the findings of any layer. */
const withFindings: readonly CommandName[] = [
  'run',
  'show',
  'accept',
  'explore',
  'report',
  'replay',
  'shrink',
  'diff',
];

async function main(words: readonly string[], caller: Caller): Promise<number> {
  let exitCode = 0;
  // yargs lays out the help of a command each time that it runs one. Without its texts, that is quick.
  const isHelpWanted = words.some((word) => /^(--)?help(=|$)/.test(word));
  const parser = yargs([...words])
    .scriptName('stormglass')
    .usage(isHelpWanted ? [...wrap(usage, columns), '', formatCommands()].join('\n') : '')
    .options(commonOptions)
    .command(
      '$0',
      false,
      (y) => y,
      async ({ color, debug }) => {
        await loadReports();
        const { runMainJob } = await import('./main-job.ts');
        exitCode = await inProject('run', {}, () => runMainJob(color, debug));
      },
    );
  for (const [name, command] of Object.entries<Command>(commands)) {
    const { words: positional = '', aliases = [], about, options, example, exits } = command;
    const own: readonly string[] = positional.match(/[\w-]+/g) ?? [];
    parser.command(
      [usageOf(name, command), ...aliases],
      // Keeps it out of yargs' own list of commands.
      false,
      (y) => {
        for (const [option, settings] of Object.entries(options)) {
          if (own.includes(option)) y.positional(option, settings as PositionalOptions);
          else y.option(option, isHelpWanted ? settings : { ...settings, hidden: true });
        }
        if (!isHelpWanted) return;
        y.usage(`$0 ${usageOf(name, command)}\n\n${about}`).wrap(columns);
        if (example !== undefined) y.example(...example);
        if (exits !== undefined) y.epilogue(exits);
      },
      async (args) => {
        refuseBothNames(command, words);
        const action = actions[name as CommandName];
        if (withFindings.includes(name as CommandName)) await loadReports();
        exitCode = await inProject(name as CommandName, args, (moved) => action(moved as never, caller));
      },
    );
  }
  await parser
    .epilogue(wrap(exitCodes, columns).join('\n'))
    .version(packageVersion())
    .help()
    .locale('en')
    // Wrapping would remove the indentation from the list of commands.
    .wrap(null)
    .strict()
    .parserConfiguration({ 'camel-case-expansion': false })
    .exitProcess(false)
    .showHelpOnFail(false)
    .fail((message: string | null, error: Error | undefined) => {
      // Errors of yargs itself are bad input as well.
      throw error === undefined || error.name === 'YError'
        ? notUnderstood(withoutMarks(message ?? error?.message ?? ''), words)
        : error;
    })
    .parseAsync();
  return exitCode;
}

/** yargs would silently take the value of the last one. */
function refuseBothNames({ options }: Command, words: readonly string[]): void {
  const isGiven = (name: string): boolean => words.some((word) => word.split('=')[0] === `--${name}`);
  for (const [name, { alias }] of Object.entries(options)) {
    if (typeof alias !== 'string' || !isGiven(name) || !isGiven(alias)) continue;
    throw new InputError('BAD_OPTION', `--${name} and --${alias} are two names of one option; got both.`, [
      `try: … without --${alias}`,
    ]);
  }
}

function notUnderstood(message: string, words: readonly string[]): InputError {
  const [first] = words;
  if (first !== undefined && !first.startsWith('-') && !known.includes(first)) {
    const [near] = nearest(first, known, 1);
    return new InputError('UNKNOWN_COMMAND', `there is no command "${first}".`, [
      near === undefined ? 'try: npx stormglass --help' : `try: npx stormglass ${near}`,
    ]);
  }
  const unknown = /^Unknown arguments?: (.*)/s.exec(message)?.[1]?.split(', ') ?? [];
  if (first === 'replay' && unknown.length > 0 && unknown.every((word) => words.includes(word))) {
    return new InputError(
      'BAD_OPTION',
      `replay takes one repro file, or one scenario; got ${unknown.length + 1}.`,
      [`try: npx stormglass replay ${words[1] ?? ''}`],
    );
  }
  const command = first !== undefined && known.includes(first) ? `${first} ` : '';
  // Choices stand on the line below.
  const [problem = '', more = ''] = message.split(/\s*\n\s*/);
  return new InputError('BAD_OPTION', `${problem.endsWith(':') ? `${problem} ${more}` : problem}.`, [
    `try: npx stormglass ${command}--help`,
  ]);
}

/** Runs the command in `process.argv`, and sets the exit code. */
export async function runCommandLine(): Promise<void> {
  const environment = { ...process.env };
  // Workers load the scenario files, and have the zone of the process when they start.
  process.env['TZ'] = 'UTC';
  // Tests run several commands in one process.
  sharedEntries.clear();
  endWithReader();
  endWithNpm();
  const { words: given, command: givenCommand } = markLiterals(hideBin(process.argv));
  // yargs drops an argument that is only a dash.
  const words = given.map((word) => (word === standardInput && given[0] === 'check' ? dash : word));
  try {
    checkMachine();
    process.exitCode = await main(words, { givenCommand, environment });
  } catch (error) {
    const problem = problemOf(error);
    const colour = wantsColour(
      process.stderr.isTTY === true,
      process.env,
      words.includes('--no-color') ? false : undefined,
    );
    const trace = problem.trace ?? (error instanceof Error ? error.stack : undefined);
    const lines = [
      ...formatBadInput(problem, style(colour)),
      ...(words.includes('--debug') && trace !== undefined ? [trace] : []),
    ];
    process.stderr.write(`${printed(masked(lines))}\n`);
    process.exitCode = exitCodeOf(error);
  }
  for (const warning of takeSecretWarnings()) new Outlet(false, true).say(hanging(label('warning'), warning));
}
