/** Measures the election timeout of a user's Raft: how long its members wait before they ask for votes. */
import { isOfLeader, type Passage } from './passage.ts';

/** After each of these, a member of any Raft begins to wait anew. */
type Occasion = 'start' | 'leader' | 'vote' | 'campaign';

/** So many intervals between heartbeats are enough for a median. */
const HEARTBEATS_MAX = 99;

export class ElectionTimeout {
  /** Null until a member has campaigned. */
  us: number | null = null;
  /** By member. */
  readonly #waiting = new Map<number, { readonly occasion: Occasion; readonly sinceUs: number }>();
  readonly #campaigns = new Map<number, { readonly term: number; readonly isPreVote: boolean }>();
  readonly #terms = new Map<number, number>();
  readonly #waitsUs: Record<Occasion, number[]> = { start: [], leader: [], vote: [], campaign: [] };
  readonly #heartbeatsUs: number[] = [];

  started(member: number, atUs: number): void {
    this.#waiting.set(member, { occasion: 'start', sinceUs: atUs });
  }

  read({ to, message, readUs }: Passage): void {
    // A member ignores a leader of an earlier term.
    if (!isOfLeader(message) || message.term < (this.#terms.get(to) ?? -Infinity)) return;
    const waiting = this.#waiting.get(to);
    const isHeartbeat = message.type === 'AppendEntries' && message.entries.length === 0;
    if (isHeartbeat && waiting?.occasion === 'leader' && this.#heartbeatsUs.length < HEARTBEATS_MAX)
      this.#heartbeatsUs.push(readUs - waiting.sinceUs);
    this.#waiting.set(to, { occasion: 'leader', sinceUs: readUs });
  }

  sent({ from, message, sentUs }: Passage): void {
    // A pre-vote names a term that has not begun.
    if (!('isPreVote' in message && message.isPreVote)) this.#terms.set(from, message.term);
    if (message.type === 'VoteReply' && message.isGranted && !message.isPreVote)
      this.#waiting.set(from, { occasion: 'vote', sinceUs: sentUs });
    if (message.type !== 'RequestVote') return;
    const last = this.#campaigns.get(from);
    const waiting = this.#waiting.get(from);
    // A transport may repeat a request at its own pace, so only the first one for a term counts.
    const isNew = message.term > (last?.term ?? -Infinity);
    const followsPreVote = last?.isPreVote === true && !message.isPreVote && message.term >= last.term;
    if (!isNew && !followsPreVote) return;
    if (waiting !== undefined && !followsPreVote) this.#add(waiting.occasion, sentUs - waiting.sinceUs);
    this.#campaigns.set(from, message);
    this.#waiting.set(from, { occasion: 'campaign', sinceUs: sentUs });
  }

  /**
   * Medians leave out the waits that a pause has prolonged. A faulty member may campaign between two
   * heartbeats, which says nothing about its timeout. A start takes time of its own, so it comes last.
   */
  #add(occasion: Occasion, waitedUs: number): void {
    if (waitedUs <= 0) return;
    this.#waitsUs[occasion].push(waitedUs);
    const { start, leader, vote, campaign } = this.#waitsUs;
    const heardUs = medianOf([...leader, ...vote]);
    const isTrusted = heardUs > 2 * medianOf(this.#heartbeatsUs);
    this.us = isTrusted ? heardUs : Math.max(heardUs, medianOf(campaign.length > 0 ? campaign : start));
  }
}

function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;
}
