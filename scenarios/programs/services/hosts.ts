/** The hosts of a system of services: the program of each, and the names by which programs find them. */
import type { Ports } from '../../../core/ports.ts';
import type { Property } from '../../../properties/property.ts';
import type { Program } from '../../../sim/programs/index.ts';
import { isBuiltInProgram } from '../../../sim/programs/index.ts';
import { attachServer, definitionOf, kindOf } from '../../../sim/programs/servers/index.ts';
import type { GoTarget } from '../go/target.ts';
import { serveExports } from './clients/exports.ts';
import { fixedAddressesOf } from './fixed-addresses.ts';
import { goServiceOf } from './go-service.ts';
import type { Service } from './service.ts';
import { BUILT_IN_PARTS, checkZone, EXAMPLE, filesOf, HOSTS_MAX, refuse } from './service.ts';

export type NamedService = Service & { readonly name: string };

/** The settings that all programs of a system share, also its clients and jobs. */
type CommonSettings = Pick<
  Program,
  'node' | 'hideEnvFiles' | 'sharedLocalhost' | 'fixedAddresses' | 'hasGoPeers'
>;

export interface Hosts {
  readonly common: CommonSettings;
  /** The program of each host. */
  readonly programs: readonly Program[];
  readonly names: Program['names'];
  /** The Go programs among them, by the names of their services. */
  readonly goTargets: ReadonlyMap<string, GoTarget>;
  /** The checkers that built-in servers bring. */
  readonly properties: readonly Property[];
  /** The user's state machines that built-in servers run. */
  readonly machines: readonly unknown[];
}

/** @throws ScenarioError if the services do not fit together */
export function hostsOf(all: readonly NamedService[], from: string, settings: CommonSettings): Hosts {
  const inGo = all.map((service) => goServiceOf(service, from));
  const goTargets = new Map(inGo.flatMap((one, at) => (one === null ? [] : [[all[at]!.name, one.target]])));
  const common = { ...settings, ...fixedAddressesOf(all), ...(goTargets.size > 0 && { hasGoPeers: true }) };
  const names = new Map<string, readonly number[]>();
  const programs: Program[] = [];
  const properties: Property[] = [];
  const machines: unknown[] = [];
  for (const [at, service] of all.entries()) {
    const { name, replicas = 1, env = {}, restartMs = null, exports = false } = service;
    const files = inGo[at]?.files ?? filesOf(name, service, from);
    const prepare = isBuiltInProgram(files.entry) ? attachServer : exports ? serveExports : undefined;
    const stopping = { isPid1: service.pid1, stopSignal: service.stopSignal as Program['stopSignal'] };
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
        prepare,
        ...files,
        ...common,
        ...stopping,
        name: own,
        names,
        argv: [...files.argv, ...(service.replicaArgs?.(replica) ?? [])],
        env: environment,
        restartMs,
        ...(service.joinsAfterMs != null && { joinsAfterMs: service.joinsAfterMs }),
      });
    }
    names.set(name, hosts);
    const parts = service[BUILT_IN_PARTS]?.(name, new Map(hosts.map((host) => [host, programs[host]!.name])));
    if (parts === undefined) continue;
    for (const host of hosts) programs[host] = { ...programs[host]!, settings: parts.settings };
    properties.push(...parts.properties);
    if (parts.machine !== undefined) machines.push(parts.machine);
  }
  addAliases(all, names);
  for (const { name } of all) {
    const first = programs[names.get(name)![0]!]!;
    const problem = definitionOf(kindOf(first))?.problemOf?.(name, programs) ?? null;
    if (problem !== null) refuse(problem.what, problem.next);
  }
  if (programs.length === 0) refuse('it has no service', EXAMPLE);
  if (programs.length > HOSTS_MAX) {
    refuse(`it has ${programs.length} hosts; the limit is ${HOSTS_MAX}`, 'Run fewer replicas.');
  }
  return { common, programs, names, goTargets, properties, machines };
}

/** @throws ScenarioError if an alias is the name of another service or host */
function addAliases(all: readonly NamedService[], names: Map<string, readonly number[]>): void {
  const own = new Map(names);
  for (const { name, aliases = [] } of all)
    for (const alias of new Set(aliases.map((one) => one.toLowerCase()).filter((one) => one !== name))) {
      if (own.has(alias))
        refuse(`the alias "${alias}" of "${name}" is the name of another host`, 'Remove that alias.');
      names.set(alias, [...(names.get(alias) ?? []), ...(own.get(name) ?? [])]);
    }
}

/**
 * The program does not know the hosts that a shrunk run leaves out. A name for which none is left does not
 * exist.
 */
export function knowing({ servers }: Ports, program: Program): Program {
  const names = new Map<string, readonly number[]>();
  for (const [name, hosts] of program.names) {
    const left = hosts.filter((host) => servers.includes(host));
    if (left.length > 0) names.set(name, left);
  }
  return { ...program, names };
}
