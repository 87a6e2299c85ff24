/** Tracks which participants wait at which barrier of a group. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { LogOrder } from './log-order.ts';

export class Barriers {
  /** The kinds of observations that it needs. */
  static readonly kinds = ['barrierArrived', 'barrierLeft', 'barrierTripped', 'barrierBroken'] as const;
  readonly #waiting = new Map<number, Set<string>>();
  readonly #order = new LogOrder();

  /** Participants that have arrived in the current generation of a barrier. */
  waitingAt(creation: number): ReadonlySet<string> {
    return this.#at(creation);
  }

  /** @returns whether it was new: replicas repeat what another one has reported */
  observe(o: ObservationOf<(typeof Barriers.kinds)[number]>, { seq }: Pick<Envelope, 'seq'>): boolean {
    if (!this.#order.isFirst(o.index, seq)) return false;
    const waiting = this.#at(o.creation);
    if (o.kind === 'barrierArrived') waiting.add(o.participant);
    else if (o.kind === 'barrierLeft') waiting.delete(o.participant);
    else waiting.clear();
    return true;
  }

  #at(creation: number): Set<string> {
    return this.#waiting.getOrInsertComputed(creation, () => new Set());
  }
}
