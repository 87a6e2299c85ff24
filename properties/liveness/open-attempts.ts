/** The attempts of clients to which each replica still owes a response. */
import type { AttemptType, WatchedNames } from '../../core/observe-traffic.ts';
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import type { Handlers, Watch, WatchContext } from '../property.ts';

/** A client polls again after this time, so a replica need not keep the poll of a watch for longer. */
const POLL_US = 1_000_000;

export interface OpenAttempt {
  readonly client: number;
  readonly attempt: number;
  readonly type: AttemptType;
  readonly watched: WatchedNames | null;
  readonly arrivedAt: number;
  /** The number of that event. */
  readonly seq: number;
  readonly patienceUs: number;
  /** The entries that the replica has appended for a write, up to `index`. Some may be its own commands. */
  entry: { readonly first: number; readonly index: number; readonly term: number } | null;
  /** It has stood in the leader's queue, so the event of its arrival does not tell its entry. */
  wasQueued?: true;
  /** The request among them, once it is applied. */
  request: { readonly session: number; readonly number: number } | null;
  /** The client was told to wait. Nothing more is owed until there is a result. */
  isParked: boolean;
  /** When the replica applied the entry that gives the result; null: it has not. */
  resultAt: number | null;
}

export class OpenAttempts implements Watch {
  /** The attempt that the present `attemptAnswered` answers, if it was open. */
  answered: OpenAttempt | undefined;
  /** By server, oldest first. */
  readonly #all: OpenAttempt[][] = [];
  #lastChangeSeq = 0;

  /** Shared by all properties of a run. */
  static of(context: WatchContext): OpenAttempts {
    return context.shared('open-attempts', () => new OpenAttempts());
  }

  at(server: number): OpenAttempt[] {
    this.#all[server] ??= [];
    return this.#all[server];
  }

  readonly on: Handlers = {
    attemptArrived: ({ client, attempt, type, watched, patienceUs: asked }, { node, at, seq }) => {
      // A repeated change of the members waits for as long as the first request allowed.
      const all = this.at(node);
      const patienceUs = type === 'change' ? Math.max(asked, ...all.map((one) => one.patienceUs)) : asked;
      all.push({
        client,
        attempt,
        type,
        watched,
        arrivedAt: at,
        seq,
        patienceUs,
        entry: null,
        request: null,
        isParked: false,
        resultAt: null,
      });
    },
    attemptAnswered: ({ client, attempt, how }, { node }) => {
      const all = this.at(node);
      const place = all.findLastIndex((one) => one.attempt === attempt && one.client === client);
      this.answered = all[place];
      if (this.answered === undefined) return;
      if (how === 'waits') Object.assign(this.answered, { isParked: true, resultAt: null });
      else if (place === all.length - 1) all.pop();
      else all.splice(place, 1);
    },
    entryAppended: ({ index, term }, { node, seq }) => {
      const newest = this.at(node).at(-1);
      if (newest?.seq === seq && newest.type === 'write' && newest.wasQueued !== true)
        newest.entry = { first: newest.entry?.first ?? index, index, term };
    },
    attemptQueued: ({ client, attempt, entry }, { node }) => {
      const open = this.at(node).findLast((one) => one.attempt === attempt && one.client === client);
      if (open === undefined) return;
      open.wasQueued = true;
      open.entry = entry === undefined ? null : { first: entry.index, ...entry };
    },
    applied: ({ index, term, session, number }, { node, at }) => {
      for (const open of this.at(node)) {
        const { entry, request } = open;
        // Only a client's request has a number. Without one, the result is due with the last entry.
        const isOwn = entry?.term === term && index >= entry.first && index <= entry.index;
        if (isOwn && request === null && (number > 0 || index === entry.index)) {
          open.request = { session, number };
          open.resultAt = at;
          // Only the newest attempt of a request that waits gets the result.
        } else if (waitsAs(open, session, number)) this.#forget(node, (one) => one === open);
      }
    },
    answeredLate: ({ session, number }, { node, at }) => {
      for (const open of this.at(node)) if (waitsAs(open, session, number)) open.resultAt = at;
    },
    keyChanged: (o, e) =>
      this.#changed(
        ({ key, prefix }) => (prefix === undefined ? key === o.key : o.key.startsWith(prefix)),
        e,
      ),
    lockGranted: (o, e) => this.#lockChanged(o, e),
    lockFreed: (o, e) => this.#lockChanged(o, e),
    // Another replica may still commit these entries, so this one can neither answer nor refuse their writes.
    logTruncated: ({ from }, { node }) => this.#forget(node, ({ entry }) => (entry?.index ?? -1) >= from),
    // A snapshot does not show the results of the single entries.
    snapshotRestored: (_o, { node }) =>
      this.#forget(
        node,
        ({ entry, isParked, resultAt }) => resultAt === null && (entry !== null || isParked),
      ),
    sessionEnded: ({ session }, { node }) =>
      this.#forget(node, ({ request, resultAt }) => resultAt === null && request?.session === session),
    recovered: (_o, { node }) => (this.#all[node] = []),
  };

  #lockChanged(o: ObservationOf<'lockGranted' | 'lockFreed'>, e: Envelope): void {
    this.#changed(({ lock }) => lock === o.lock, e);
  }

  /** A key or a lock has changed. @param concerns whether a watch must report that */
  #changed(concerns: (watched: WatchedNames) => boolean, { node, at, seq }: Envelope): void {
    // Several changes at once may overflow a short history. The next poll then learns of the gap.
    const mayOverflow = seq === this.#lastChangeSeq;
    this.#lastChangeSeq = seq;
    for (const open of this.at(node)) {
      if (!open.isParked || open.watched === null || (open.resultAt ?? at) < at) continue;
      if (mayOverflow || at > open.arrivedAt + POLL_US) this.#forget(node, (one) => one === open);
      else if (concerns(open.watched)) open.resultAt = at;
    }
  }

  #forget(server: number, isOver: (open: OpenAttempt) => boolean): void {
    this.#all[server] = this.at(server).filter((open) => !isOver(open));
  }
}

function waitsAs({ request, resultAt }: OpenAttempt, session: number, number: number): boolean {
  return request !== null && resultAt === null && request.session === session && request.number === number;
}
