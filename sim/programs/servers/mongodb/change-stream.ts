/** The cursor of a change stream. It gives only durable changes, so no crash undoes an event. */
import { Timestamp } from 'bson';
import { BATCH_BYTES_MAX } from './cursors.ts';
import { MongoError } from './errors.ts';
import type { Pipeline } from './language/index.ts';
import type { Change, History } from './storage/history.ts';
import { timeOf } from './storage/history.ts';
import { sizeOf } from './values/codec.ts';
import { compare } from './values/order.ts';
import type { Doc, Value } from './values/value.ts';
import { docOf } from './values/value.ts';

export interface Watch {
  /** `shop.orders`, `shop`, or empty for all databases. */
  readonly scope: string;
  readonly fullDocument: 'default' | 'updateLookup' | 'whenAvailable' | 'required';
  readonly fullDocumentBeforeChange: 'off' | 'whenAvailable' | 'required';
  readonly pipeline: Pipeline;
  /** The document as it is now. */
  lookUp(namespace: string, id: Value): Doc | undefined;
}

/** The type of a timestamp in the real server's tokens, which begin with the cluster time, too. */
const TOKEN_PREFIX = '82';
const TOKEN_DIGITS = 24;

export class ChangeStream {
  /** It has given the event `invalidate`, or its pipeline has dropped that. */
  isOver = false;
  readonly watch: Watch;
  readonly #history: History;
  /** It has read all changes up to this one. */
  #position: bigint;
  /** Ends the wait of a `getMore`. */
  #interrupt: ((error: MongoError) => void) | undefined;

  constructor(history: History, watch: Watch, position: bigint) {
    this.#history = history;
    this.watch = watch;
    this.#position = position;
  }

  /** Whether it stands at the event `invalidate` of an earlier stream. */
  get isAtInvalidate(): boolean {
    const change = this.#history.firstAfter(this.#position - 1n);
    return (
      change?.position === this.#position &&
      change.type === 'invalidate' &&
      isWithin(change, this.watch.scope)
    );
  }

  /** A stream that resumes with it misses no event, and repeats none. */
  get token(): Doc {
    return tokenOf(this.#position);
  }

  /** The events that are there now. @throws MongoError */
  read(size: number): Doc[] {
    const batch: Doc[] = [];
    for (let bytes = 0; batch.length < size && !this.isOver;) {
      const change = this.#history.firstAfter(this.#position);
      if (change === undefined) break;
      const isWatched = isWithin(change, this.watch.scope);
      const event = isWatched ? this.#shown(change) : undefined;
      bytes += event === undefined ? 0 : sizeOf(event) + 8;
      if (batch.length > 0 && bytes > BATCH_BYTES_MAX) break;
      if (event !== undefined) batch.push(event);
      this.isOver = isWatched && change.type === 'invalidate';
      this.#position = change.position;
    }
    return batch;
  }

  /** As `read`, but it waits at most this long for the first event. Meanwhile only a timer runs. */
  async readWithin(ms: number, size: number): Promise<Doc[]> {
    const untilMs = performance.now() + ms;
    let batch = this.read(size);
    while (batch.length === 0 && !this.isOver && (await this.#news(untilMs - performance.now())))
      batch = this.read(size);
    return batch;
  }

  kill(): void {
    this.#interrupt?.(new MongoError('CursorKilled', 'operation was interrupted'));
  }

  /** @returns false if the time is over */
  #news(ms: number): Promise<boolean> {
    const { listeners } = this.#history;
    return new Promise((resolve, reject) => {
      const stop = (): void => {
        clearTimeout(timer);
        listeners.delete(listener);
      };
      const listener = (): void => (stop(), resolve(true));
      const timer = setTimeout(() => (stop(), resolve(false)), Math.max(0, ms));
      this.#interrupt = (error) => (stop(), reject(error));
      listeners.add(listener);
    });
  }

  #shown(change: Change): Doc | undefined {
    const event = eventOf(change, this.watch);
    const [shown] = this.watch.pipeline([event]);
    if (shown === undefined || compare(shown.get('_id'), event.get('_id')) === 0) return shown;
    throw new MongoError(
      'ChangeStreamFatalError',
      'Encountered an event whose _id field, which contains the resume token, was modified by the pipeline.',
      docOf({ errorLabels: ['NonResumableChangeStreamError'] }),
    );
  }
}

function isWithin({ type, namespace, to }: Change, scope: string): boolean {
  if (type === 'invalidate') return namespace === scope;
  if (scope === '') return !/^(admin|config|local)(\.|$)/.test(namespace);
  return [namespace, to].some((name) => name === scope || name?.split('.')[0] === scope);
}

function tokenOf(position: bigint): Doc {
  return docOf({ _data: TOKEN_PREFIX + position.toString(16).toUpperCase().padStart(TOKEN_DIGITS, '0') });
}

/** @throws MongoError */
export function positionOf(token: Doc): bigint {
  const data = token.get('_data');
  if (typeof data !== 'string')
    throw new MongoError(40_647, 'Bad resume token: _data of missing or of wrong type.');
  if (!/^[\dA-F]+$/i.test(data) || data.length !== TOKEN_PREFIX.length + TOKEN_DIGITS)
    throw new MongoError('FailedToParse', 'resume token string was not a valid hex string');
  return BigInt(`0x${data.slice(TOKEN_PREFIX.length)}`);
}

function eventOf(change: Change, watch: Watch): Doc {
  const { position, type, namespace, to, before, after } = change;
  const id = (after ?? before)?.get('_id');
  return docOf({
    _id: tokenOf(position),
    ...Object.fromEntries(change.transaction ?? []),
    to: to === undefined ? undefined : namesOf(to),
    operationType: type,
    clusterTime: new Timestamp(timeOf(position)),
    wallTime: change.wallTime,
    fullDocument: type === 'update' ? updated(change, watch) : after,
    ns: type === 'invalidate' ? undefined : namesOf(namespace),
    documentKey: id === undefined ? undefined : docOf({ _id: id }),
    updateDescription: change.updateDescription,
    fullDocumentBeforeChange: before && imageOf(change, before, watch.fullDocumentBeforeChange),
  });
}

function updated(change: Change, watch: Watch): Doc | null | undefined {
  const { fullDocument } = watch;
  if (fullDocument === 'updateLookup')
    return watch.lookUp(change.namespace, change.after!.get('_id')!) ?? null;
  return imageOf(change, change.after!, fullDocument === 'default' ? 'off' : fullDocument);
}

function imageOf(change: Change, doc: Doc, mode: Watch['fullDocumentBeforeChange']): Doc | null | undefined {
  if (mode === 'off') return undefined;
  if (change.keepsImages === true) return doc;
  if (mode === 'whenAvailable') return null;
  throw new MongoError(
    'NoMatchingDocument',
    `Change stream was configured to require an image, but ${change.namespace} has no changeStreamPreAndPostImages`,
  );
}

function namesOf(namespace: string): Doc {
  const [db, ...rest] = namespace.split('.');
  return docOf({ db, coll: rest.length > 0 ? rest.join('.') : undefined });
}
