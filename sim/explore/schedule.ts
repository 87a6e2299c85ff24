/**
 * A schedule decides the order of events, instead of the delays of a plan: the baseline order, with a few
 * deviations.
 *
 * In the baseline order, messages arrive, fsyncs end and hosts boot in the order in which that was asked for,
 * and no time passes meanwhile. When nothing of that is left, the earliest timer fires, and time moves to its
 * deadline. Clocks do not drift. A timer may be late, never early.
 */

/**
 * One deviation. `point` counts the decisions of a run, from 0: every event is one, and every deviation
 * without an event.
 */
export type Deviation =
  /** The message that is next is lost. */
  | { readonly point: number; readonly kind: 'lost'; readonly host: number }
  /**
   * With `until`, the message that is next is held back while all hosts and timers go on, and arrives at that
   * point. Without it, the next event of this host comes after everything else that waits for the host now.
   */
  | { readonly point: number; readonly kind: 'overtaken'; readonly host: number; readonly until?: number }
  /** This timer fires now: before what is next for its host, or before timers that are due earlier. */
  | { readonly point: number; readonly kind: 'timeout'; readonly host: number; readonly key: number }
  /** This host, which is down, starts now. */
  | { readonly point: number; readonly kind: 'restart'; readonly host: number }
  /**
   * This server loses power, and with it all that no fsync has covered. It starts again when another server
   * crashes. `unsent`: what it has sent and has not arrived is lost as well.
   */
  | { readonly point: number; readonly kind: 'crash'; readonly host: number; readonly unsent: boolean };

/** The order of events of a run, as part of its plan. */
export interface Schedule {
  /** In order of their points. */
  readonly deviations: readonly Deviation[];
  /**
   * The run ends this many events after the last deviation, or after the last held message has arrived.
   * Without any deviation, they count from when all hosts have booted.
   */
  readonly events: number;
}

/** Whether this deviation holds a message back until a later point. */
export function holdsMessage(deviation: Deviation): deviation is Deviation & { readonly until: number } {
  return deviation.kind === 'overtaken' && deviation.until !== undefined;
}
