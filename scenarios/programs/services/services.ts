/**
 * Runs ordinary programs as a system. Each service is a file that Node could run, with its npm packages, on
 * one or several simulated hosts. Programs connect to services by name.
 */
import { dirname, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import type { Program } from '../../../sim/programs/index.ts';
import { Kernel, machineCodec, projectOf } from '../../../sim/programs/index.ts';
import { ownWork } from '../../../sim/heartbeat.ts';
import { definitionOf, hasFixedAddress, kindOf, protocols } from '../../../sim/programs/servers/index.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import { buildOf, type GoBuild } from '../go/build.ts';
import { withSettings } from '../schedule/run-inputs.ts';
import { programKind } from '../runtime/runtime.ts';
import { inPhase } from '../../engine/run/phases.ts';
import { noteGivenSecrets } from './given-secrets.ts';
import { notePublic } from '../../engine/secrets/parts.ts';
import { callerFolder } from '../../engine/input/caller-folder.ts';
import { clientsOf, type Client } from './clients/client-hosts.ts';
import { hostsOf, knowing } from './hosts.ts';
import { nodeOption } from './node-option.ts';
import type { Service, SetupJob } from './service.ts';
import { checkService, refuse } from './service.ts';
import { setUpOf } from './set-up-order.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';

export type { Client } from './clients/client-hosts.ts';
export type { Environment, Service, SetupJob } from './service.ts';
import { notedSelectorNames, NotedSelectors } from './noted-selectors.ts';
import type { System } from '../types.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

export const servicesOptions = {
  /** The module whose exported functions the clients call. */
  client: optional<string>(),
  /**
   * The name of a function of that module, which each client calls before its first call. It gets `{ client,
   * attempt }`, and may return `{ headers }` for the requests of `openApi()`.
   */
  login: optional<string>(),
  /**
   * Jobs that run one after another before the seeds, with only the built-in servers up: migrations and seed
   * data. Each run begins with the data that they have left in the databases. That data is cached.
   */
  setup: optional<readonly (string | SetupJob)[]>(),
  /**
   * Folder for relative paths, or a file in it (`import.meta.url`). Default: the folder of the file that
   * calls `services()`.
   */
  from: optional<string>(),
  /**
   * The version of Node that the programs see: `22`, or `'22.14.0'`. From 20 up to that of the running Node.
   * Default: 26.10.
   */
  node: optional<number | string>(),
  /**
   * Hides `.env` and similar files from all programs, so that no real secret reaches a run. Examples such as
   * `.env.example` stay visible. Default: false.
   */
  hideEnvFiles: optional<boolean>(checkFlag),
  /**
   * For programs that were written to run on one machine. `localhost:PORT` reaches the one host that listens
   * on PORT, over a link that faults can hit. Default: false, so `localhost` is the program's own host.
   */
  sharedLocalhost: optional<boolean>(checkFlag),
};

/** Options of `services()`. */
export interface ServicesOptions extends OptionsOf<typeof servicesOptions> {}

/** The same options, if the clients have settings: `client: { run: './client.ts', browser: true }`. */
export interface ServicesOptionsWithClient extends Omit<ServicesOptions, 'client'> {
  /** The module whose exported functions the clients call, and its settings. */
  readonly client?: string | Client;
}

/**
 * A system of ordinary Node programs and built-in servers, by their host names.
 * @param given by name: the file of a program, or the program with its settings
 * @throws ScenarioError for missing files and invalid names or numbers
 */
export function services(
  given: { readonly [name: string]: string | Service },
  options: ServicesOptionsWithClient = {},
): System {
  checkOptions('services()', options, servicesOptions);
  const from = options.from === undefined ? callerFolder(services) : folderAt(options.from);
  const { hideEnvFiles = false, sharedLocalhost = false } = options;
  const node = nodeOption(options.node);
  const all = Object.entries(given).map(([name, one]) => ({ ...checkService(name, one), name }));
  const hosts = hostsOf(all, from, { node, hideEnvFiles, ...(sharedLocalhost && { sharedLocalhost }) });
  const { programs, names } = hosts;
  const kinds = programs.map(kindOf);
  for (const word of [...names.keys(), ...kinds]) notePublic(word);
  noteGivenSecrets(programs);
  const setUp = setUpOf(options.setup, hosts, from);
  const replicated = programs.filter(({ name }) => all.every((service) => service.name !== name));
  // Replicas that start at once may migrate what that job has migrated alone.
  const serverJob = setUp?.serverJobOf(replicated);
  const earlier =
    serverJob === undefined ? null : setUpOf(options.setup?.slice(0, serverJob.index), hosts, from);
  const goBuilds = (): GoBuild[] => [...hosts.goTargets.values()].map((target) => buildOf(target));
  const prepare = (): void => {
    prepareServers(kinds);
    goBuilds();
    setUp?.ensure();
    earlier?.ensure();
  };
  const clients = clientsOf(options, all, hosts, from);
  const { addons: clientAddons = [] } = typeof options.client === 'object' ? options.client : {};
  const system: System = {
    name: 'services',
    kind: programKind({
      prepare,
      refusalsBefore: () => setUp?.refusals ?? [],
      warningsBefore: () => setUp?.warnings ?? [],
    }),
    addons: [
      ...new Set([...all.flatMap(({ addons = [] }) => addons), ...clientAddons, ...(setUp?.addons ?? [])]),
    ],
    machines: hosts.machines,
    servers: programs.length,
    hostNames: programs.map((program) => program.name),
    services: all.map(({ name, run, addresses = [], versions = [], graceMs, restartMs }) => {
      const own = names.get(name)!;
      const kind = kinds[own[0]!]!;
      const fixed = (addresses.length > 0 || hasFixedAddress(kind, kinds)) && { hasFixedAddress: true };
      const entry = kind === 'program' && { entry: inItsProject(programs[own[0]!]!.entry) };
      const grace = graceMs !== undefined && { graceMs };
      const inSetUp = serverJob?.entry === programs[own[0]!]!.entry && { isInSetUp: true };
      return {
        name,
        hosts: own,
        kind,
        versions: [run, ...versions],
        ...fixed,
        ...entry,
        ...grace,
        ...inSetUp,
        ...(programs[own[0]!]!.joinsAfterMs !== undefined && { joins: true }),
        ...(kind === 'program' && restartMs !== undefined && { isRestarted: true }),
        ...(hosts.goTargets.has(name) && { isGo: true }),
      };
    }),
    folders: [...new Set(programs.map(({ entry }) => projectOf(entry).real))],
    ...(hosts.goTargets.size > 0 && {
      goFolders: () => [...new Set(goBuilds().flatMap(({ folders }) => folders))],
    }),
    ...(hosts.properties.length > 0 && { properties: hosts.properties }),
    filesOfSetUp: () => setUp?.files ?? [],
    selectors: () => new NotedSelectors(),
    selectorNames: notedSelectorNames,
    codec: machineCodec(protocols),
    process(ports, configuration) {
      const program = configured(programs[ports.node]!, configuration);
      const { isBeforeSetUp = false } = (configuration ?? {}) as { readonly isBeforeSetUp?: boolean };
      const data = (isBeforeSetUp ? earlier : setUp)?.dataOf(program.name);
      return new Kernel(ports, knowing(ports, { ...program, setUp: data }));
    },
    ...clients,
  };
  return withSettings(system, () => {
    prepare();
    // `names` and `prepare` follow from the services, and the programs have the results of the functions.
    return [
      { ...options, from, setup: programs.map(({ name }) => setUp?.dataOf(name)?.id) },
      all.map((service) => ({ ...service, env: null, replicaArgs: null })),
      programs.map((program) => ({ ...program, names: null, prepare: null })),
      ...goBuilds().map(({ file }) => file),
    ];
  });
}

/** The kinds of servers that this thread has prepared. */
const prepared = new Set<string>();

/** It waits for the first run, because it may take seconds, and a scenario must load at once. */
function prepareServers(kinds: readonly string[]): void {
  for (const kind of kinds) {
    const prepare = prepared.has(kind) ? undefined : definitionOf(kind)?.prepare;
    if (prepare !== undefined) inPhase('set up', kind, () => ownWork(prepare));
    prepared.add(kind);
  }
}

interface ServiceConfiguration {
  readonly restartMs?: number;
  /** A harness runs its own code in this program. No plan can hold that. */
  readonly overrides?: Partial<Program>;
}

/**
 * The plan may restart the user's programs that have no `restartMs`. A script that has done its work, such as
 * a migration, stays down.
 */
function configured(program: Program, configuration: unknown): Program {
  const { restartMs, overrides } = (configuration ?? {}) as ServiceConfiguration;
  if (overrides !== undefined) return { ...program, ...overrides };
  if (restartMs === undefined || program.restartMs !== null || kindOf(program) !== 'program') return program;
  return { ...program, restartMs, restartsOnlyOnFailure: true };
}

function inItsProject(entry: string): string {
  return slashed(relative(projectOf(entry).real, entry));
}

export function folderAt(from: string): string {
  return from.startsWith('file:') ? dirname(fileURLToPath(from)) : resolve(from);
}

function checkFlag(value: boolean, name: string): void {
  if (typeof value !== 'boolean')
    refuse(`${name} must be true or false; got ${inspect(value)}`, `Write ${name}: true.`);
}
