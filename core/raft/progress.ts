/** A leader's view of one follower. */
import { brokenInvariant, defined } from '../assert.ts';
import type { RaftRules } from './rules.ts';
import type { Sending } from './snapshot-sending.ts';

/** How the leader talks to one follower. */
export type ProgressMode =
  /** The leader does not know where the logs agree: one append at a time. */
  | 'probe'
  /** The logs agree up to `match`: appends are pipelined. */
  | 'replicate'
  /** The follower needs entries that are compacted away: it is being sent a snapshot. */
  | 'snapshot';

/**
 * Paper figure 2: nextIndex and matchIndex, and what is in flight. `match` is below `next`, and falls only
 * when the follower repairs itself. `bytesInFlight` is the sum of the sizes of the appends in flight.
 */
export class Progress {
  mode: ProgressMode = 'probe';
  match = 0;
  next: number;
  /** Rises whenever probing starts again, so that the refusals of earlier appends can be told apart. */
  epoch: number;
  /** Last index of each append that is sent and not acknowledged, ascending. */
  readonly inFlight: number[] = [];
  /** Bytes of each append in flight. */
  readonly #sizes: number[] = [];
  bytesInFlight = 0;
  /**
   * The first timer round sent while an append was in flight, if no append was answered since; 0 for none.
   */
  silentSince = 0;
  /** Whether the follower answered since the last quorum check. */
  active = false;
  /** The same for the period before that check. */
  wasActive = false;
  /** Number of attempts to send snapshots in this term. */
  attempts = 0;
  /** The snapshot that is being sent. */
  sending: Sending | null = null;
  /** A learner that is to vote has been close to the end of the log since this round; 0: it is not. */
  closeSince = 0;
  /** The newest boot of the follower that the leader knows. */
  boot = 0;
  /** The follower is repairing itself (repair.ts). */
  repairing = false;
  /** The boot that asked for a repair, and the entry that was proposed for it; 0 for none. */
  repairBoot = 0;
  repairIndex = 0;

  constructor(next: number, epoch = 1) {
    this.next = next;
    this.epoch = epoch;
  }

  /** Starts again from `next`, without the appends in flight. */
  probeFrom(next: number, rules: RaftRules): void {
    this.mode = 'probe';
    this.sending = null;
    this.next = next;
    this.epoch += 1;
    this.forgetInFlight(rules);
  }

  sent(last: number, bytes: number): void {
    // V8 does not inline `push` here (see RaftLog.append).
    this.inFlight[this.inFlight.length] = last;
    this.#sizes[this.#sizes.length] = bytes;
    this.bytesInFlight += bytes;
  }

  forgetInFlight(rules: RaftRules): void {
    dropFirst(this.inFlight, this.inFlight.length);
    dropFirst(this.#sizes, this.#sizes.length);
    this.bytesInFlight = rules.bytesInFlightAfterRestart(this.bytesInFlight);
  }

  /** Removes the appends that an acknowledgement up to `index` covers. */
  acknowledged(index: number): void {
    const covered = countUpTo(this.inFlight, index);
    for (let i = 0; i < covered; i += 1)
      this.bytesInFlight -= defined(this.#sizes[i], 'each append in flight has a size');
    if (this.bytesInFlight < 0) throw brokenInvariant(`${this.bytesInFlight} bytes are in flight`);
    dropFirst(this.inFlight, covered);
    dropFirst(this.#sizes, covered);
  }
}

/** How many of these ascending indexes are at most `index`. */
export function countUpTo(indexes: readonly number[], index: number): number {
  let count = 0;
  while (count < indexes.length && defined(indexes[count], 'a queue has no gaps') <= index) count += 1;
  return count;
}

/** Removes the first `count` items in one pass; repeated `shift` would move the rest each time. */
export function dropFirst(queue: number[], count: number): void {
  if (count === 0) return;
  for (let i = count; i < queue.length; i += 1) queue[i - count] = defined(queue[i], 'a queue has no gaps');
  for (let i = 0; i < count; i += 1) queue.pop();
}
