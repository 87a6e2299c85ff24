/** Finds the options of `raftScenario()` by trial runs: ports, election timeout, and the use of a disk. */
import { LENGTH, type RaftOptions, type RaftReplica } from '../own-raft/options.ts';
import type { RaftTry, SeenHost, SeenRaft } from './contract.ts';
import { hostName, type Start } from './start-lines.ts';

export type Given = Pick<RaftOptions, 'write' | 'read' | 'client' | 'node'> & { readonly from: string };

export interface Measured {
  readonly options: RaftTry['options'];
  /** The trial run that started the replicas, and the one with a client. Null: it was not made. */
  readonly election: SeenRaft;
  readonly clients: SeenRaft | null;
}

/** It stands until one has been measured. */
const USUAL_ELECTION_MS = 150;
const ELECTION_MIN_MS = 20;
/** A start that takes more election timeouts than this has a delay of its own. */
const START_TIMEOUTS = 5;
/** Replicas that are busy while they idle get shorter runs, but of at least so many election timeouts. */
const EVENTS_MAX = 5_000;
const LENGTH_MIN = 15;

export async function measure(
  given: Given,
  starts: readonly Start[],
  attempt: (order: RaftTry) => Promise<SeenRaft>,
): Promise<Measured> {
  const { from, node } = given;
  const common = {
    from,
    ...(node !== undefined && { node }),
    sharedLocalhost: true,
    electionMs: USUAL_ELECTION_MS,
    crashes: false,
  };
  const start = (all: readonly Start[]): Promise<SeenRaft> =>
    attempt({ kind: 'election', options: { ...common, replicas: replicasOf(all, []) }, readyMs: 0 });

  let replicas = starts;
  let election = await start(replicas);
  if (
    election.failure !== null &&
    !hasSpoken(election) &&
    replicas.some(({ built }) => built !== undefined)
  ) {
    const builds = replicas.map((one) => ({ ...one, run: one.built ?? one.run }));
    const ofBuilds = await start(builds);
    if (ofBuilds.failure === null) {
      replicas = builds;
      election = ofBuilds;
    }
  }
  const children = replicas.length === 1 ? (election.hosts[0]?.processes.slice(1) ?? []) : [];
  if (children.length > 1) {
    replicas = children.map(({ run, args, env }, at) => ({
      host: hostName(at),
      run,
      args,
      env,
      envFiles: [],
    }));
    election = await start(replicas);
  }

  const [usualPorts = [], ...otherPorts] = clientPorts(election.hosts);
  const optionsWith = (ports: readonly number[]): RaftTry['options'] => ({
    ...given,
    ...common,
    ...timesOf(election),
    replicas: replicasOf(replicas, ports),
  });
  const options = optionsWith(usualPorts);
  if (election.firstLeaderMs === null || (given.write !== undefined && usualPorts.length === 0))
    return { options, election, clients: null };
  const readyMs = election.firstLeaderMs + 2 * options.electionMs;
  const tried: Measured[] = [];
  for (const one of [
    options,
    ...((given.write ?? given.client) === undefined ? [] : otherPorts.map(optionsWith)),
  ]) {
    const clients = await attempt({ kind: 'clients', options: one, readyMs });
    tried.push({ options: { ...one, crashes: clients.keepsState === true }, election, clients });
    if (hasWritten(clients)) return tried.at(-1)!;
  }
  return tried[0]!;
}

export function hasSpoken({ types, hasNotes }: SeenRaft): boolean {
  return types.length > 0 || hasNotes;
}

export function hasWritten({ operations }: SeenRaft): boolean {
  return operations.some(({ kind, error, value }) => error === null && (kind === 'write' || value !== null));
}

function replicasOf(starts: readonly Start[], ports: readonly number[]): RaftOptions['replicas'] {
  const replicaOf = ({ run, args, env, envFiles }: Start, port: number | undefined): RaftReplica => ({
    run,
    args,
    env,
    envFiles,
    ...(port !== undefined && { port }),
  });
  return Object.fromEntries(starts.map((start, at) => [start.host, replicaOf(start, ports[at])]));
}

/**
 * The candidates for the ports of clients, each with one port of every replica. Replicas open their ports in
 * the same order. A port that carries no Raft is the likeliest, and then one that carries it over HTTP.
 */
export function clientPorts(hosts: readonly SeenHost[]): (readonly number[])[] {
  const all = hosts.map(({ processes }) => {
    const tcp = processes.flatMap(({ tcpPorts }) => tcpPorts);
    return tcp.length > 0 ? tcp : processes.flatMap(({ udpPorts }) => udpPorts.slice(0, 1));
  });
  const count = all.length === 0 ? 0 : Math.min(...all.map(({ length }) => length));
  const rankOf = (ports: readonly number[]): number =>
    Math.max(
      ...ports
        .map((port, host) => [undefined, 'HTTP'].indexOf(hosts[host]!.raftPorts[port]))
        .map((at) => (at < 0 ? 2 : at)),
    );
  return Array.from({ length: count }, (_, at) => all.map((ports) => ports[at]!)).sort(
    (a, b) => rankOf(a) - rankOf(b),
  );
}

export function timesOf(seen: SeenRaft): Pick<RaftOptions, 'electionMs' | 'startMs' | 'durationMs'> {
  const { firstRequestMs, firstLeaderMs, eventsPerSecond } = seen;
  const rounded = (ms: number): number => Math.round(Number(ms.toPrecision(2)));
  const electionMs = rounded(
    Math.max(ELECTION_MIN_MS, seen.electionMs ?? firstRequestMs ?? USUAL_ELECTION_MS),
  );
  const startMs =
    firstLeaderMs !== null && firstLeaderMs > START_TIMEOUTS * electionMs ? rounded(firstLeaderMs) : 0;
  const affordableMs = Math.max(LENGTH_MIN * electionMs, (1_000 * EVENTS_MAX) / eventsPerSecond);
  return {
    electionMs,
    ...(startMs > 0 && { startMs }),
    ...(affordableMs < LENGTH * electionMs && { durationMs: rounded(startMs + affordableMs) }),
  };
}
