/**
 * The requests that the log has told to wait, for a lock or at a barrier, and how each wait has ended. The
 * log is the witness here: a client cannot tell a long wait from one that was forgotten.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import type { Handlers, Watch, WatchContext } from '../property.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type SeenKind } from '../seen.ts';

export interface Wait {
  readonly start: SeenKind<'lockQueued' | 'barrierArrived'>;
  /** The answer, or the end of the session, which its client hears instead. Null while it waits. */
  end: SeenKind<'answeredLate' | 'barrierAnswered' | 'sessionEnded'> | null;
}

const keyOf = ({ session, number }: { readonly session: number; readonly number: number }): string =>
  `${session} ${number}`;

export class WaitBook implements Watch {
  readonly on: Handlers;
  /** By the log index at which they began. */
  readonly #all = new Map<number, Wait>();
  /** By session and number. */
  readonly #open = new Map<string, Wait>();

  private constructor() {
    const order = new LogOrder();
    const begin = order.first((o: Wait['start']['o'], e) => {
      const wait = { start: seen(o, e), end: null };
      this.#all.set(o.index, wait);
      this.#open.set(keyOf(o), wait);
    });
    this.on = {
      lockQueued: begin,
      barrierArrived: begin,
      answeredLate: order.first((o, e) => this.#end(this.openWaitOf(o), o, e)),
      // The last arrival is answered in its own entry, and never waits.
      barrierAnswered: order.first((o, e) => {
        const wait = this.openWaitOf(o);
        if (wait?.start.o.index === o.index) this.#end(wait, o, e);
      }),
      sessionEnded: order.first((o: ObservationOf<'sessionEnded'>, e) => {
        for (const wait of this.open) if (wait.start.o.session === o.session) this.#end(wait, o, e);
      }),
    };
  }

  /** Shared by all properties of a run. */
  static of(context: WatchContext): WaitBook {
    return context.shared('wait-book', () => new WaitBook());
  }

  get open(): Iterable<Wait> {
    return this.#open.values();
  }

  openWaitOf(request: { readonly session: number; readonly number: number }): Wait | undefined {
    return this.#open.get(keyOf(request));
  }

  /** @param index of the entry that began the wait, which its client is told */
  since(index: number): Wait | undefined {
    return this.#all.get(index);
  }

  #end(wait: Wait | undefined, o: NonNullable<Wait['end']>['o'], e: Envelope): void {
    if (wait === undefined) return;
    wait.end = seen(o, e);
    this.#open.delete(keyOf(wait.start.o));
  }
}

/** `for lock l0`, or `for generation 3 of barrier b`. */
export function awaitedBy({ start: { o } }: Wait): string {
  return o.kind === 'lockQueued'
    ? `for lock ${o.lock}`
    : `for generation ${o.generation} of barrier ${o.barrier}`;
}
