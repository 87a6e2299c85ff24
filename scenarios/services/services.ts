/**
 * Runs ordinary programs as a system. Each service is a file that Node could run, with its npm packages, on
 * one or several simulated hosts. Programs connect to services by name.
 */
import { basename, dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import type { Ports } from '../../core/ports.ts';
import type { Program, SeenNode } from '../../sim/guest/index.ts';
import { exportedNames, isOwnCode, Kernel, machineCodec } from '../../sim/guest/index.ts';
import { attachServer } from '../../sim/servers/index.ts';
import { checkNames } from '../author/check-names.ts';
import { clientName } from '../author/host-names.ts';
import type { System } from '../author/scenario.ts';
import { programRuntime } from '../runtimes/programs.ts';
import { problemOfBalancer } from './balancer.ts';
import { callerFolder } from './caller-folder.ts';
import { clientOf } from './client.ts';
import { EXPORTS_PORT, serveExports } from './exports.ts';
import { problemOfMaster } from './masters.ts';
import { nodeOption } from './node-option.ts';
import type { Awaited } from './readiness.ts';
import type { Service, SetupJob } from './service.ts';
import { checkJob, checkService, checkZone, EXAMPLE, fileAt, filesOf, HOSTS_MAX, refuse } from './service.ts';
import { SetUp } from './set-up.ts';

export type { Environment, Service, SetupJob } from './service.ts';

/** Options of `services()`. */
export interface ServicesOptions {
  /** The module whose exported functions the clients call. */
  readonly client?: string;
  /**
   * An export of that module, which each client calls before its first call, with `{ client }`: its number,
   * from 0. It may return `{ headers }` for the calls of `openApi()`.
   */
  readonly login?: string;
  /**
   * Jobs that run one after another before the seeds, with only the built-in servers up: migrations and seed
   * data. Each run begins with the data that they have left in PostgreSQL and Redis. That data is cached.
   */
  readonly setup?: readonly (string | SetupJob)[];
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
  checkNames('options of services()', options, {
    client: true,
    login: true,
    setup: true,
    from: true,
    node: true,
  });
  const from = options.from === undefined ? callerFolder(services) : folderAt(options.from);
  const node = nodeOption(options.node);
  const all = Object.entries(given).map(([name, one]) => ({ ...checkService(name, one), name }));
  const { programs, names } = hostsOf(all, from, node);
  const setUp = setUpOf(options.setup, programs, names, from);
  const clientFile = options.client === undefined ? null : fileAt(from, options.client, 'the client');
  const exporting = all
    .filter(({ exports }) => exports === true)
    .flatMap(({ name }) => [name, ...replicasOf(name)]);
  const functions = functionsOf(clientFile, exporting, (name) => programs[names.get(name)![0]!]!.entry);
  const { login = null } = options;
  checkLogin(login, clientFile);
  const awaited = all.flatMap(({ name, ready = false, exports = false }): Awaited[] => {
    const replicas = names.get(name)!.map((host) => ({ name: programs[host]!.name, host }));
    const path = typeof ready === 'string' ? ready : null;
    return [
      ...(exports ? [{ replicas, path: null, port: EXPORTS_PORT }] : []),
      ...(ready ? [{ replicas, path, port: null }] : []),
    ];
  });
  function replicasOf(name: string): readonly string[] {
    return names.get(name)!.map((host) => programs[host]!.name);
  }
  const client: System['client'] = (ports, _configuration, done) => {
    const number = ports.node - programs.length;
    const name = clientName(number + 1);
    // Without a module, the client is an empty program in the project of the scenario.
    const code =
      clientFile === null ? { entry: resolve(from, 'client'), entryModule: EMPTY } : { entry: clientFile };
    const program: Program = {
      ...code,
      name,
      names,
      env: {},
      argv: [],
      restartMs: null,
      staysAlive: true,
      node,
    };
    return clientOf(ports, done, knowing(ports, program), { number, awaited, login, exporting });
  };
  return {
    name: 'services',
    runtime:
      setUp === null
        ? programRuntime
        : { ...programRuntime, aroundRun: (work) => (setUp.ensure(), programRuntime.aroundRun(work)) },
    runsPrograms: true,
    addons: [...new Set([...all, ...(options.setup ?? [])].flatMap(addonsOf))],
    servers: programs.length,
    hostNames: programs.map((program) => program.name),
    services: all.map(({ name, run, versions = [] }) => {
      const hosts = names.get(name)!;
      return {
        name,
        hosts,
        kind: kindOf(programs[hosts[0]!]!),
        versions: [run, ...versions],
      };
    }),
    codec: machineCodec,
    process(ports, configuration) {
      const program = configured(programs[ports.node]!, configuration);
      return new Kernel(ports, knowing(ports, { ...program, setUp: setUp?.dataOf(program.name) }));
    },
    ...(clientFile === null && exporting.length === 0 ? { emptyClient: client } : { client, functions }),
  };
}

const EMPTY = { file: '/app/client.cjs', text: '' };

function addonsOf(program: string | SetupJob | Service): readonly string[] {
  return typeof program === 'string' ? [] : (program.addons ?? []);
}

/** The program of each host, and the hosts of each name. */
function hostsOf(
  all: readonly (Service & { readonly name: string })[],
  from: string,
  node: SeenNode | undefined,
): Pick<Program, 'names'> & { readonly programs: readonly Program[] } {
  const names = new Map<string, readonly number[]>();
  const programs: Program[] = [];
  for (const service of all) {
    const { name, replicas = 1, env = {}, restartMs = null, exports = false } = service;
    const files = filesOf(name, service, from);
    const prepare = isOwnCode(files.entry) ? attachServer : exports ? serveExports : undefined;
    const hosts: number[] = [];
    for (let replica = 1; replica <= replicas; replica += 1) {
      const own = replicas === 1 ? name : `${name}-${replica}`;
      if (names.has(own)) refuse(`two hosts are called "${own}"`, 'Give one of the services another name.');
      const host = programs.length;
      hosts.push(host);
      names.set(own, [host]);
      const environment = typeof env === 'function' ? env(replica) : env;
      checkZone(own, environment);
      programs.push({ ...files, name: own, names, env: environment, restartMs, node, prepare });
    }
    names.set(name, hosts);
  }
  for (const { name } of all) {
    const problem = problemOfMaster(name, programs, names) ?? problemOfBalancer(name, programs);
    if (problem !== null) refuse(problem.what, problem.next);
  }
  if (programs.length === 0) refuse('it has no service', EXAMPLE);
  if (programs.length > HOSTS_MAX) {
    refuse(`it has ${programs.length} hosts; the limit is ${HOSTS_MAX}`, 'Run fewer replicas.');
  }
  return { programs, names };
}

function setUpOf(
  given: ServicesOptions['setup'] = [],
  programs: readonly Program[],
  names: Program['names'],
  from: string,
): SetUp | null {
  if (!Array.isArray(given))
    refuse(`setup must be a list of jobs; got ${inspect(given)}`, "Write setup: ['./migrate.ts'].");
  if (given.length === 0) return null;
  const { node } = programs[0]!;
  const jobs = given.map((one, i) => {
    const name = `setup-${i + 1}`;
    const { env = {}, ...job } = checkJob(name, one);
    checkZone(name, env);
    const command = [job.run, ...(job.args ?? [])].join(' ');
    return { ...filesOf(name, job, from), command, name, env, restartMs: null, node };
  });
  const servers = programs.flatMap((program, host) => {
    const { entry, name, env, argv, restartMs } = program;
    const kind = kindOf(program);
    const service = [...names].findLast(([, hosts]) => hosts.includes(host))![0];
    return kind === 'program' || kind === 'balancer'
      ? []
      : [{ entry, name, env, argv, restartMs, node, kind, service }];
  });
  return new SetUp({ servers, jobs });
}

/** @param exporting the names of the hosts whose exports clients can call */
function functionsOf(
  client: string | null,
  exporting: readonly string[],
  entryOf: (host: string) => string,
): NonNullable<System['functions']> {
  return () => {
    const own = client === null ? [] : exportedNames(client);
    const remote = [...new Set(exporting)].map((host) =>
      exportedNames(entryOf(host))?.map((name) => `${host}.${name}`),
    );
    if (own === null || remote.includes(undefined)) return null;
    const of = basename(client ?? entryOf(exporting[0]!));
    return { of, names: [...own, ...remote.flatMap((names) => names!)] };
  };
}

function checkLogin(login: string | null, client: string | null): void {
  if (login === null) return;
  const example =
    "Write { client: './client.ts', login: 'login' }, and export that function from the client.";
  if (typeof login !== 'string')
    refuse(`login must be the name of a function; got ${inspect(login)}`, example);
  if (client === null) refuse('login needs a client', example);
  if (exportedNames(client)?.includes(login) === false)
    refuse(`${basename(client)} exports no function "${login}"`, example);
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
function kindOf({ entry }: Program): string {
  return isOwnCode(entry) ? basename(dirname(entry)) : 'program';
}

function folderAt(from: string): string {
  return from.startsWith('file:') ? dirname(fileURLToPath(from)) : resolve(from);
}
