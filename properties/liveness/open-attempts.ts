/** The attempts of clients to which one boot of one replica still owes a response. */
import type { AttemptType, WatchedNames } from '../../core/observe-traffic.ts';
import type { Envelope, ObservationOf } from '../../core/observe.ts';

/** A client polls again after this time, so a replica need not keep the poll of a watch for longer. */
const POLL_US = 1_000_000;

export interface OpenAttempt {
  readonly client: number;
  readonly attempt: number;
  readonly type: AttemptType;
  readonly watched: WatchedNames | null;
  readonly arrivedAt: number;
  readonly patienceUs: number;
  /** The entry that the replica has appended for a write. */
  entry: { readonly index: number; readonly term: number } | null;
  /** The request in that entry, once it is applied. */
  request: { readonly session: number; readonly number: number } | null;
  /** The client was told to wait. Nothing more is owed until there is a result. */
  isParked: boolean;
  /** When the replica applied the entry that gives the result; null: it has not. */
  resultAt: number | null;
}

export class OpenAttempts {
  /** Oldest first. */
  #all: OpenAttempt[] = [];
  /** The write that has arrived last, and the number of that event. */
  #newestWrite: OpenAttempt | null = null;
  #newestWriteSeq = 0;
  #lastChangeSeq = 0;

  get all(): readonly OpenAttempt[] {
    return this.#all;
  }

  arrived(
    { client, attempt, type, watched, patienceUs }: ObservationOf<'attemptArrived'>,
    e: Envelope,
  ): void {
    // A repeated change of the members waits for as long as the first request allowed.
    const shared = type === 'change' ? this.#all.map((one) => one.patienceUs) : [];
    const open: OpenAttempt = {
      client,
      attempt,
      type,
      watched,
      arrivedAt: e.at,
      patienceUs: Math.max(patienceUs, ...shared),
      entry: null,
      request: null,
      isParked: false,
      resultAt: null,
    };
    this.#all.push(open);
    if (type !== 'write') return;
    this.#newestWrite = open;
    this.#newestWriteSeq = e.seq;
  }

  /** @returns the attempt, if it was open */
  answered({ client, attempt, how }: ObservationOf<'attemptAnswered'>): OpenAttempt | undefined {
    const place = this.#all.findLastIndex((one) => one.attempt === attempt && one.client === client);
    if (place < 0) return undefined;
    const open = this.#all[place];
    if (open !== undefined && how === 'waits') {
      open.isParked = true;
      open.resultAt = null;
    } else this.#all.splice(place, 1);
    return open;
  }

  appended({ index, term }: ObservationOf<'entryAppended'>, { seq }: Envelope): void {
    if (this.#newestWrite !== null && seq === this.#newestWriteSeq)
      this.#newestWrite.entry ??= { index, term };
  }

  applied({ index, term, session, number }: ObservationOf<'applied'>, { at }: Envelope): void {
    for (const open of this.#all) {
      if (open.entry?.index === index && open.entry.term === term) {
        open.request = { session, number };
        open.resultAt = at;
      } else if (waitsAs(open, session, number)) {
        // Only the newest attempt of a request that waits gets the result.
        this.#forget((one) => one === open);
      }
    }
  }

  /** A request that waited for a lock or at a barrier has its result. */
  waitEnded({ session, number }: ObservationOf<'answeredLate'>, { at }: Envelope): void {
    for (const open of this.#all) if (waitsAs(open, session, number)) open.resultAt = at;
  }

  /** A key or a lock has changed. @param concerns whether a watch must report that */
  changed(concerns: (watched: WatchedNames) => boolean, { at, seq }: Envelope): void {
    // Several changes at once may overflow a short history. The next poll then learns of the gap.
    const mayOverflow = seq === this.#lastChangeSeq;
    this.#lastChangeSeq = seq;
    for (const open of this.#all) {
      if (!open.isParked || open.watched === null || (open.resultAt ?? at) < at) continue;
      if (mayOverflow || at > open.arrivedAt + POLL_US) this.#forget((one) => one === open);
      else if (concerns(open.watched)) open.resultAt = at;
    }
  }

  /**
   * The entries from this index on have left the log. Another replica may still commit them, so this one
   * can neither answer nor refuse their writes. The client's retry finds out.
   */
  truncated(from: number): void {
    this.#forget(({ entry }) => entry !== null && entry.index >= from);
  }

  /** A snapshot has replaced the log, and it does not show the results of the single entries. */
  restored(): void {
    this.#forget(({ entry, isParked, resultAt }) => resultAt === null && (entry !== null || isParked));
  }

  sessionEnded(session: number): void {
    this.#forget(({ request, resultAt }) => resultAt === null && request?.session === session);
  }

  #forget(isOver: (open: OpenAttempt) => boolean): void {
    this.#all = this.#all.filter((open) => !isOver(open));
  }
}

function waitsAs({ request, resultAt }: OpenAttempt, session: number, number: number): boolean {
  return request !== null && resultAt === null && request.session === session && request.number === number;
}
