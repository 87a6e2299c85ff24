/** How much of its leader's log a follower has, according to what it has read and replied in this term. */
import type { MessageOf } from '../../../core/observe-messages.ts';
import { endOf, type OfLeader } from './passage.ts';

export class FollowerLog {
  /** The highest index of a request that it has certainly acknowledged. */
  acknowledged = -Infinity;
  /** The same, if each success whose request is not known counts for the furthest one that it may answer. */
  accepted = -Infinity;
  /** The highest commit index that it has read since its start. Null: the latest AppendEntries had none. */
  commit: number | null = null;
  /** Whether a message that Stormglass cannot read may have brought it entries since its last reply. */
  mayHaveMore = false;
  /** When it last refused a request, and last read a snapshot. */
  refusedUs = -Infinity;
  snapshotUs = -Infinity;

  #snapshotEnd = -Infinity;
  /** When it last read a request that names a place in the log. */
  #probedUs = -Infinity;
  #offered = -Infinity;
  #unanswered = 0;
  #sinceStart = { acknowledged: -Infinity, commit: -Infinity, hasRefused: false };

  restarted(): void {
    this.#sinceStart = { acknowledged: -Infinity, commit: -Infinity, hasRefused: false };
    this.#unanswered = 0;
  }

  /**
   * The last index that it is taken to have. A leader sends nothing more to a follower that has all, so an
   * earlier acknowledgement stands unless recent messages contradict it.
   */
  endOfLog(recentUs: number): number {
    const { acknowledged, hasRefused } = this.#sinceStart;
    const mayHaveLost = hasRefused && this.#probedUs >= recentUs && this.acknowledged > acknowledged;
    if (this.refusedUs >= recentUs) return acknowledged;
    return Math.max(mayHaveLost ? acknowledged : this.accepted, this.#snapshotEnd);
  }

  read(request: OfLeader, atUs: number): void {
    if (request.type === 'InstallSnapshot') {
      this.#snapshotEnd = request.lastIndex;
      this.snapshotUs = atUs;
      return;
    }
    const { prevIndex, commit } = request;
    this.#sinceStart.commit = Math.max(this.#sinceStart.commit, commit ?? -Infinity);
    this.commit = commit === null ? null : this.#sinceStart.commit;
    this.#offered = Math.max(this.#offered, endOf(request));
    this.#unanswered += 1;
    if (prevIndex !== null) this.#probedUs = atUs;
  }

  replied({ isSuccess, upTo }: MessageOf<'AppendReply'>, atUs: number): void {
    this.#unanswered = Math.max(0, this.#unanswered - 1);
    if (!isSuccess) return this.#refused(atUs);
    this.accepted = Math.max(this.accepted, upTo ?? this.#offered);
    if (upTo === null) return;
    if (upTo >= this.acknowledged) this.mayHaveMore = false;
    this.acknowledged = Math.max(this.acknowledged, upTo);
    this.#sinceStart.acknowledged = Math.max(this.#sinceStart.acknowledged, upTo);
  }

  #refused(atUs: number): void {
    this.refusedUs = atUs;
    this.#sinceStart.hasRefused = true;
    // While further requests are open, the refusal may be that of an older one.
    if (this.#unanswered > 0) return;
    this.#offered = -Infinity;
    this.mayHaveMore = false;
    if (this.#probedUs > this.snapshotUs) this.#snapshotEnd = -Infinity;
  }
}
