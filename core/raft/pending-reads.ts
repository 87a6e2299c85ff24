/** Reads in progress at one replica. The protocol that moves them is in reads.ts. */

/** A follower's question to the leader. */
export interface Question {
  readonly replica: number;
  readonly boot: number;
  readonly id: number;
}

/** Reads that share a round of heartbeats. */
export interface ReadBatch {
  readonly round: number;
  /** The commit index when the round was sent. */
  readonly index: number;
  readonly own: readonly number[];
  readonly questions: readonly Question[];
}

/** Reads that may be served once `index` is applied. */
export interface ReadyReads {
  readonly index: number;
  readonly ids: readonly number[];
  /** The leader's lease allows it, without a message. */
  readonly byLease?: boolean;
}

/** Reads that can be answered now, and reads that were refused. */
export interface EndedReads {
  readonly ready: ReadyReads[];
  /** Not served here, because no leader is known. */
  readonly refused: number[];
}

/** The replica bounds the number of reads and gives each an id of its own. */
export class PendingReads {
  /** At the leader: reads that wait for a round; of each follower only its newest question. */
  own: number[] = [];
  questions: Question[] = [];
  /** At the leader: rounds sent for reads, oldest first. */
  confirming: ReadBatch[] = [];
  /** By replica id: the latest round of this term that it answered. */
  readonly answered: number[] = [];

  /** At a follower: the reads in the question to the leader, and those that wait for the next question. */
  asked: readonly number[] = [];
  next: number[] = [];
  askedId = 0;
  askedAt = 0;
  /** The replica that got the question. */
  askedOf = -1;

  /** Output for the caller; usually there is none. */
  ended: EndedReads | null = null;

  mayServe(index: number, ids: readonly number[], byLease = false): void {
    this.#ended().ready.push(byLease ? { index, ids, byLease } : { index, ids });
  }

  refuse(ids: readonly number[]): void {
    if (ids.length > 0) this.#ended().refused.push(...ids);
  }

  /**
   * The leader was deposed: its own reads go back to their clients. Followers ask the next leader by
   * themselves.
   */
  dropLeaders(): void {
    for (const { own } of this.confirming) this.refuse(own);
    this.refuse(this.own);
    this.own = [];
    this.questions = [];
    this.confirming = [];
  }

  /** No leader is known: the reads that wait for its answer go back to their clients. */
  dropFollowers(): void {
    if (this.asked.length === 0 && this.next.length === 0) return;
    this.refuse(this.asked);
    this.refuse(this.next);
    this.asked = [];
    this.next = [];
  }

  #ended(): EndedReads {
    this.ended ??= { ready: [], refused: [] };
    return this.ended;
  }
}
