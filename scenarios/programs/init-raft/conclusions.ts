/**
 * `stormglass init raft` starts a user's Raft in a few short simulations, the *trial runs*, and then prints a
 * summary and writes a scenario file. Both draw their conclusions with these functions, so that they agree.
 *
 * `Measured` has the results of two trial runs: `start`, in which the replicas ran by themselves, and
 * `clients`, in which a client wrote and read. The latter is null if that run was not made.
 */
import { firstOfEach } from '../../../properties/map-entries.ts';
import type { Gap } from '../messages/gaps.ts';
import type { SeenRaft } from './contract.ts';
import type { Measured } from './measure.ts';

/** The types of message from which the checkers can follow both elections and logs. */
const NEEDED: SeenRaft['types'] = ['RequestVote', 'VoteReply', 'AppendEntries', 'AppendReply'];
const GAPS_MAX = 8;

/** Returns the types of Raft message that were recognised in either trial run. */
export function typesOf({ start, clients }: Measured): SeenRaft['types'] {
  return [...new Set([...start.types, ...(clients?.types ?? [])])];
}

/**
 * Returns the *gaps*: the kinds of message between replicas that Stormglass could not decode, and that the
 * user should translate in the scenario's `message()`.
 *
 * A Raft that reports its state through `stormglass/notes` needs no decoding. If all needed types were
 * recognised and show the log, the remaining messages are taken for other traffic, such as health checks.
 * They are then left out, unless they hide log entries.
 */
export function gapsOf(measured: Measured): readonly Gap[] {
  const { options, start, clients } = measured;
  if (start.hasNotes) return [];
  const types = typesOf(measured);
  const isComplete = options.messagesShow === 'logs' && NEEDED.every((type) => types.includes(type));
  // If no write has worked, the client may have used a wrong port. The unknown messages of that run may then
  // be its own requests, which the replicas have forwarded.
  const all = [...start.gaps, ...(clients?.servedMs == null ? [] : clients.gaps)];
  const needed = all.filter(({ hidesEntries }) => hidesEntries || !isComplete);
  return firstOfEach(needed, ({ kind }) => kind).slice(0, GAPS_MAX);
}

/** Whether the election timeout was measured, from messages or from a client's wait, and is not a guess. */
export function isTimeMeasured({ start, failoverMs }: Measured): boolean {
  return (start.electionMs ?? failoverMs) !== null;
}

/** Whether the messages or notes of either trial run have shown a leader. */
export function hasLeader({ start, clients }: Measured): boolean {
  return (start.firstLeaderMs ?? clients?.firstLeaderMs ?? null) !== null;
}

/** Whether a client's write has worked. Without one, `stormglass run` would have nothing to check. */
export function isServed({ clients }: Measured): boolean {
  return clients?.servedMs != null;
}
