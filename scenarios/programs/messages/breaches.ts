/**
 * Finds the messages that break a rule of the paper: a vote for an older log (section 5.4.1), a leader or a
 * commit without a majority, and the commit of an entry of an earlier term (section 5.4.2). Each count of
 * votes or acknowledgements includes all that the sender may have got.
 */
import type { Breach, MessageOf } from '../../../core/observe-messages.ts';
import type { EntryFacts } from '../../../core/observe-notes.ts';
import { heardAs, type Heard } from './heard.ts';

/** An entry that a replica's log has at least. */
interface Held extends Pick<EntryFacts, 'index' | 'term'> {
  readonly shownBy: Heard;
  /** The last request of the same leader that it has read since, and that ends before this entry. */
  olderRequest?: Heard<'AppendEntries'>;
}

export class Breaches {
  readonly #nameOf: (host: number) => string;
  readonly #replicas = new Set<number>();
  readonly #held = new Map<number, Held>();
  /** By host: the highest term in which it has got entries. */
  readonly #termOfLeader = new Map<number, number>();
  /** By candidate and term: those who have granted their votes. */
  readonly #voters = new Map<string, Set<number>>();
  /** By candidate: its last request, and the last vote that it has got. */
  readonly #lastRequest = new Map<number, Heard<'RequestVote'>>();
  readonly #lastVote = new Map<number, Heard<'VoteReply'>>();
  /** By leader and term, then by follower: its highest acknowledgement. */
  readonly #acknowledged = new Map<string, Map<number, { readonly upTo: number; readonly number: number }>>();
  /** Up to here, entries are committed by the rules, or their commit has been marked already. */
  #committed: number | null = null;
  /** The highest index that a majority has acknowledged in any one term. */
  #onMajority = -1;
  /** Whether a winner's first request has followed the very index that it had named as its last. */
  #countsAlike = false;

  constructor(nameOf: (host: number) => string) {
    this.#nameOf = nameOf;
  }

  sent({ from, to }: Heard): void {
    this.#replicas.add(from).add(to);
  }

  got(heard: Heard): void {
    const { to, message } = heard;
    if (message.type === 'VoteReply' && message.isGranted && !message.isPreVote)
      this.#lastVote.set(to, { ...heard, message });
    if (message.type !== 'AppendEntries' && message.type !== 'InstallSnapshot') return;
    this.#termOfLeader.set(to, Math.max(message.term, this.#termOfLeader.get(to) ?? 0));
    const held = this.#held.get(to);
    if (held === undefined) return;
    if (mayRemove(message, held)) this.#held.delete(to);
    else if (
      message.type === 'AppendEntries' &&
      message.term === held.shownBy.message.term &&
      (message.entries.at(-1)?.index ?? Infinity) < held.index
    )
      held.olderRequest = heardAs(heard, message);
  }

  /** Whether its sender has read a request of the leader of a later term. */
  isOutdated({ from, message }: Heard): boolean {
    return message.term < (this.#termOfLeader.get(from) ?? 0);
  }

  /** The sender of this message has the entry. */
  holds(shownBy: Heard, entry: EntryFacts): void {
    const { from } = shownBy;
    if (!this.isOutdated(shownBy) && entry.index > (this.#held.get(from)?.index ?? -1))
      this.#held.set(from, { index: entry.index, term: entry.term, shownBy });
  }

  asks(request: Heard<'RequestVote'>): Breach | null {
    this.#lastRequest.set(request.from, request);
    // A pre-vote may be sent late, when its sender has long taken more entries in the same term.
    const held = request.message.isPreVote ? undefined : this.#newerThan(request, request);
    if (held?.shownBy.message.type !== 'AppendReply') return null;
    this.#held.delete(request.from);
    const words = `it had acknowledged entry ${held.index} (term ${held.term}), and no leader has replaced that${sinceThen(held, request)}`;
    return {
      rule: 'lost-entries',
      words,
      entries: [0, held.index],
      because: [held.shownBy.number, ...lateRequest(held)],
    };
  }

  grants(vote: Heard<'VoteReply'>, request: Heard<'RequestVote'> | null): Breach | null {
    const { from, to, message } = vote;
    this.#voters.getOrInsertComputed(`${to} ${message.term}`, () => new Set()).add(from);
    const held = request === null || message.isPreVote ? undefined : this.#newerThan(request, vote);
    if (held === undefined) return null;
    const { lastIndex, lastTerm } = request!.message;
    const words = `the candidate's log ends at index ${lastIndex} (term ${lastTerm}), and the voter's own is newer: it has ${held.shownBy.message.type === 'AppendReply' ? 'acknowledged' : 'sent'} entry ${held.index} (term ${held.term})${sinceThen(held, vote)}`;
    const mayHaveLost = held.olderRequest !== undefined || vote.boot !== held.shownBy.boot;
    const suggestsLoss = mayHaveLost && (lastIndex ?? 0) < held.index;
    // The words name what has happened since the voter had the entry, so the timeline must begin there.
    const because = mayHaveLost ? [held.shownBy.number, ...lateRequest(held)] : [];
    return { rule: 'older-log', words, entries: [0, Number.MAX_SAFE_INTEGER], because, suggestsLoss };
  }

  /** Call it for the first message of a leader. */
  leads({ from, message }: Heard<'AppendEntries' | 'InstallSnapshot'>): Breach | null {
    const request = this.#lastRequest.get(from)?.message;
    if (request === undefined || request.term > message.term || this.#voters.size === 0) return null;
    this.#countsAlike ||= 'prevIndex' in message && message.prevIndex === request.lastIndex;
    const votes = 1 + (this.#voters.get(`${from} ${message.term}`)?.size ?? 0);
    if (votes >= this.#majority) return null;
    const late = this.#lastVote.get(from);
    const isOld = late !== undefined && late.message.term < message.term;
    const words = `it has only ${votes} of the ${this.#majority} votes that it needs in this term${isOld ? `, and the last vote that it got was for term ${late.message.term}` : ''}`;
    return { rule: 'no-majority', words, entries: null, because: isOld ? [late.number] : [] };
  }

  /** @param termAt of the leader's log */
  acknowledges(
    reply: Heard<'AppendReply'>,
    upTo: number,
    termAt: (index: number) => number | undefined,
  ): void {
    const { from, to, number, message } = reply;
    const all = this.#acknowledged.getOrInsertComputed(`${to} ${message.term}`, () => new Map());
    if (upTo > (all.get(from)?.upTo ?? -Infinity)) all.set(from, { upTo, number });
    const onMajority = this.#onReplicas(to, message.term, this.#majority);
    const isOfThisTerm = (termAt(onMajority) ?? message.term) === message.term;
    // No later leader can lack an entry that all replicas have.
    const safe = isOfThisTerm ? onMajority : this.#onReplicas(to, message.term, this.#replicas.size);
    this.#committed = Math.max(this.#committed ?? safe, safe);
    this.#onMajority = Math.max(this.#onMajority, onMajority);
  }

  commits(request: Heard<'AppendEntries'>, index: number, term: number | undefined): Breach | null {
    const before = this.#committed ?? index;
    this.#committed = Math.max(before, index);
    if (index <= before || this.#acknowledged.size === 0) return null;
    const { from, message } = request;
    const entries = [before + 1, index] as const;
    // A leader may announce a commit only in its next term, or one that its predecessor has made.
    const isOld = (term ?? -1) < message.term && index <= this.#onMajority;
    if (isOld || index <= this.#onReplicas(from, message.term, this.#majority)) {
      const words = `it commits entry ${index}, which is of ${term === undefined ? 'an earlier term' : `the earlier term ${term}`}, before a majority has an entry of its own term`;
      return { rule: 'old-term-commit', words, entries, because: [] };
    }
    const acknowledged = [...(this.#acknowledged.get(`${from} ${message.term}`) ?? [])];
    const highest = acknowledged.map(([host, { upTo }]) => `${this.#nameOf(host)} up to ${upTo}`).join(', ');
    const words = `it commits entry ${index} without a majority. In this term, ${highest === '' ? 'nobody has acknowledged an entry' : `it has acknowledgements only from ${highest}`}`;
    return {
      rule: 'early-commit',
      words,
      entries,
      because: acknowledged.slice(0, 2).map(([, { number }]) => number),
    };
  }

  get #majority(): number {
    return Math.floor(this.#replicas.size / 2) + 1;
  }

  /** The highest index that so many replicas have, with the leader. */
  #onReplicas(leader: number, term: number, count: number): number {
    const indexes = [...(this.#acknowledged.get(`${leader} ${term}`)?.values() ?? [])].map(
      ({ upTo }) => upTo,
    );
    return indexes.sort((a, b) => b - a)[count - 2] ?? -1;
  }

  /** The entry of the sender of `now` that is newer than the last one of this candidate. */
  #newerThan({ message: { term, lastIndex, lastTerm } }: Heard<'RequestVote'>, now: Heard): Held | undefined {
    const held = this.#held.get(now.from);
    if (held === undefined || lastIndex === null || lastTerm === null || held.shownBy.message.term >= term)
      return undefined;
    // A leader may send an entry that is not on its disk yet.
    if (held.shownBy.message.type === 'AppendEntries' && held.shownBy.boot !== now.boot) return undefined;
    const last = this.#countsAlike ? lastIndex : lastIndex + 1;
    return lastTerm < held.term || (lastTerm === held.term && last < held.index) ? held : undefined;
  }
}

function lateRequest({ olderRequest }: Held): number[] {
  return olderRequest === undefined ? [] : [olderRequest.number];
}

/** Names the events since then that might have cost the holder of an entry that entry. */
function sinceThen({ shownBy, olderRequest }: Held, now: Heard): string {
  const events = [
    olderRequest &&
      `read a late AppendEntries that ends at entry ${olderRequest.message.entries.at(-1)!.index}`,
    now.boot !== shownBy.boot && 'restarted',
  ].filter(Boolean);
  return events.length === 0 ? '' : `. Since then it has ${events.join(', and ')}`;
}

/** Only a leader of a later term may remove an entry, and not if its request follows that entry. */
function mayRemove(request: MessageOf<'AppendEntries' | 'InstallSnapshot'>, held: Held): boolean {
  if (request.term <= held.shownBy.message.term) return false;
  if (request.type === 'InstallSnapshot' || request.prevIndex === null) return true;
  return (
    request.prevIndex < held.index || (request.prevIndex === held.index && request.prevTerm !== held.term)
  );
}
