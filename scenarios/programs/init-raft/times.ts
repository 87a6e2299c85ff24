/**
 * Turns what `init raft` has measured of a user's Raft into the times of its scenario: the election timeout,
 * the time that the replicas need to start, and the length of a run.
 */
import { LENGTH, type RaftOptions } from '../own-raft/options.ts';
import type { SeenRaft } from './contract.ts';

/** The election timeout that is assumed until one has been measured. */
export const USUAL_ELECTION_MS = 150;
const ELECTION_MIN_MS = 20;
/** If the start takes more election timeouts than this, the scenario gets a `startMs` to wait for it. */
const START_TIMEOUTS = 5;
/**
 * If idle replicas would cause more events than this in a run, for example by heartbeats, the run is
 * shortened. It still lasts at least `LENGTH_MIN` election timeouts.
 */
const EVENTS_MAX = 5_000;
const LENGTH_MIN = 15;

/**
 * @param start the simulation that started the replicas
 * @param clients the one with a client, if it was made
 * @param joinedMs when all replicas had joined. The client began only then
 */
export function timesOf(
  start: SeenRaft,
  clients: SeenRaft | null,
  failoverMs: number | null,
  joinedMs = 0,
): Pick<RaftOptions, 'electionMs' | 'startMs' | 'durationMs'> {
  const rounded = (ms: number): number => Math.round(Number(ms.toPrecision(2)));
  const measuredMs = start.electionMs ?? failoverMs ?? start.firstRequestMs ?? USUAL_ELECTION_MS;
  const electionMs = rounded(Math.max(ELECTION_MIN_MS, measuredMs));
  const readyMs = Math.max(start.firstLeaderMs ?? 0, joinedMs + (clients?.servedMs ?? 0));
  const startMs = joinedMs > 0 || readyMs > START_TIMEOUTS * electionMs ? rounded(readyMs) : 0;
  const affordableMs = Math.max(LENGTH_MIN * electionMs, (1_000 * EVENTS_MAX) / start.eventsPerSecond);
  return {
    electionMs,
    ...(startMs > 0 && { startMs }),
    ...(affordableMs < LENGTH * electionMs && { durationMs: rounded(startMs + affordableMs) }),
  };
}

/**
 * Whether even the shortest runs are much longer than usual, because of all that happens between elections.
 */
export function isSlowToSimulate({ eventsPerSecond }: SeenRaft, electionMs: number): boolean {
  return (eventsPerSecond * LENGTH_MIN * electionMs) / 1_000 > 2 * EVENTS_MAX;
}
