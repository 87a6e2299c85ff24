/**
 * Decides which of the user's programs are Raft replicas, and which are other services, such as a gateway.
 * The files do not tell: a gateway may run the same file as the replicas, and each replica may have its own.
 * So `init raft` watches what the programs send in short simulations, the *trial runs*.
 */
import { greatest } from 'd3-array';
import type { RoleTry, SeenRaft, SeenRequest } from './contract.ts';

/**
 * @param programs the names of the first hosts of each trial run
 * @param start a trial run that has listened to all of them
 * @returns the replicas, or null if the programs have sent too little to tell
 */
export async function replicasAmong(
  programs: readonly string[],
  start: SeenRaft,
  attempt: (order: RoleTry) => Promise<SeenRaft>,
): Promise<readonly string[] | null> {
  const hasSpoken = (at: number, { hosts }: SeenRaft): boolean => hosts[at]?.speaksRaft === true;
  if (programs.every((_, at) => hasSpoken(at, start))) return programs;
  // A replica may join the others late.
  const longer = await attempt({ kind: 'listen' });
  const speakers = programs.filter((_, at) => hasSpoken(at, start) || hasSpoken(at, longer));
  // Every replica leads or replies to the leader. If the replies were not understood, some may be missing.
  const isComplete = longer.failure === null && longer.types.includes('AppendReply');
  if (speakers.length === programs.length || (isComplete && speakers.length > 1)) return speakers;
  const requests: SeenRequest[] = [];
  const found = (): string[] => {
    const peers = peersIn(requests);
    return peers.size === 0 ? [] : programs.filter((host, at) => peers.has(at) || speakers.includes(host));
  };
  for (const paused of programs) {
    requests.push(...((await attempt({ kind: 'requests', paused })).requests ?? []));
    if (found().length === programs.length) break;
  }
  return found().length === 0 ? null : found();
}

/**
 * Finds the replicas of a Raft whose messages cannot be decoded. Each program is paused in one run, so at
 * least two hosts have asked for votes. We look for that pattern: hosts that send requests of one kind
 * unprompted, to each other or through a relay. A gateway does not fit, because it gets other requests than
 * it sends. Nor does a relay, because it sends nothing unprompted.
 */
function peersIn(requests: readonly SeenRequest[]): ReadonlySet<number> {
  const active = new Set(requests.filter(({ isUnprompted }) => isUnprompted).map(({ from }) => from));
  const ofActive = requests.filter(({ from }) => active.has(from));
  const groups = [...Map.groupBy(ofActive, ({ kind }) => kind).values()].map((ofKind) => {
    const senders = new Set(ofKind.map(({ from }) => from));
    const receivers = ofKind.map(({ to }) => to);
    if (senders.size < 2) return new Set<number>();
    if (receivers.some((host) => senders.has(host))) return withFollowers(senders, requests);
    const relays = receivers.filter((host) => !active.has(host));
    return usersOf(relays, requests);
  });
  // Two gateways may also talk to each other.
  const largest = greatest(groups, ({ size }) => size);
  return largest !== undefined && largest.size > 1 ? largest : new Set();
}

/** The hosts that both send requests to these relays and get requests from them. */
function usersOf(relays: readonly number[], requests: readonly SeenRequest[]): ReadonlySet<number> {
  const served = new Set(requests.filter(({ from }) => relays.includes(from)).map(({ to }) => to));
  const own = requests.filter(({ from, to }) => relays.includes(to) && served.has(from));
  return new Set(own.map(({ from }) => from));
}

/** A follower that has never asked for votes still gets what the others send each other. */
function withFollowers(group: ReadonlySet<number>, requests: readonly SeenRequest[]): ReadonlySet<number> {
  const own = requests.filter(({ from }) => group.has(from));
  const inner = new Set(own.filter(({ to }) => group.has(to)).map(({ kind }) => kind));
  return new Set([...group, ...own.filter(({ kind }) => inner.has(kind)).map(({ to }) => to)]);
}
