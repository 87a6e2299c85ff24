/**
 * Transitions of the replicated machine in the order of the log. Every replica observes each transition when
 * it applies the entry. The first one to apply an entry is enough, and its observations come in order: no
 * replica applies an entry before its predecessors, and a snapshot covers only what some replica has applied.
 * Another property (state-machine-safety) checks that the replicas agree.
 */
import type { Envelope } from '../core/observe.ts';

/** Separates the first observation of each log index from those of the other replicas. */
export class LogOrder {
  /** The highest index so far. */
  top = 0;
  private node = -1;
  private boot = 0;

  /**
   * All transitions of an entry come from one replica, in one event, so several observations can be first.
   */
  isFirst(index: number, envelope: Envelope): boolean {
    if (index > this.top) {
      this.top = index;
      this.node = envelope.node;
      this.boot = envelope.boot;
      return true;
    }
    return index === this.top && envelope.node === this.node && envelope.boot === this.boot;
  }

  /** A handler that gets only first observations. */
  first<O extends { readonly index: number }>(
    handle: (o: O, e: Envelope) => void,
  ): (o: O, e: Envelope) => void {
    return (o, e) => {
      if (this.isFirst(o.index, e)) handle(o, e);
    };
  }
}
