/**
 * Detects work that a process leaves to the JavaScript runtime. A world handles its events synchronously, one
 * by one. A timer, a socket or a promise that a process leaves behind runs after the simulated run, if at
 * all. The world cannot see that, so it asks a `Runtime`.
 */
import type { Observation } from '../core/ports.ts';

/** How a process failed without throwing: as in the observation `threw`. */
export type HowFailed = NonNullable<Extract<Observation, { kind: 'threw' }>['how']>;

/** A failure of a process, as an error for the world. */
export class ProcessFailure extends Error {
  /** Null if the process itself threw this. */
  readonly how: HowFailed | null;
  readonly reason: string;

  constructor(how: HowFailed | null, reason: string, message = reason) {
    super(message);
    this.how = how;
    this.reason = reason;
  }
}

/** The process left work to the runtime, which would run after the simulation. */
export function notSynchronous(reason: string): ProcessFailure {
  return new ProcessFailure('not-synchronous', reason, `PROCESS_ASYNC: ${reason}`);
}

/** The event during which the work was started. */
export interface HandledEvent {
  /** One of `events.ts`. */
  readonly kind: number;
  readonly host: number;
  /** For a timer: its key. */
  readonly key: number;
}

/** Detects work that a process leaves to the runtime. */
export interface Runtime {
  /**
   * Whether there is any since the last call of `left`. A world reads this after each event, and calls `left`
   * only if it is true.
   */
  pending: boolean;
  /**
   * The work that the current event left to the runtime, as an error that says where; null if there is none.
   * It is cancelled as far as possible.
   * @throws Error if an observer left it, not the process
   */
  left(event: HandledEvent): Error | null;
}
