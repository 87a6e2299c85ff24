/** One term of one leader of a user's Raft: how far its log reaches, and its followers. */
import type { RaftNote } from '../../../core/observe-notes.ts';
import { Follower } from './follower.ts';
import { endOf, type OfLeader } from './passage.ts';

export class Leadership {
  readonly leader: number;
  readonly term: number;
  readonly sinceUs: number;
  lastSentUs: number;
  /**
   * When its leader was seen to stop, restart or be deposed. Null: it has sent a request since, or never was.
   */
  endedUs: number | null = null;
  /** The last entry of its own term that it has sent. The paper promises a commit only for such an entry. */
  ownEntry = -Infinity;
  /** The highest commit index that it has sent to anybody. */
  commit = -Infinity;
  readonly followers = new Map<number, Follower>();
  /** Each index that its log was seen to reach, ascending. */
  readonly #growth: { readonly atUs: number; readonly index: number }[] = [];

  constructor(leader: number, term: number, atUs: number) {
    this.leader = leader;
    this.term = term;
    this.sinceUs = atUs;
    this.lastSentUs = atUs;
  }

  follower(member: number): Follower {
    return this.followers.getOrInsertComputed(member, () => new Follower());
  }

  /** Its log reached at least this index at that time. */
  lastIndexAt(atUs: number): number {
    return this.#growth.findLast((one) => one.atUs <= atUs)?.index ?? -Infinity;
  }

  reaches(index: number, atUs: number): void {
    if (index > this.lastIndexAt(atUs)) this.#growth.push({ atUs, index });
  }

  /** @param shows what the request proves. It leaves out the dummy entries of heartbeats */
  sent(request: OfLeader, shows: readonly RaftNote[], atUs: number): void {
    this.lastSentUs = atUs;
    this.endedUs = null;
    // A snapshot may count its entries from another number than AppendEntries does.
    if (request.type === 'InstallSnapshot') return this.reaches(request.lastIndex - 1, atUs);
    const { entries, prevIndex, prevTerm, commit } = request;
    const isBeyondLog = entries.length === 0 && (prevIndex ?? 0) > 0 && (prevTerm ?? 1) <= 0;
    if (!isBeyondLog) this.reaches(endOf(request), atUs);
    this.commit = Math.max(this.commit, commit ?? -Infinity);
    for (const note of shows) {
      const last = note.name === 'raft.appended' ? note.entries.at(-1) : undefined;
      if (last?.term === this.term) this.ownEntry = Math.max(this.ownEntry, last.index);
    }
  }
}
