/**
 * Runs ordinary programs as a system. Each service is a file that Node could run, with its npm packages, on
 * one or several simulated hosts. Programs connect to services by name.
 */
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import type { Ports } from '../../core/ports.ts';
import type { CommandStub, Program } from '../../sim/guest/index.ts';
import {
  exportedNames,
  findFrom,
  isOwnCode,
  Kernel,
  machineCodec,
  takeAsSpelled,
  ZONE_ADVICE,
  zoneNamed,
} from '../../sim/guest/index.ts';
import { slashed } from '../../sim/platform/real-paths.ts';
import { attachServer } from '../../sim/servers/index.ts';
import { checkNames } from '../author/check-names.ts';
import { clientName } from '../author/host-names.ts';
import type { Done, System } from '../author/scenario.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import { programRuntime } from '../runtimes/programs.ts';
import { problemOfBalancer } from './balancer.ts';
import { callerFolder } from './caller-folder.ts';
import { clientOf } from './client.ts';
import { problemOfMaster } from './masters.ts';
import { addonsOf, standInsOf } from './module-options.ts';
import { nodeOption } from './node-option.ts';

/** A program and its settings. */
export interface Service {
  /** File to run, relative to the file that calls `services()`. */
  readonly run: string;
  /** Number of hosts that run it (default 1): `shop-1`, `shop-2` … The name `shop` stands for all of them. */
  readonly replicas?: number;
  readonly env?: Environment | ((replica: number) => Environment);
  readonly args?: readonly string[];
  /**
   * Restart a program this long after it ends. Default: it stays down, and that is a violation unless it
   * exited normally.
   */
  readonly restartMs?: number;
  /** Files of later versions of the program, oldest first, which `deployments()` brings. Default: none. */
  readonly versions?: readonly string[];
  /**
   * Stubs of the commands that it starts, by name: a function that answers, the file of a Node program that
   * runs in its place, or null for a command that is not installed. Other commands than `node` are refused.
   */
  readonly commands?: { readonly [name: string]: CommandStub | string | null };
  /**
   * Modules that it gets in place of others: `{ bcrypt: 'bcryptjs', argon2: './argon2.cjs' }`. Each side is a
   * package, or a file relative to the file that calls `services()`. A stand-in itself gets the original.
   */
  readonly modules?: { readonly [name: string]: string };
  /**
   * Packages whose native addons it may load: `['sharp']`. An addon can reach real files and real random
   * numbers, so a seed may no longer have one hash. Default: none.
   */
  readonly addons?: readonly string[];
}

/** Environment variables of a program. */
export interface Environment {
  readonly [name: string]: string;
}

/** Options of `services()`. */
export interface ServicesOptions {
  /** The module whose exported functions the clients call. */
  readonly client?: string;
  /**
   * Folder for relative paths, or a file in it (`import.meta.url`). Default: the folder of the file that
   * calls `services()`.
   */
  readonly from?: string;
  /**
   * The version of Node that the programs see: `22`, or `'22.14.0'`. From 20 up to that of the running Node.
   * Default: 20.19.
   */
  readonly node?: number | string;
}

/** Most hosts of a system: the limit of servers in a scenario. */
const HOSTS_MAX = 64;
const EXAMPLE = "Write services({ shop: './shop.ts' }).";

/**
 * A system of ordinary programs: `services({ shop: { run: './shop.ts', replicas: 3 } }, {
 * client: './customer.ts' })`.
 * @param given by name: the file of a program, or the program with its settings
 * @throws ScenarioError for missing files and invalid names or numbers
 */
export function services(
  given: { readonly [name: string]: string | Service },
  options: ServicesOptions = {},
): System {
  checkNames('options of services()', options, { client: true, from: true, node: true });
  const { client } = options;
  const from = options.from === undefined ? callerFolder(services) : folderAt(options.from);
  const node = nodeOption(options.node);
  const names = new Map<string, readonly number[]>();
  const programs: Program[] = [];
  for (const [name, one] of Object.entries(given)) {
    const service = checkService(name, one);
    const { replicas = 1, env = {}, args = [], restartMs = null } = service;
    const entry = fileAt(from, service.run, `service "${name}"`);
    const versions = [
      entry,
      ...(service.versions ?? []).map((one) => fileAt(from, one, `a version of "${name}"`)),
    ];
    const commands = commandsOf(name, service, from);
    const modules = standInsOf(name, service.modules, from);
    const addons = addonsOf(name, service.addons);
    const prepare = isOwnCode(entry) ? attachServer : undefined;
    const hosts: number[] = [];
    for (let replica = 1; replica <= replicas; replica += 1) {
      const own = replicas === 1 ? name : `${name}-${replica}`;
      if (names.has(own)) refuse(`two hosts are called "${own}"`, 'Give one of the services another name.');
      const host = programs.length;
      hosts.push(host);
      names.set(own, [host]);
      const environment = typeof env === 'function' ? env(replica) : env;
      checkZone(own, environment);
      programs.push({
        entry,
        versions,
        name: own,
        names,
        env: environment,
        argv: args,
        restartMs,
        commands,
        modules,
        addons,
        node,
        prepare,
      });
    }
    names.set(name, hosts);
  }
  for (const name of Object.keys(given)) {
    const problem = problemOfMaster(name, programs, names) ?? problemOfBalancer(name, programs);
    if (problem !== null) refuse(problem.what, problem.next);
  }
  if (programs.length === 0) refuse('it has no service', EXAMPLE);
  if (programs.length > HOSTS_MAX) {
    refuse(`it has ${programs.length} hosts; the limit is ${HOSTS_MAX}`, 'Run fewer replicas.');
  }
  const system: System = {
    name: 'services',
    runtime: programRuntime,
    runsPrograms: true,
    servers: programs.length,
    hostNames: programs.map((program) => program.name),
    services: Object.entries(given).map(([name, one]) => {
      const hosts = names.get(name)!;
      const versions = typeof one === 'string' ? [one] : [one.run, ...(one.versions ?? [])];
      const { addons = [] } = programs[hosts[0]!]!;
      return {
        name,
        hosts,
        kind: kindOf(programs[hosts[0]!]!),
        versions,
        ...(addons.length > 0 && { addons }),
      };
    }),
    codec: machineCodec,
    process: (ports, configuration) =>
      new Kernel(ports, knowing(ports, configured(programs[ports.node]!, configuration))),
  };
  if (client === undefined) return system;
  const entry = fileAt(from, client, 'the client');
  return {
    ...system,
    functions: () => {
      const exported = exportedNames(entry);
      return exported === null ? null : { of: basename(entry), names: exported };
    },
    client: (ports: Ports, _configuration: unknown, done: Done) => {
      const name = clientName(ports.node - programs.length + 1);
      const program: Program = {
        entry,
        name,
        names,
        env: {},
        argv: [],
        restartMs: null,
        staysAlive: true,
        node,
      };
      return clientOf(ports, done, knowing(ports, program));
    },
  };
}

/**
 * The program does not know the hosts that a shrunk run leaves out. A name for which none is left does not
 * exist.
 */
function knowing({ servers }: Ports, program: Program): Program {
  const names = new Map<string, readonly number[]>();
  for (const [name, hosts] of program.names) {
    const left = hosts.filter((host) => servers.includes(host));
    if (left.length > 0) names.set(name, left);
  }
  return { ...program, names };
}

/**
 * The plan may restart the user's programs that have no `restartMs`. A script that has done its work, such as
 * a migration, stays down.
 */
function configured(program: Program, configuration: unknown): Program {
  const { restartMs } = (configuration ?? {}) as { readonly restartMs?: number };
  if (restartMs === undefined || program.restartMs !== null || kindOf(program) !== 'program') return program;
  return { ...program, restartMs, restartsOnlyOnFailure: true };
}

/** The program of a built-in server is in a folder with its name. */
function kindOf({ entry, prepare }: Program): string {
  return prepare === undefined ? 'program' : basename(dirname(entry));
}

function refuse(what: string, next: string): never {
  throw new ScenarioError(`services(): ${what}.`, next);
}

function checkService(name: string, given: string | Service): Service {
  if (!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(name) || name === 'localhost') {
    refuse(`"${name}" is not a valid host name`, 'Use lower-case letters, digits and "-": order-db.');
  }
  const service = typeof given === 'string' ? { run: given } : given;
  const names = {
    run: true,
    replicas: true,
    env: true,
    args: true,
    restartMs: true,
    versions: true,
    commands: true,
    modules: true,
    addons: true,
  } as const;
  checkNames(`service "${name}"`, service, names);
  if (typeof service.run !== 'string') refuse(`service "${name}" has no file to run`, EXAMPLE);
  const { versions = [] } = service;
  if (!Array.isArray(versions) || versions.some((one) => typeof one !== 'string'))
    refuse(
      `versions of "${name}" must be a list of files; got ${inspect(versions)}`,
      "Write versions: ['./v2.ts'].",
    );
  for (const [field, least, most] of [
    ['replicas', 1, HOSTS_MAX],
    ['restartMs', 1, 86_400_000],
  ] as const) {
    const value = service[field] ?? least;
    if (Number.isInteger(value) && value >= least && value <= most) continue;
    refuse(
      `${field} of "${name}" must be a whole number from ${least} to ${most}; got ${JSON.stringify(value)}`,
      `Write ${field}: ${field === 'replicas' ? 3 : 1_000}.`,
    );
  }
  return service;
}

function checkZone(host: string, { TZ: zone = 'UTC' }: Environment): void {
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

function folderAt(from: string): string {
  return from.startsWith('file:') ? dirname(fileURLToPath(from)) : resolve(from);
}

/** @throws ScenarioError if the file does not exist */
function fileAt(folder: string, path: string, purpose: string): string {
  const specifier = slashed(isAbsolute(path) || /^\.{1,2}[\\/]/.test(path) ? path : `./${path}`);
  if (isAbsolute(path)) takeAsSpelled(dirname(path));
  return (
    findFrom(join(folder, 'scenario'), specifier, 'import') ??
    refuse(
      `there is no file ${path} for ${purpose} in ${folder}`,
      'Write its path relative to the file that calls services(), or set the folder: { from: import.meta.dirname }.',
    )
  );
}
