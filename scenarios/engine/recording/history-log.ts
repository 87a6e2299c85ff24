/**
 * Stores recorded operations in the order in which they begin and end.
 *
 * The order comes from a counter, not from the clock. In one thread events are sequential, but with a clock
 * in microseconds some would look concurrent. The start is counted before the call and the end after its
 * answer, so the recorded interval contains the real one. The verdict can therefore miss a violation, but
 * never report a false one.
 */
import type { Operation } from '../../../properties/history/history.ts';
import { RecordingError } from './recording-error.ts';

/** An operation that may not have ended. */
export type OpenOperation<Op, Value> = {
  -readonly [K in keyof Operation<Op, Value>]: Operation<Op, Value>[K];
} & { invokedUs: number; completedUs: number };

export class HistoryLog<Op, Value> {
  readonly #operations: OpenOperation<Op, Value>[] = [];
  readonly #operationsMax: number;
  readonly #nowMs: () => number;
  readonly #startMs: number;
  #lastMs: number;
  #position = 0;
  #processes = 0;

  constructor(nowMs: () => number, operationsMax: number) {
    this.#nowMs = nowMs;
    this.#operationsMax = operationsMax;
    this.#lastMs = -Infinity;
    this.#startMs = this.#readMs();
  }

  /** A process without operations so far. */
  newProcess(): number {
    return this.#processes++;
  }

  /** @throws RecordingError `HISTORY_FULL`, `NOT_DATA`, `CLOCK_WENT_BACK`; then nothing is recorded */
  invoke(process: number, op: Op): OpenOperation<Op, Value> {
    if (this.#operations.length >= this.#operationsMax) {
      throw new RecordingError(
        'HISTORY_FULL',
        `The recorder holds ${this.#operationsMax} operations, which is the limit (operationsMax).`,
        'Split the recording into several histories, or pass a larger operationsMax.',
      );
    }
    const kept = dataOf(op, 'The operation');
    const us = this.#readUs();
    const open: OpenOperation<Op, Value> = {
      id: this.#operations.length,
      process,
      op: kept,
      invokedAt: ++this.#position,
      completedAt: Infinity,
      outcome: 'info',
      value: undefined,
      place: 0,
      invokedUs: us,
      completedUs: Infinity,
    };
    this.#operations.push(open);
    return open;
  }

  /**
   * Ends an operation. Without this call its result stays unknown.
   * @throws RecordingError `NOT_DATA`, `CLOCK_WENT_BACK`; then the result stays unknown
   */
  complete(open: OpenOperation<Op, Value>, outcome: 'ok' | 'fail', value?: Value): void {
    const kept = outcome === 'ok' ? answerOf(value as Value) : undefined;
    open.completedUs = this.#readUs();
    open.completedAt = ++this.#position;
    open.value = kept;
    open.outcome = outcome;
  }

  /** A snapshot in order of invocation. */
  operations(): readonly Operation<Op, Value>[] {
    return this.#operations.map((open) => ({ ...open }));
  }

  #readMs(): number {
    const ms = this.#nowMs();
    if (!(ms >= this.#lastMs && ms < Infinity)) {
      const before = this.#lastMs === -Infinity ? '' : ` after ${this.#lastMs}`;
      throw new RecordingError(
        'CLOCK_WENT_BACK',
        `nowMs returned ${ms}${before}.`,
        'Use a monotonic clock, such as performance.now.',
      );
    }
    this.#lastMs = ms;
    return ms;
  }

  #readUs(): number {
    return Math.floor((this.#readMs() - this.#startMs) * 1000);
  }
}

/**
 * Converts an answer for the model. `undefined` becomes `null`, which models use for "no value": in an
 * operation, `undefined` means an unknown answer, which is always allowed.
 */
function answerOf<Value>(value: Value): Value {
  return value === undefined ? (null as Value) : dataOf(value, 'The response');
}

/** Makes a copy, so that later changes by the caller have no effect on the history. */
function dataOf<T>(value: T, what: string): T {
  if (typeof value !== 'object' && typeof value !== 'function' && typeof value !== 'symbol') return value;
  try {
    return structuredClone(value);
  } catch (error) {
    throw new RecordingError(
      'NOT_DATA',
      `${what} is not plain data: ${error instanceof Error ? error.message : String(error)}`,
      'Record only strings, numbers, booleans, null, and arrays and objects of them. Use the third argument of do to convert a response.',
      error,
    );
  }
}
