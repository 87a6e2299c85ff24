/** Turns the two timing flags of `serve` into the timings of Raft. */
import { timings } from '../../../core/errors.ts';
import type { RaftTimings } from '../../../core/raft/options.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { wallTime } from '../arguments.ts';

/** Timers of Node are no finer, and heartbeats would take the processor from the work. */
const heartbeatMinMs = 5;
/** A group with a longer one stands still for minutes after each failure. */
const electionMaxMs = 60_000;
/** A follower must be able to miss two heartbeats without starting an election. */
const heartbeatsPerElection = 3;

/** The other timings keep the ratio to the election timeout that their defaults have. @throws InputError */
export function timingsOf(heartbeat: string | undefined, election: string | undefined): RaftTimings {
  const heartbeatMs = wallTime(heartbeat, '--heartbeat', 'BAD_TIME') ?? timings.heartbeatUs / 1_000;
  const electionMs = wallTime(election, '--election-timeout', 'BAD_TIME') ?? timings.electionMinUs / 1_000;
  const refuse = (what: string, next: string): never => {
    throw new InputError('BAD_TIME', what, [next]);
  };
  const units = 'A number without a unit means seconds. Try: --heartbeat 100ms --election-timeout 1s';
  if (heartbeatMs < heartbeatMinMs || heartbeatMs > electionMaxMs / heartbeatsPerElection) {
    const bounds = `${heartbeatMinMs} ms to ${electionMaxMs / heartbeatsPerElection / 1_000} s`;
    refuse(`--heartbeat takes ${bounds}; got ${heartbeatMs} ms.`, units);
  }
  if (electionMs > electionMaxMs) {
    refuse(`--election-timeout takes at most ${electionMaxMs / 1_000} s; got ${electionMs} ms.`, units);
  }
  if (electionMs < heartbeatsPerElection * heartbeatMs) {
    refuse(
      `the election timeout of ${electionMs} ms is less than ${heartbeatsPerElection} heartbeats of ${heartbeatMs} ms, so a late heartbeat would start an election.`,
      `Give --election-timeout ${heartbeatsPerElection * heartbeatMs}ms or more, or a shorter --heartbeat.`,
    );
  }
  const scaled = (usualUs: number): number =>
    Math.round((usualUs * electionMs * 1_000) / timings.electionMinUs);
  return {
    heartbeatUs: heartbeatMs * 1_000,
    electionMinUs: electionMs * 1_000,
    electionMaxUs: scaled(timings.electionMaxUs),
    preVoteUs: scaled(timings.preVoteUs),
    checkQuorumUs: scaled(timings.checkQuorumUs),
    snapshotRetryUs: Math.max(timings.snapshotRetryUs, scaled(timings.snapshotRetryUs)),
  };
}
