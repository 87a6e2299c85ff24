/**
 * Checks runs of real processes with the checkers for simulated runs: linearizability of the clients'
 * history, and all properties that need no global order of observations. The recordings of replicas are
 * merged by their common monotonic clock, but only to show evidence in order of time.
 */
import { linearizable, raftSafety, Watchers } from '../../properties/index.ts';
import type { Finding, Property } from '../../properties/index.ts';
import { readObservations } from '../../scenarios/engine/recording/observation-file.ts';
import type { RecordedObservation } from '../../scenarios/engine/recording/observation-file.ts';

/**
 * Properties that are valid for recordings. Those that need virtual time, or the order of observations on two
 * hosts, are left out.
 */
export const checkedOfRecordings: readonly Property[] = [
  ...raftSafety.filter((property) => property.needs === 'nothing'),
  linearizable('register'),
];

export interface KillVerdict {
  readonly findings: readonly Finding[];
  readonly undecided: readonly { readonly property: string; readonly message: string }[];
  readonly observations: number;
}

/** @param replicas the observation files of each replica, one for each start */
export function check(
  replicas: readonly (readonly string[])[],
  clients: readonly RecordedObservation[],
  hosts: number,
): KillVerdict {
  const watchers = new Watchers(checkedOfRecordings, {
    servers: replicas.map((_, id) => id),
    hosts,
    traits: {},
    progressBoundUs: 0,
    rhoPpm: 10_000,
    maxStates: 2_000_000,
    searchAnyway: false,
  });
  const streams = replicas.map((files, id) => files.flatMap((file) => readObservations(file, id)));
  let seq = 0;
  let at = 0;
  for (const { observation, envelope } of merged([...streams, clients])) {
    seq += 1;
    at = envelope.at;
    watchers.observe(observation, { ...envelope, seq });
  }
  watchers.end({ at, node: 0, group: 0, boot: 1, seq });
  return { findings: watchers.findings, undecided: watchers.undecided, observations: seq };
}

/** Merges streams by time, and keeps the order within each stream. */
function* merged(streams: readonly (readonly RecordedObservation[])[]): Generator<RecordedObservation> {
  const next = streams.map(() => 0);
  for (;;) {
    let earliest = -1;
    let at = Infinity;
    streams.forEach((stream, i) => {
      const head = stream[next[i]!];
      if (head === undefined || head.envelope.at >= at) return;
      earliest = i;
      at = head.envelope.at;
    });
    if (earliest < 0) return;
    yield streams[earliest]![next[earliest]!]!;
    next[earliest]! += 1;
  }
}
