/** The details that findings in programs have. `reports/programs/layer.ts` says how reports treat them. */
import type { CardCause, CardLimit } from './data/card.ts';

export interface StuckEdit {
  /** The host of a replica that is wrong. */
  readonly replica: number;
  /** The hosts of all replicas, if their states differ in another way than by a lost or a doubled edit. */
  readonly differing?: readonly number[];
  /** Missing if the replica never opened, or if the difference names no edit. */
  readonly edit?: { readonly id: string; readonly author: number; readonly at: number };
}

/** The ids of the read and the write, whose stacks locate the bug, and their data. */
export interface RacingRequests {
  readonly requests: readonly [string, string];
  readonly data: string;
}

declare module '../finding.ts' {
  interface Details {
    /** A mistake of a report card, and what tells its cause from others. */
    card: { readonly card: CardCause };
    /**
     * A report card counts this as a limit of all such locks, as when a lease expires during a pause. It
     * fails a run only if the plan asks for it, as its own repro does.
     */
    limit: { readonly limit: CardLimit };
    /** For `converges()`: the replica that its timeline follows, and the edit. */
    sync: { readonly stuck: StuckEdit };
    /** `data` is the table or the group of keys. */
    'lost-update': { readonly data: string; readonly racing?: RacingRequests };
  }
}
