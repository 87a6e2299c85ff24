/** Turns what the trial runs have measured into the times of a scenario. */
import { LENGTH, type RaftOptions } from '../own-raft/options.ts';
import type { SeenRaft } from './contract.ts';

/** It stands until one has been measured. */
export const USUAL_ELECTION_MS = 150;
const ELECTION_MIN_MS = 20;
/** A start that takes more election timeouts than this has a delay of its own. */
const START_TIMEOUTS = 5;
/** Replicas that are busy while they idle get shorter runs, but of at least so many election timeouts. */
const EVENTS_MAX = 5_000;
const LENGTH_MIN = 15;

/** @param joinedMs a client has begun only then, when all replicas had joined */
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
