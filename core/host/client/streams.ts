/** Watches and observers of elections as async iterators (core/client/ has their rules). */
import { Observer } from '../../client/election.ts';
import type { Leader } from '../../client/election.ts';
import { Watch } from '../../client/watch.ts';
import type { Change, WatchSubject } from '../../machine/change.ts';
import { isCount } from '../../machine/operation-table.ts';
import type { Outcome } from '../../observe.ts';
import type { HeldHost } from './held.ts';
import type { LastingRefusals, RefusalOptions } from './lasting-refusals.ts';
import { badArgument, OperationError, refused } from './operation-error.ts';

/** Read it with `for await`. It ends with `break`, with `close()`, with its signal, or with its client. */
export interface GroupStream<T> extends AsyncIterableIterator<T> {
  /**
   * Resolves when the group has accepted the stream, or when the stream is closed before. Nothing that
   * happens afterwards is missed.
   */
  readonly ready: Promise<void>;
  close(): void;
}

/** Where a watch begins, and when it ends. */
export interface WatchOptions extends RefusalOptions {
  /**
   * Reports the changes after this log index: the `index` of a listing or of a change, or the `version` of a
   * write. Default: the present index.
   */
  readonly after?: number;
  readonly signal?: AbortSignal;
}

type Source = Pick<Watch, 'resume' | 'pause' | 'stop' | 'completed'>;

/** A reader that is this far behind gets no more until it has caught up, which bounds the memory. */
const unreadMax = 1_000;

class Stream<T> implements GroupStream<T> {
  readonly ready: Promise<void>;
  source!: Source;
  started!: () => void;
  readonly #host: HeldHost;
  readonly #ended: () => void;
  #notStarted!: (error: Error) => void;
  #unread: T[] = [];
  /** The stream throws this after the unread items. */
  #error: Error | null = null;
  #isOver = false;
  /** Calls of `next` that wait for an item or the end. */
  #readers: (() => void)[] = [];

  constructor(host: HeldHost, ended: () => void) {
    this.#host = host;
    this.#ended = ended;
    this.ready = new Promise((resolve, reject) => {
      this.started = resolve;
      this.#notStarted = reject;
    });
    // Most callers never look at `ready`. They get the same error from `next`.
    this.ready.catch(() => {});
  }

  add(items: readonly T[]): void {
    for (const item of items) this.#unread.push(item);
    if (this.#unread.length >= unreadMax) this.source.pause();
    this.#wakeReaders();
  }

  fail(error: Error): void {
    this.#error = error;
    this.#notStarted(error);
    this.#end();
  }

  close(): void {
    this.#unread = [];
    this.#error = null;
    this.started();
    this.#end();
  }

  #end(): void {
    this.#isOver = true;
    this.source.stop();
    this.#ended();
    this.#wakeReaders();
  }

  #wakeReaders(): void {
    for (const wake of this.#readers.splice(0)) wake();
  }

  resume(): void {
    this.source.resume(this.#host.nowUs());
    this.#host.changed();
  }

  async next(): Promise<IteratorResult<T, undefined>> {
    while (this.#unread.length === 0 && !this.#isOver) {
      const woken = new Promise<void>((resolve) => this.#readers.push(resolve));
      this.resume();
      await woken;
    }
    if (this.#unread.length > 0) return { done: false, value: this.#unread.shift() as T };
    const error = this.#error;
    this.#error = null;
    if (error !== null) throw error;
    return { done: true, value: undefined };
  }

  return(): Promise<IteratorResult<T, undefined>> {
    this.close();
    return Promise.resolve({ done: true, value: undefined });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}

/** All open streams of a client. */
export class Streams {
  readonly #host: HeldHost;
  readonly #refusals: LastingRefusals;
  readonly #open = new Set<Stream<unknown>>();
  /** The stream of each call in flight. */
  readonly #asking = new Map<number, Stream<unknown>>();

  constructor(host: HeldHost, refusals: LastingRefusals) {
    this.#host = host;
    this.#refusals = refusals;
  }

  /** @throws TypeError unless the subject has exactly one of `key`, `prefix` and `lock`, and `after` fits */
  watch(subject: WatchSubject, { after, ...options }: WatchOptions): GroupStream<Change> {
    requireSubject(subject);
    if (after !== undefined && !isCount(after)) {
      throw badArgument(`after is an index of the log, a whole number from 0; got ${JSON.stringify(after)}.`);
    }
    return this.#start<Change>(
      `the watch of ${JSON.stringify(subject)}`,
      options,
      (stream, client) =>
        new Watch(client, subject, after ?? null, {
          started: () => stream.started(),
          changed: (changes) => stream.add(changes),
          failed: (refusal) => stream.fail(refused('watch', refusal)),
        }),
    );
  }

  observe(election: string, options: Omit<WatchOptions, 'after'>): GroupStream<Leader | null> {
    return this.#start<Leader | null>(
      `the observer of ${election}`,
      options,
      (stream, client) =>
        new Observer(client, election, {
          leader: (leader) => {
            stream.started();
            stream.add([leader]);
          },
          failed: (refusal) => stream.fail(refused('observe', refusal)),
        }),
    );
  }

  #start<T>(
    what: string,
    { signal, ...options }: Omit<WatchOptions, 'after'>,
    make: (stream: Stream<T>, client: Pick<HeldHost, 'submit'>) => Source,
  ): Stream<T> {
    const close = (): void => stream.close();
    const ended = this.#refusals.add(what, options, (message) =>
      stream.fail(new OperationError('REFUSED', 'fail', message)),
    );
    const stream: Stream<T> = new Stream<T>(this.#host, () => {
      ended();
      this.#open.delete(stream);
      signal?.removeEventListener('abort', close);
    });
    stream.source = make(stream, {
      submit: (nowUs, query) => {
        const id = this.#host.submit(nowUs, query);
        this.#asking.set(id, stream);
        return id;
      },
    });
    this.#open.add(stream);
    signal?.addEventListener('abort', close);
    if (signal?.aborted === true) stream.close();
    else stream.resume();
    return stream;
  }

  completed(id: number, outcome: Outcome, value: unknown, place: number): void {
    const stream = this.#asking.get(id);
    if (stream === undefined) return;
    this.#asking.delete(id);
    stream.source.completed(this.#host.nowUs(), id, outcome, value, place);
  }

  close(): void {
    for (const stream of [...this.#open]) stream.close();
  }
}

function requireSubject(subject: WatchSubject): void {
  const fields = Object.entries(subject ?? {});
  const [name, text] = fields[0] ?? [];
  const isKnown = name === 'key' || name === 'prefix' || name === 'lock';
  if (fields.length === 1 && isKnown && typeof text === 'string') return;
  throw badArgument(`watch takes { key }, { prefix } or { lock }; got ${JSON.stringify(subject)}.`);
}
