/**
 * A follower refuses a request that follows an entry which it has acknowledged to the same leader. So it has
 * probably dropped that entry, for example because a late request made it truncate its log. It may also have
 * moved the entry into a snapshot, so only a second run can tell.
 */
import type { MessageOf } from '../../../core/observe-messages.ts';
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { sentEvidence } from '../from-messages/message-book.ts';
import { isAnother, type Moment, type NearMiss } from './near-miss.ts';

/** The highest acknowledgement of a follower, and what it has read since. */
interface Acknowledged {
  readonly term: number;
  readonly upTo: number;
  /** The last request that ended before that entry. */
  late?: Moment & { readonly upTo: number; readonly commit: number };
  /** By the last index of each request: whether it followed an entry that the follower must have. */
  readonly mustAccept: Map<number, boolean>;
}

export class DroppedEntries {
  readonly misses: NearMiss[] = [];
  readonly #nameOf: (host: number) => string;
  readonly #hosts = new Set<number>();
  readonly #acknowledged = new Map<number, Acknowledged>();
  /** By follower: how many requests it has read and not answered, by their last indexes. */
  readonly #open = new Map<number, Map<number, number>>();
  /** The current leader's term and commit index, and when it first sent each entry. */
  #leadership = { term: -1, commit: 0, sentAtUs: new Map<number, number>() };

  constructor(nameOf: (host: number) => string) {
    this.#nameOf = nameOf;
  }

  got({ message }: ObservationOf<'raftGot'>, { node, at, seq }: Envelope): void {
    if (message.type !== 'AppendEntries' || message.prevIndex === null) return;
    const upTo = message.entries.at(-1)?.index ?? message.prevIndex;
    const open = this.#open.getOrInsertComputed(node, () => new Map());
    const others = open.get(upTo) ?? 0;
    open.set(upTo, others + 1);
    const known = this.#acknowledged.get(node);
    if (known?.term !== message.term) return;
    if (upTo < known.upTo && message.entries.length > 0)
      known.late = { atUs: at, seq, upTo, commit: this.#leadership.commit };
    // A reply names only the last index, so it may be to any request that is still open.
    const mayBeForOther = others > 0 && known.mustAccept.get(upTo) !== true;
    known.mustAccept.set(upTo, message.prevIndex <= known.upTo && !mayBeForOther);
  }

  sent(sent: ObservationOf<'raftSent'>, envelope: Envelope): void {
    const { message, to } = sent;
    const { node, at } = envelope;
    this.#hosts.add(node).add(to);
    if (message.type === 'AppendEntries') this.#offers(message, at);
    if (message.type !== 'AppendReply' || message.upTo === null) return;
    const { term, upTo, isSuccess } = message;
    const open = this.#open.getOrInsertComputed(node, () => new Map());
    open.set(upTo, Math.max(0, (open.get(upTo) ?? 0) - 1));
    const known = this.#acknowledged.get(node);
    if (isSuccess && (known === undefined || term > known.term || (term === known.term && upTo > known.upTo)))
      this.#acknowledged.set(node, { term, upTo, mustAccept: new Map() });
    if (!isSuccess && known?.term === term && known.mustAccept.get(upTo) === true)
      this.#dropped(known, sent, envelope);
  }

  /** What a restart loses is another near miss (`unsynced-replies.ts`). */
  restarted(host: number): void {
    this.#acknowledged.delete(host);
    this.#open.delete(host);
  }

  #offers({ term, entries, commit }: MessageOf<'AppendEntries'>, atUs: number): void {
    if (term > this.#leadership.term) this.#leadership = { term, commit: 0, sentAtUs: new Map() };
    const leadership = this.#leadership;
    if (term !== leadership.term) return;
    leadership.commit = Math.max(leadership.commit, commit ?? 0);
    for (const { index } of entries) leadership.sentAtUs.getOrInsertComputed(index, () => atUs);
  }

  #dropped({ term, upTo, late }: Acknowledged, refusal: ObservationOf<'raftSent'>, envelope: Envelope): void {
    const { node: replica, at, seq } = envelope;
    this.#acknowledged.delete(replica);
    // The loss of an entry shows best if its leader had announced its commit.
    const entry = late !== undefined && late.commit > late.upTo ? Math.min(upTo, late.commit) : upTo;
    const sinceUs = term === this.#leadership.term ? this.#leadership.sentAtUs.get(entry) : undefined;
    const atUs = late?.atUs ?? at;
    if (sinceUs === undefined || !isAnother(this.misses, atUs)) return;
    const others = [...this.#hosts].filter((host) => host !== replica && host !== refusal.to);
    this.misses.push({
      kind: 'dropped-entry',
      replica,
      side: [refusal.to, ...others.slice(0, Math.floor(this.#hosts.size / 2) - 1)],
      sinceUs,
      atUs,
      seq: late?.seq ?? seq,
      message: `${this.#nameOf(replica)} had acknowledged entry ${entry} in term ${term}, and then refused a request of that term as if it had dropped the entry.`,
      about: { entry },
      evidence: [sentEvidence({ ...refusal, at, node: replica }, this.#nameOf)],
      isCertain: false,
    });
  }
}
