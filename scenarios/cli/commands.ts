/** The commands and their options, as `--help` prints them. `main.ts` says what each command does. */
import type { InferredOptionType, Options } from 'yargs';
import { standardSeeds } from './arguments.ts';
import { groupCommands } from './group/commands.ts';
import { flag, folder, needed, repeated, several, text, under, usual } from './option-kinds.ts';
import type { Command } from './option-kinds.ts';

const json = flag('print one JSON document to standard output');
const scenario = text('file that defines the scenario');
const workers = text('number of worker threads (one for each core, if the memory allows)');
const eventLimit = text('stop a run if one event takes more processor time than this (10s)');
const reporter = text('report formats, separated by commas: terminal, junit, markdown, html, github, sarif');
const verbose = flag('print each finding with its whole timeline, and the long summary');
const lastOut = folder('folder that the last run wrote to (stormglass-out)');
const experiments = text(
  'limit of runs that look for the cause of a failure of services (up to 72; 0: none)',
);
const ignore = repeated('go on past findings whose message or property contains this text; may be repeated');
const whatIf = usual(
  'show on report pages what happens without each fault; needs some hundred extra runs a page (--no-what-if: off)',
);
const variation = under('For built-in scenarios:', {
  nodes: { ...text('number of servers'), alias: 'servers' },
  duration: text('virtual time in which faults may start: 30s, 5m'),
  faults: repeated('faults in place of its own: crashes,partitions, or none; list NAME prints all'),
});

/** `--help` lists each command under the heading of its `group`, in this order. */
export const commands = {
  init: {
    words: '[example]',
    about:
      'write a scenario: for your own Raft (init raft), lock (init lock) or backend (init app), or an example',
    options: {
      example: {
        describe:
          'app: the backend in this folder; services: an example with a shop and a lock; raft: your Raft, or without options a small one with one mistake; lock: the report card of a lock with one mistake; protocol: an example of processes that exchange messages (protocol)',
        choices: ['app', 'services', 'raft', 'lock', 'protocol'],
      },
      dir: { ...text('folder to write to'), default: 'stormglass' },
      node: repeated('with raft: the line that starts one replica, or forks them all; may be repeated'),
      write: text(`with raft: the HTTP request that writes: 'PUT /kv/$key {"value":"$value"}'`),
      read: text("with raft: the HTTP request that reads: 'GET /kv/$key'"),
      client: text('with raft: a module that exports write and read, if clients do not use HTTP'),
      package: text('with app: the backend in a workspace, by its name or folder (detected)'),
      compose: repeated('with app or raft: the compose file to read; may be repeated (app detects it)'),
      service: text('with app: the service of the compose file that is your server (detected)'),
      entry: text('with app: the file that starts your server (detected)'),
      start: usual('with app: start your server in the simulation, to try the scenario (--no-start: off)'),
      addons: repeated('with app: a package whose native addon may load; may be repeated'),
      agents: flag('with app: add a section for coding agents to AGENTS.md'),
    },
  },
  run: {
    words: '[names..]',
    about: 'run your scenarios with many seeds, and report what breaks',
    options: {
      names: several('scenarios to run (all)'),
      ...under('What to try:', {
        'until-covered': flag('run seeds until each pair of production() and atomicCalls() has had its turn'),
        'time-limit': text('start no new seed after this time: 60s, 5m'),
        changed: {
          type: 'string',
          describe: 'try only what the changes since this commit or branch can affect (HEAD)',
        },
        seeds: text(`number of seeds for each scenario (${standardSeeds})`),
        scenario: text('run the scenarios of this file: .js, .mjs, .ts'),
      }),
      ...variation,
      ...under('Output:', {
        verbose,
        coverage: flag('report which lines of your services ran, also in coverage/ in the --out folder'),
        reporter,
        json,
        out: folder('folder for repro files, the result and reports (stormglass-out)'),
      }),
      ...under('After a finding:', {
        'fail-fast': flag('end each run at its first finding, and stop at the first seed with a new one'),
        ignore,
        shrink: usual(
          'look for the smallest run of each kind of violation, and for its cause (--no-shrink: off)',
        ),
        'shrink-time': text('processor time for shrinking (30s); with experiments, 4 times that'),
        experiments,
        'what-if': whatIf,
      }),
      ...under('Seeds and machines:', {
        seed: text('run only this seed'),
        first: text('first seed, or "random" (1)'),
        shard: text(
          'i/n: run part i of n, to split the seeds over machines; auto or auto/n: from GitLab or Kubernetes',
        ),
        workers,
        verify: text('1/n: check every nth seed for nondeterminism with two more runs'),
        'event-limit': eventLimit,
      }),
    },
    example: ['$0 run --until-covered', 'try all that is left'],
  },
  record: {
    about: 'note the requests that the command after -- serves, for recorded()',
    options: {
      from: text('clean this HAR file of another tool, in place of running a command'),
      origin: text("your application's address, if the recording has several (detected)"),
      secret: repeated(
        'the variable that has the secret of signed requests: NAME, or HEADER=NAME (detected)',
      ),
      out: text('file to write (journeys.har, in stormglass/ if there is such a folder)'),
    },
    example: ['$0 record -- npm test', 'record the requests of your API tests'],
    exits: 'Exit codes: 0 the file is written · 2 bad usage, or nothing was recorded.',
  },
  show: {
    words: '[number]',
    about: 'print a finding of the last run in full, or open its page',
    options: {
      number: text('its number in the list (none: print the list)'),
      open: flag('write its page, and open that in a browser'),
      emit: repeated(
        'script=FILE: write a script that shows the race on real servers; vitest=FILE: write a test; may be repeated',
      ),
      'try-fixes': flag(
        'try a unique index and row locks in the simulated database, and say which one helps',
      ),
      out: lastOut,
    },
  },
  accept: {
    words: '[numbers..]',
    about: 'accept the findings of the last run as known, so that run fails only for new ones',
    options: {
      numbers: several('their numbers in the list (all)'),
      upgrade: flag('accept nothing, and only upgrade the entries of earlier releases'),
      out: lastOut,
    },
  },
  replay: {
    words: '<what>',
    about: 'replay one run exactly: from a repro file, a report page, or a scenario and --seed',
    options: {
      what: needed('repro.json, report.html, or the name of a scenario'),
      seed: text('seed to run: of a scenario, or of a repro with the same faults and operations'),
      'other-seeds': text(
        'if a repro passes now, try its faults and operations with up to this many other seeds (200; 0: none)',
      ),
      'allow-known': flag('exit with 0 if all findings of the replay are known: see accept'),
      ignore: { ...ignore, describe: 'with the name of a scenario: go on past these findings, as in run' },
      ...variation,
      verbose: { type: 'boolean', describe: 'print the failure of a protocol in full' },
      trace: flag('print the events, and what programs printed'),
      grep: text("print only lines of the trace that contain this text: 'order 7'"),
      from: text('print the trace from the event with this number on'),
      all: flag("also print acknowledgements and wake-ups of programs' hosts"),
      until: text('stop after the event with this number, and print the last events before it'),
      focus: text('print only events of these hosts: shop-1,cache'),
      dump: text(
        "print the state of these hosts at the end, or at --until: shop-1,cache; or the keys or tables that match a pattern: 'cache:jobs:*'",
      ),
      print: repeated(
        "print the value of an expression each time a program runs that line: 'shop.ts:14 id', also in a package; may be repeated",
      ),
      break: flag('with --until: pause in the debugger right before that event'),
      out: folder('folder for the trace and the states of --dump'),
      report: text('write a report page to this file: report.html'),
      'what-if': whatIf,
      history: text("write the clients' operations to this file: .jsonl, .edn, .txt (Porcupine)"),
      export: repeated(
        'write the run for other tools: chrome=FILE (Perfetto, speedscope), shiviz=FILE; may be repeated',
      ),
      'history-format': text('format of --history: json-lines, jepsen-edn or porcupine (from the file name)'),
      scenario,
      'event-limit': eventLimit,
    },
    example: [
      '$0 replay stormglass-out/shop-2.json --trace --focus shop-1',
      'print all that one host did and logged',
    ],
  },
  shrink: {
    words: '<repro>',
    about: 'make a failing run as small as its violation allows; for services, also look for its cause',
    options: {
      repro: needed('repro.json, or report.html'),
      'shrink-time': text('limit of processor time for shrinking: 60s, 5m (90s)'),
      experiments,
      'time-limit': text('stop after this wall time instead, with the smallest run so far'),
      out: folder('folder for the smaller repro (stormglass-out); the given one is not changed'),
      emit: text(
        'vitest, or vitest=FILE: also write a test that fails until the cause is fixed; script=FILE: as in show',
      ),
      scenario,
    },
  },
  list: {
    words: '[name]',
    about: 'list your scenarios, then the built-in ones; or describe one',
    options: {
      name: { type: 'string', describe: 'scenario to describe' },
      all: flag('also list properties, faults, selectors, coverage goals and planted bugs'),
      json: flag('print one JSON document'),
      scenario: text('list the scenarios of this file'),
    },
  },
  report: {
    words: '<from..>',
    about: 'merge the results of several shards (run --shard i/n --out DIR) into one report',
    options: {
      from: { ...several('folders with results, or result files'), demandOption: true },
      reporter,
      verbose,
      out: folder('folder for reports and the merged result (stormglass-out)'),
      json,
    },
  },
  diff: {
    words: '<a> <b>',
    about: 'find the first event that differs between two repros or traces (exit code 1: they differ)',
    options: {
      a: needed('repro.json, or a trace (.jsonl)'),
      b: needed('repro.json or trace to compare it with'),
    },
  },
  check: {
    words: '<files..>',
    group: 'protocols',
    about: 'check whether recorded histories are linearizable, also those of other tools',
    options: {
      files: {
        ...several(
          'histories: Jepsen EDN or log, Porcupine text, JSON Lines, or the folder of a report of etcd; - reads standard input and checks it as it arrives',
        ),
        demandOption: true,
      },
      model: text('model to check against: a name, or a file with your own model (guessed)'),
      format: text('jepsen-edn, jepsen-log, porcupine or json-lines (detected)'),
      'max-states': text(
        'give up as undecided after this many states (4000000; for streamed input 2000000000)',
      ),
      initial: text('initial value of each register, counter or text: JSON, or a word'),
      keyed: { type: 'boolean', describe: 'values are [key value] pairs (detected)' },
      'strict-cas': {
        type: 'boolean',
        describe: "a failed cas without an error has found another value (off for Jepsen's EDN and logs)",
      },
      'ignore-times': { ...flag('has no effect: the order of the file counts'), hidden: true },
      out: folder('folder for a report, and for the operations that explain a violation'),
      json,
    },
  },
  explore: {
    words: '<scenario-name>',
    group: 'protocols',
    about: 'try every order of messages, timeouts and crashes in a small world',
    options: {
      'scenario-name': needed('scenario whose processes and properties to use'),
      servers: { ...text('number of servers (3, or the nearest that the scenario allows)'), alias: 'nodes' },
      operations: text('number of operations of clients (2)'),
      crashes: text('most crashes in a run (1)'),
      deviations: text('most other deviations from the baseline order in a run (1)'),
      events: text('events after the last deviation of a run (80)'),
      seed: text('seed for the configuration, the operations and the random numbers of processes (1)'),
      time: text('stop after this time: 60s, 5m'),
      workers,
      out: folder('folder for the repro of a violation (stormglass-out)'),
      scenario,
      json,
    },
  },
  consensus: {
    aliases: ['consensus-demo', 'raft'],
    group: 'core',
    about: 'show one simulated minute, with a failover, locks and barriers',
    options: { seed: text('seed of the run (1)'), plant: text('add this planted bug: no-fence'), json },
  },
  'consensus-bench': {
    aliases: ['raft-bench'],
    group: 'core',
    about: 'run its benchmarks',
    options: {
      only: text(
        'sections, separated by commas: elections, replication, locks, barriers, conflicts, world-speed, checkers',
      ),
      repeats: text('number of measurements for each figure (5)'),
      seeds: text('number of seeds for each kind of election (1000)'),
      json,
    },
    example: [
      '$0 consensus-bench --only elections,locks --repeats 9',
      'measure elections and locks only, nine times each',
    ],
  },
  bugs: {
    words: '[ids..]',
    group: 'core',
    about: 'measure how many seeds it takes to catch each planted bug',
    options: { ids: several('bugs to catch (all)'), json },
  },
  ...groupCommands,
} as const satisfies { readonly [name: string]: Command };

export const commonOptions = {
  color: { type: 'boolean', describe: 'use colour (on a terminal, unless NO_COLOR is set)', global: true },
  debug: { ...flag('print stack traces of errors'), global: true },
} as const;

export type CommandName = keyof typeof commands;

type Parsed<O> = { readonly [K in keyof O]: O[K] extends Options ? InferredOptionType<O[K]> : never };
/** Keys whose value may be undefined need not be there. */
type Given<T> = { readonly [K in keyof T as undefined extends T[K] ? never : K]: T[K] } & {
  readonly [K in keyof T as undefined extends T[K] ? K : never]?: T[K];
};

export type ArgumentsOf<C extends CommandName> = Given<
  Parsed<(typeof commands)[C]['options'] & typeof commonOptions>
>;
