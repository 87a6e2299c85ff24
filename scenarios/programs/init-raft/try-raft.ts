/**
 * Makes one *trial run* for `init raft`: a short simulation of the user's Raft that answers one question,
 * such as which ports it opens or how long an election takes. The network is reliable. The only fault is the
 * pause or the restart that the question needs.
 */
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Property } from '../../../properties/property.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { tapNetwork, type Guest, type Kernel } from '../../../sim/programs/index.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { exactly, type ExactRun } from '../../engine/author/exactly.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { masked } from '../../engine/secrets/mask.ts';
import { RaftClient } from '../own-raft/client.ts';
import type { RaftOptions } from '../own-raft/options.ts';
import { clientOptionsOf, raftSystem } from '../own-raft/raft-system.ts';
import { listenerOf } from '../runtime/raft-messages.ts';
import { leavingRefusals } from '../runtime/refusals.ts';
import { soughtInVain } from '../runtime/unserved.ts';
import { scenario } from '../scenario.ts';
import { detectedServers } from '../servers/detected.ts';
import {
  joinedMsOf,
  notRun,
  type PlainOptions,
  type RaftTry,
  type SeenProcess,
  type SeenRaft,
} from './contract.ts';
import { DOWN_MS, Prober, SERVED } from './prober.ts';
import { RaftWatch } from './raft-watch.ts';
import { RequestWatch } from './request-watch.ts';
import type { SeedResult } from '../types.ts';

/** Some Rafts that were written for a demonstration wait 20 seconds for an election. */
const ELECTIONS_MS = 90_000;
/** The first leader is paused this long after its election. */
const LEADS_MS = 1_000;
/** A parent has started its children by then. */
const FORKS_MS = 5_000;
/** If so many messages show no leader, later ones will not either. */
const MESSAGES_MAX = 100;
/** A program that has sent no message of Raft within these limits is taken for another service. */
const LISTEN = { ms: 30_000, messages: 2_000 };
/** Most Rafts have a leader when a program is paused, and then have the time for another election. */
const REQUESTS = { pauseMs: 3_000, untilMs: 45_000, messagesAfterPause: 300 };
/** Time for the pauses of the client between its steps. */
const SPARE_MS = 10_000;
const PRINTED_MAX = 5;

type Machines = Kernel['machine'][];

/** Call it outside of promises, because simulated programs cannot run inside one. */
export function tryRaft(order: RaftTry): SeenRaft {
  const machines: Machines = [];
  try {
    return run(order, machines);
  } catch (error) {
    if (!(error instanceof CannotRun || error instanceof ScenarioError)) throw error;
    return { ...notRun([error.message, error.next]), refusedAddons: refusedAddonsOf(machines) };
  }
}

/** @param machines collects the machine of each start, because a kernel drops it when its program ends */
function run(order: RaftTry, machines: Machines): SeenRaft {
  const { from } = order.options;
  const options = withServers(order.options);
  const clients = clientOptionsOf(options, from);
  const prober = 'limitMs' in order && clients !== null ? new Prober(order, clients) : null;
  // Without a prober, a client is needed only to form the cluster.
  const joiner = prober === null && clients !== null && (clients.join?.length ?? 0) > 0 ? clients : null;
  const probe = (guest: Kernel['service']): Promise<void> | null =>
    joiner === null ? prober!.probe(guest) : new RaftClient(guest, 0, joiner).joined;
  const { client: _, ...withoutModule } = options;
  const hasClient = (prober ?? joiner) !== null;
  const system = hasClient
    ? raftSystem(options, from, (guest) => ({ probe: () => probe(guest) }))
    : raftSystem(withoutModule, from, null);
  const watch = new RaftWatch();
  const kernels: Kernel[] = [];
  const portsOf = (host: number): number[] =>
    kernels[host]?.programs.flatMap(({ sockets }) => sockets.ownPorts) ?? [];
  const requests =
    order.kind === 'requests' ? new RequestWatch(Object.keys(options.replicas).length, portsOf) : null;
  const process: typeof system.process = (ports, ...rest) => {
    if (requests !== null && kernels.length === 0) tapNetwork(ports.lan as object, requests);
    const kernel = system.process(ports, ...rest) as Kernel;
    kernels[ports.node] = kernel;
    machines.push(kernel.machine);
    return kernel;
  };
  const watcher: Property = {
    id: 'watched',
    sentence: 'The trial run hears what the replicas send.',
    assumes: [],
    needs: 'nothing',
    hears: requests === null ? ['raft-messages'] : [],
    watch: () => ({ on: requests === null ? watch.on : { paused: () => (requests.count = 0) } }),
  };
  const plan = { ...planOf(order, prober !== null), ...(hasClient && { operations: probing(order) }) };
  const base = scenario({
    name: 'try',
    process: { ...system, process },
    durationMs: plan.untilMs,
    properties: [watcher],
  });
  const listener = (): ReturnType<typeof listenerOf> => listenerOf(kernels[0]?.ports.lan);
  // A host forgets its programs when the first one ends.
  let processes: SeenProcess[][] = [];
  let passedMs = 0;
  const isDone = (): boolean => {
    if (prober !== null) return prober.isDone;
    if (passedMs < joinedMsOf(order.options)) return false;
    if (requests !== null) return passedMs > REQUESTS.pauseMs && requests.count > REQUESTS.messagesAfterPause;
    const messages = listener()?.traffic.count ?? 0;
    if (order.kind === 'listen') return messages > LISTEN.messages;
    const isUnreadable = watch.seen.firstLeaderMs === null && messages > MESSAGES_MAX;
    return (
      watch.isDone || isUnreadable || (Object.keys(options.replicas).length === 1 && passedMs >= FORKS_MS)
    );
  };
  const eachSecond = (runSecond: () => void): void => {
    if (isDone()) return;
    runSecond();
    passedMs += 1_000;
    processes = kernels.map((kernel, host) =>
      kernel.service.life.hasEnded ? (processes[host] ?? []) : processesOf(kernel, from),
    );
  };
  const runOnce = (): SeedResult =>
    runSeed(exactly(base, plan), order.seed ?? 1, { eachSecond, withTimeline: false });
  // Go packages often probe for a feature that Stormglass does not simulate, and do without it. So that is no
  // error yet. Only a run with a client shows whether they need it.
  const { findings, events } = system.goFolders && prober === null ? leavingRefusals(runOnce) : runOnce();
  const [crash] = findings;
  const states = kernels.map((kernel) => kernel.describe());
  const printed = (machines[0]?.printed.flat() ?? []).slice(-PRINTED_MAX);
  // A broker outlives the restart, and may hand a replica without files all of its old messages again.
  const mayBeReplayed =
    kernels.some((_, host) => listener()?.brokerAt(host) !== undefined) &&
    kernels[0]?.ports.disk.list('').length === 0;
  return {
    ...notRun([]),
    ...watch.seen,
    ...prober?.seen,
    hasRestarts: watch.hasRestarts,
    ...(mayBeReplayed && { keepsValue: null, keepsState: watch.seen.keepsState === false ? false : null }),
    eventsPerSecond: events / Math.max(1, passedMs / 1_000),
    failure:
      crash === undefined
        ? null
        : {
            lines: [crash.message, ...(crash.details ?? [])],
            host: system.hostNames?.[crash.nodes[0] ?? -1],
          },
    hosts: processes.map((own, host) => ({
      processes: own,
      raftPorts: watch.raftPorts.get(host) ?? {},
      peerPorts: listener()?.traffic.portsOf(host) ?? [],
      isSilent: listener()?.traffic.hosts.has(host) !== true,
      speaksRaft: watch.speakers.has(host),
    })),
    ...(requests !== null && { requests: requests.seen }),
    gaps: masked(listener()?.gaps.all ?? []),
    hasTraffic: listener()?.traffic.hasData === true,
    inVain: [
      ...new Set(machines.flatMap(({ setbacks }) => [...setbacks.unknownHosts, ...setbacks.closedPorts])),
    ],
    refusedAddons: crash === undefined ? [] : refusedAddonsOf(machines),
    hints: [
      ...soughtInVain(states),
      ...printed.map(
        (line) => `${kernels[0]!.service.program.name} printed: ${stripVTControlCharacters(line)}`,
      ),
    ],
  };
}

function withServers({ services, ...options }: PlainOptions): RaftOptions {
  const all = Object.entries(services).map(([host, one]) => {
    if (!('server' in one)) return [host, one] as const;
    const { server, ...names } = one;
    return [host, { ...detectedServers[server]!({}), ...names }] as const;
  });
  return { ...options, services: Object.fromEntries(all) };
}

function planOf(order: RaftTry, hasClient: boolean): ExactRun {
  const replicas = Object.keys(order.options.replicas);
  const servers = replicas.length + Object.keys(order.options.services).length;
  const joinedMs = joinedMsOf(order.options);
  // The replica that the others join has been elected before any message could show it.
  const afterElection =
    joinedMs === 0
      ? { atMs: 0, on: { event: 'leaderElected', afterMs: LEADS_MS } }
      : { atMs: joinedMs, hosts: replicas.slice(0, 1) };
  if (order.kind === 'start')
    return { servers, faults: [{ ...afterElection, fault: 'pause' }], untilMs: ELECTIONS_MS };
  if (order.kind === 'listen') return { servers, untilMs: LISTEN.ms };
  if (order.kind === 'requests') {
    const faults = [{ atMs: REQUESTS.pauseMs, fault: 'pause', hosts: [order.paused] }];
    return { servers, faults, untilMs: REQUESTS.untilMs };
  }
  const fault =
    order.kind === 'failover'
      ? { fault: 'pause', hosts: [order.paused] }
      : { fault: 'crash', hosts: replicas, forMs: DOWN_MS };
  const untilMs = joinedMs + 2 * (order.limitMs + (order.waitMs ?? 0)) + SPARE_MS;
  if (!hasClient) return { servers, faults: [{ ...afterElection, ...fault }], untilMs };
  const faults = [{ atMs: 0, on: { event: SERVED, host: 'client-1' }, ...fault }];
  return { servers, faults, untilMs };
}

function probing({ options }: RaftTry): NonNullable<ExactRun['operations']> {
  return [{ atMs: joinedMsOf(options), client: 'client-1', op: { f: 'probe' } }];
}

function refusedAddonsOf(machines: Machines): string[] {
  return [...new Set(machines.flatMap(({ setbacks }) => [...setbacks.addons]))];
}

function processesOf({ programs }: Kernel, folder: string): SeenProcess[] {
  const describe = ({ program, sockets, machine }: Guest): SeenProcess => {
    const isFixed = (port: number): boolean =>
      !machine.chosenPorts.has(port) && ![...machine.socketPorts.values()].includes(port);
    return {
      run: slashed(relative(folder, program.entry)),
      args: program.argv,
      env: program === programs[0]!.program ? {} : variablesOfChild(program.env, programs[0]!),
      inherited: Object.keys(program.env).filter(
        (name) => program.env[name] === programs[0]!.program.env[name],
      ),
      tcpPorts: sockets.ownPorts.filter(isFixed),
      udpPorts: sockets.datagramPorts,
    };
  };
  return programs
    .map(describe)
    .filter(({ tcpPorts, udpPorts }, at) => at === 0 || tcpPorts.length + udpPorts.length > 0);
}

/** Those that every program has, and those by which Node finds its parent, are left out. */
function variablesOfChild(env: SeenProcess['env'], parent: Guest): SeenProcess['env'] {
  const own = Object.entries(env).filter(
    ([name]) =>
      name in parent.program.env ||
      !/^(NODE_(CHANNEL_.*|UNIQUE_ID|ENV)|PATH|HOME|HOSTNAME|PWD|LANG|TZ|USER|SHELL|TERM)$/.test(name),
  );
  return Object.fromEntries(own);
}
