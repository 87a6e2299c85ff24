/** The settings of one service or job, and their checks. */
import { dirname, isAbsolute, join } from 'node:path';
import { inspect } from 'node:util';
import { shown } from '../../../core/text/bad-option.ts';
import type { Property } from '../../../properties/property.ts';
import type { CommandStub, Program } from '../../../sim/programs/index.ts';
import { findFrom, takeAsSpelled, ZONE_ADVICE, zoneNamed } from '../../../sim/programs/index.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { checkFields } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { maskedBeforeRun } from '../../engine/secrets/mask.ts';
import { addonsOf, standInsOf } from './module-options.ts';
import { optional, required, pick } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

/** A symbol, because the field is no option that users may write. @internal */
export const BUILT_IN_PARTS: unique symbol = Symbol.for('stormglass.builtInParts');

export const serviceFields = {
  /**
   * File to run, relative to the file that calls `services()`. For a Go program, this is the folder of its
   * package `main`, or a file of it.
   */
  run: required<string>(),
  /**
   * For a Go program: further arguments of `go build`, which runs in its folder. These are flags, and more
   * files if `run` is a file: `['-tags=test', 'raft.go']`.
   */
  goBuild: optional<readonly string[]>(),
  /**
   * For a Go program: its working folder, relative to the same file as `run`. Default: the project's folder.
   */
  goFolder: optional<string>(),
  /** Number of hosts that run it (default 1): `shop-1`, `shop-2` … The name `shop` stands for all of them. */
  replicas: optional<number>(),
  /** Further names by which programs find its hosts: `['db_1']`. Several services may share one. */
  aliases: optional<readonly string[]>(),
  /**
   * Fixed IP addresses of its host: `['172.28.0.11']`. They exist only in the simulation. The host sends from
   * the first IPv4 address, and its names stand for that one. Default: the simulation assigns an address.
   */
  addresses: optional<readonly string[]>(),
  /** Its environment variables, or a function that gets the number of the replica and returns them. */
  env: optional<Environment | ((replica: number) => Environment)>(),
  /** Its command-line arguments. */
  args: optional<readonly string[]>(),
  /** A function that gets the number of the replica, from 1, and returns arguments that follow `args`. */
  replicaArgs: optional<(replica: number) => readonly string[]>(),
  /**
   * Restarts the program this long after an uncaught error or `process.exit()` has ended it. Without it, a
   * program that ends with an error is a violation.
   */
  restartMs: optional<number>(),
  /**
   * It joins a cluster that must be running, so it first starts after this time. If it exits in its first ten
   * seconds, after it has tried to reach another host, it is started again. Default: it starts at once.
   */
  joinsAfterMs: optional<number>(),
  /** Files of later versions of the program, oldest first, which `deployments()` brings. Default: none. */
  versions: optional<readonly string[]>(),
  /** The signal with which a deployment stops it (default `'SIGTERM'`). */
  stopSignal: optional<string>(),
  /** The time from that signal to SIGKILL (default 30,000). */
  graceMs: optional<number>(),
  /**
   * It is process 1 of a container, as after `CMD ["node", …]` without an init process. So it ignores a
   * signal for which it has no listener. Default: false.
   */
  pid1: optional<boolean>(),
  /**
   * Stubs of the commands that it starts, by name: a function that answers, the file of a Node program that
   * runs in its place, or null for a command that is not installed. Other commands than `node` are refused.
   */
  commands: optional<{ readonly [name: string]: CommandStub | string | null }>(),
  /**
   * Modules that it gets in place of others: `{ bcrypt: 'bcryptjs', argon2: './argon2.cjs' }`. Each side is a
   * package or a file. The replacement itself can still import the original.
   */
  modules: optional<{ readonly [name: string]: string }>(),
  /**
   * Packages whose native addons it may load: `['sharp']`. An addon can reach real files and real random
   * numbers, so a seed may no longer have one hash. Default: none.
   */
  addons: optional<readonly string[]>(),
  /**
   * Clients wait for it before their first call. `true`: until it listens. `'/health'`: until that route
   * answers without an error. Default: they do not wait.
   */
  ready: optional<boolean | string>(),
  /**
   * Clients can call the functions that its file exports, on its host: `calls({ 'queue.add': {} })`.
   * Arguments and results are JSON.
   */
  exports: optional<boolean>(),
};

/** A program and its settings. */
export interface Service extends OptionsOf<typeof serviceFields> {
  /** What a built-in server has besides its program. @param hosts their names, by their numbers @internal */
  readonly [BUILT_IN_PARTS]?: (service: string, hosts: ReadonlyMap<number, string>) => BuiltInParts;
}

/** @internal */
export interface BuiltInParts {
  /** As in `Program`. */
  readonly settings: unknown;
  /** Each scenario with this service checks them. */
  readonly properties: readonly Property[];
  /** The user's state machine, if the server runs one. */
  readonly machine?: unknown;
}

const jobFields = {
  env: optional<Environment>(),
  /**
   * It is a server that migrates at its start. It is stopped once it listens and has got no data for 5 s, or
   * has listened for 60 s. Default: it must end by itself.
   */
  ready: optional<boolean>(),
  /** As for a service, but without functions: the set-up runs in another process. */
  commands: optional<{ readonly [name: string]: string | null }>(),
};

/** A program that runs to its end before the seeds, such as a migration. */
export interface SetupJob
  extends Pick<Service, 'run' | 'args' | 'modules' | 'addons'>, OptionsOf<typeof jobFields> {}

/** Environment variables of a program. */
export interface Environment {
  readonly [name: string]: string;
}

type ProgramFiles = Pick<Program, 'entry' | 'versions' | 'argv' | 'commands' | 'modules' | 'addons'>;

/** Most hosts of a system: the limit of servers in a scenario. */
export const HOSTS_MAX = 64;
export const GRACE_MAX_MS = 3_600_000;
export const stopSignals = ['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP', 'SIGUSR1', 'SIGUSR2', 'SIGWINCH'];
export const EXAMPLE = "Write services({ shop: './shop.ts' }).";

export function refuse(what: string, next: string): never {
  throw new ScenarioError(maskedBeforeRun(`services(): ${what}.`), next);
}

export function checkService(name: string, given: string | Service): Service {
  if (!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(name) || name === 'localhost') {
    refuse(`"${name}" is not a valid host name`, 'Use lower-case letters, digits and "-": order-db.');
  }
  const service = typeof given === 'string' ? { run: given } : given;
  checkFields(`service "${name}"`, service, serviceFields);
  if (typeof service.run !== 'string') refuse(`service "${name}" has no file to run`, EXAMPLE);
  const { versions = [], ready = false, stopSignal = 'SIGTERM' } = service;
  if (typeof ready !== 'boolean' && !(typeof ready === 'string' && ready.startsWith('/')))
    refuse(`ready of "${name}" must be true or a path; got ${inspect(ready)}`, "Write ready: '/health'.");
  for (const field of ['exports', 'pid1'] as const) {
    const { [field]: value = false } = service;
    if (typeof value !== 'boolean')
      refuse(`${field} of "${name}" must be true or false; got ${inspect(value)}`, `Write ${field}: true.`);
  }
  const { aliases = [], replicaArgs = () => [] } = service;
  if (!Array.isArray(aliases) || !aliases.every((one) => typeof one === 'string' && /^[\w.-]+$/.test(one)))
    refuse(
      `aliases of "${name}" must be a list of host names; got ${inspect(aliases)}`,
      "Write aliases: ['db_1'].",
    );
  if (typeof replicaArgs !== 'function' || !Array.isArray(replicaArgs(1)))
    refuse(
      `replicaArgs of "${name}" must be a function that returns a list; got ${String(replicaArgs)}`,
      "Write replicaArgs: (n) => ['--id', String(n)].",
    );
  if (!stopSignals.includes(stopSignal))
    refuse(
      `stopSignal of "${name}" must be one of ${stopSignals.join(', ')}; got ${inspect(stopSignal)}`,
      "Write stopSignal: 'SIGINT'.",
    );
  if (!Array.isArray(versions) || versions.some((one) => typeof one !== 'string'))
    refuse(
      `versions of "${name}" must be a list of files; got ${inspect(versions)}`,
      "Write versions: ['./v2.ts'].",
    );
  for (const [field, least, most] of [
    ['replicas', 1, HOSTS_MAX],
    ['restartMs', 1, 86_400_000],
    ['joinsAfterMs', 1, 86_400_000],
    ['graceMs', 1, GRACE_MAX_MS],
  ] as const) {
    // For a time, null means the default.
    const value =
      field === 'replicas' && service.replicas !== undefined ? service.replicas : (service[field] ?? least);
    if (Number.isInteger(value) && value >= least && value <= most) continue;
    refuse(
      `${field} of "${name}" must be a whole number from ${least} to ${most}; got ${shown(value)}`,
      `Write ${field}: ${field === 'replicas' ? 3 : 1_000}.`,
    );
  }
  return service;
}

/** @throws ScenarioError if it is no job */
export function checkJob(name: string, given: string | SetupJob): SetupJob {
  const job = typeof given === 'string' ? { run: given } : given;
  const example = "Write setup: [{ run: './migrate.ts', env }].";
  if (typeof job?.run !== 'string') refuse(`the job "${name}" has no file to run`, example);
  checkFields(`job "${name}"`, job, {
    ...pick(serviceFields, ['run', 'args', 'modules', 'addons']),
    ...jobFields,
  });
  if (typeof (job.ready ?? false) !== 'boolean')
    refuse(
      `ready of the job "${name}" must be true or false; got ${inspect(job.ready)}`,
      'Write ready: true.',
    );
  if (Object.values(job.commands ?? {}).some((stub) => typeof stub === 'function'))
    refuse(`a command of the job "${name}" is a function`, 'Give the file of a Node program in its place.');
  return job;
}

/** Finds the files that all replicas of a service run. @param from the folder for relative paths */
export function filesOf(name: string, service: Service, from: string): ProgramFiles {
  const entry = fileAt(from, service.run, `service "${name}"`);
  const later = (service.versions ?? []).map((one) => fileAt(from, one, `a version of "${name}"`));
  return {
    entry,
    versions: [entry, ...later],
    argv: service.args ?? [],
    commands: commandsOf(name, service, from),
    modules: standInsOf(name, service.modules, from),
    addons: addonsOf(name, service.addons),
  };
}

export function checkZone(host: string, { TZ: zone = 'UTC' }: Environment): void {
  if (zoneNamed(String(zone)) === null)
    refuse(`TZ of "${host}" names no time zone; got ${inspect(zone)}`, ZONE_ADVICE);
}

/** @returns the stubs, with the full paths of their files */
function commandsOf(service: string, { commands = {} }: Service, from: string): Program['commands'] {
  const example = "Write commands: { git: () => 'its output', convert: './convert.ts', ffmpeg: null }.";
  if (typeof commands !== 'object' || commands === null || Array.isArray(commands))
    refuse(`commands of "${service}" must be an object; got ${inspect(commands)}`, example);
  const checked = Object.entries(commands).map(([name, stub]) => {
    const what = `the command "${name}" of "${service}"`;
    if (!/^[^\s/]+$/.test(name))
      refuse(
        `${what} is not a plain name`,
        'Leave out its folder and arguments. The stub gets the arguments.',
      );
    if (typeof stub === 'string') return [name, fileAt(from, stub, what)] as const;
    if (typeof stub !== 'function' && stub !== null)
      refuse(`${what} must be a function, a file or null; got ${inspect(stub)}`, example);
    return [name, stub] as const;
  });
  return Object.fromEntries(checked);
}

/** Null if the file does not exist. */
export function findFile(folder: string, path: string): string | null {
  const specifier = slashed(isAbsolute(path) || /^\.{1,2}[\\/]/.test(path) ? path : `./${path}`);
  if (isAbsolute(path)) takeAsSpelled(dirname(path));
  return findFrom(join(folder, 'scenario'), specifier, 'import');
}

/** @throws ScenarioError if the file does not exist */
export function fileAt(folder: string, path: string, purpose: string): string {
  return (
    findFile(folder, path) ??
    refuse(
      `there is no file ${path} for ${purpose} in ${folder}`,
      'Write its path relative to the file that calls services(), or set the folder: { from: import.meta.dirname }.',
    )
  );
}
