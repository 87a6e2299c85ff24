/**
 * The replication to one follower in one term, as the leader sees it. It counts only round trips that no
 * lost, late or copied message explains, and no slow disk: a response has arrived, and did not help.
 */
import type { ObservationOf } from '../../../core/observe.ts';

/** A restart or a late response can waste one round trip, and both together two. */
const WASTED_MAX = 2;
/** A leader sends again once a whole heartbeat interval shows that an append is lost. That takes three. */
const IDLE_MAX = 3;

/** A compaction that was decided before a transfer began may take the entries after its snapshot. */
const CHASED_MAX = 1;

export type StallRule = 'sends-nothing' | 'append-loop' | 'snapshot-loop' | 'snapshot-after-snapshot';

export interface RoundTrip {
  readonly at: number;
  /** The rest of a sentence that begins with the leader's name. */
  readonly text: string;
}

export interface LinkSetting {
  readonly followerName: string;
  /** The longest that the leader's timers can take, in the time of the world. */
  readonly heartbeatUs: number;
  readonly snapshotRetryUs: number;
  /** Whether the leader must keep the entries after a snapshot of this size while it sends that. */
  readonly keepsEntriesFor: (snapshotBytes: number) => boolean;
  readonly stalled: (rule: StallRule, trips: readonly RoundTrip[]) => void;
}

interface Transfer {
  /** The first chunk of the latest attempt, until it has a response. */
  probe: ObservationOf<'chunkSent'> | null;
  attempt: number;
  /** The bytes that the follower has, and the most that it ever had. */
  held: number;
  mostHeld: number;
  /** Whether the next chunk must start at `held`. */
  isAsked: boolean;
  readonly index: number;
}

export class ReplicationLink {
  readonly #setting: LinkSetting;
  #acknowledged = 0;
  /** The latest append; null once a chunk has followed it. */
  #append: ObservationOf<'appendSent'> | null = null;
  /** The response that the next append must heed. */
  #response: ObservationOf<'appendAnswered'> | null = null;
  #transfer: Transfer | null = null;
  #wasted: RoundTrip[] = [];
  /** The snapshots in a row after whose installation the leader sent another one instead of entries. */
  #chased: RoundTrip[] = [];
  /** Each chunk that was damaged on its way explains one round trip that does not help. */
  #damagedChunks = 0;
  /** When heartbeats came back from a follower that is behind, since any other message. */
  #idleAt: number[] = [];
  /** Only a heartbeat that is sent from then on counts, because reads cause any number of them. */
  #idleFrom = 0;

  constructor(setting: LinkSetting) {
    this.#setting = setting;
  }

  /** Something has happened after which the leader may have to start again. */
  excuse(at: number): void {
    this.#wasted = [];
    this.#chased = [];
    this.#response = null;
    this.#endIdling(at);
  }

  appendSent(append: ObservationOf<'appendSent'>, at: number): void {
    const response = this.#response;
    if (this.#chased.length > 0) this.#chased = [];
    this.#append = append;
    this.#response = null;
    this.#transfer = null;
    this.#endIdling(at);
    if (response === null) return;
    const { success, index } = response;
    if (success ? append.prev >= index : append.prev < index) return;
    const name = this.#setting.followerName;
    const said = success ? `acknowledged entry ${index}` : `rejected those after ${index}`;
    this.#waste('append-loop', at, `sent the entries after ${append.prev}, although ${name} had ${said}`);
  }

  /** @param boot the follower's, now */
  appendAnswered(response: ObservationOf<'appendAnswered'>, boot: number, at: number): void {
    this.#endIdling(at);
    if (response.success && response.index > this.#acknowledged) {
      this.#acknowledged = response.index;
      if (this.#wasted.length > 0) this.#wasted = [];
    }
    if (response.boot === boot && this.#mustBeHeeded(response)) this.#response = response;
  }

  #mustBeHeeded({ success, index, epoch, repairing }: ObservationOf<'appendAnswered'>): boolean {
    if (success) return index === this.#acknowledged;
    // A leader goes back behind acknowledged entries only once it is asked for a repair, and never behind 0.
    return !repairing && index > 0 && index === this.#append?.prev && epoch === this.#append.epoch;
  }

  chunkDamaged(): void {
    this.#damagedChunks += 1;
  }

  chunkSent(chunk: ObservationOf<'chunkSent'>, at: number): void {
    const { index, attempt, offset } = chunk;
    if (this.#transfer?.index !== index) {
      if (this.#transfer?.index === this.#acknowledged) this.#chase(chunk, at);
      this.#transfer = { probe: null, attempt: 0, held: 0, mostHeld: 0, isAsked: false, index };
    }
    const transfer = this.#transfer;
    this.#append = null;
    this.#response = null;
    this.#endIdling(at);
    if (transfer.isAsked && offset !== transfer.held) {
      const said = `${this.#setting.followerName} had asked for byte ${transfer.held}`;
      this.#waste('snapshot-loop', at, `sent its snapshot from byte ${offset}, although ${said}`);
    }
    transfer.isAsked = false;
    if (attempt !== transfer.attempt) transfer.probe = chunk;
    transfer.attempt = attempt;
  }

  #chase({ index, size }: ObservationOf<'chunkSent'>, at: number): void {
    const { followerName, keepsEntriesFor, stalled } = this.#setting;
    if (!keepsEntriesFor(size)) return;
    const text = `sent its snapshot at ${index} to ${followerName}, which had just installed that at ${this.#acknowledged}`;
    this.#chased.push({ at, text });
    if (this.#chased.length === CHASED_MAX + 1) stalled('snapshot-after-snapshot', this.#chased);
  }

  chunkAnswered({ attempt, held }: ObservationOf<'chunkAnswered'>, at: number): void {
    const transfer = this.#transfer;
    this.#endIdling(at);
    if (transfer?.attempt !== attempt) return;
    if (held > transfer.mostHeld) {
      transfer.mostHeld = held;
      this.#wasted = [];
    }
    const { probe } = transfer;
    // The other responses of an attempt may overtake each other.
    if (probe === null) return;
    transfer.probe = null;
    transfer.held = held;
    transfer.isAsked = held < probe.size;
    if (!transfer.isAsked || held > probe.offset) return;
    if (this.#damagedChunks > 0) this.#damagedChunks -= 1;
    else {
      const said = `${this.#setting.followerName} has only ${held} bytes of the snapshot`;
      this.#waste('snapshot-loop', at, `heard that ${said}, after the chunk from byte ${probe.offset}`);
    }
  }

  /** @param lastIndex of the leader's log */
  roundAnswered(sentAt: number, lastIndex: number, at: number): void {
    if (sentAt < this.#idleFrom || this.#acknowledged >= lastIndex) return;
    const { followerName, heartbeatUs, stalled } = this.#setting;
    this.#idleFrom = at + heartbeatUs;
    this.#idleAt.push(at);
    if (this.#idleAt.length !== IDLE_MAX + 1) return;
    const text = `got a heartbeat response from ${followerName}, which had not acknowledged entry ${this.#acknowledged + 1}`;
    stalled(
      'sends-nothing',
      this.#idleAt.map((one) => ({ at: one, text })),
    );
  }

  #endIdling(at: number): void {
    if (this.#idleAt.length > 0) this.#idleAt = [];
    // A follower gets time to install a snapshot.
    this.#idleFrom = this.#transfer === null ? at : at + this.#setting.snapshotRetryUs;
  }

  #waste(rule: StallRule, at: number, text: string): void {
    this.#wasted.push({ at, text });
    if (this.#wasted.length === WASTED_MAX + 1) this.#setting.stalled(rule, this.#wasted);
  }
}
