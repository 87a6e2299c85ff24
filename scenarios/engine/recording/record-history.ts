/**
 * Records operations of clients on a real system, as a history for `checkLinearizable` and
 * `expectLinearizable`.
 *
 * Outcomes follow the rules of Jepsen. An answer is *ok*. An error is *unknown*, because the request may
 * still have been executed, or may be later: for example after a broken connection or a time-out. Only errors
 * that the caller declares as certain, and failed operations without an effect, are *fail*. After an unknown
 * operation, the client continues under a new process number (Jepsen's documentation of histories: "processes
 * which crash … never perform another operation").
 */
import type { Operation } from '../../../properties/history/history.ts';
import type { ModelName, OpOf, ValueOf } from '../../../properties/history/linearizability/models-by-name.ts';
import { modelNamed } from '../../../properties/history/linearizability/models-by-name.ts';
import { HistoryLog } from './history-log.ts';
import type { OpenOperation } from './history-log.ts';
import { RecordingError } from './recording-error.ts';

/**
 * The parts of a model that a recorder uses: its types, and which operations have no effect. Every `Model`
 * fits.
 */
export interface RecordedModel<Op, Value> {
  step(state: never, op: Op, value: Value | undefined): unknown;
  readOnly?(op: Op, value: Value | undefined): boolean;
}

/** How `recordHistory` checks the end of a call. */
export interface RecordOptions<Op = unknown, Value = unknown> {
  /**
   * The model that will check the history, or its name. It defines the types of operations and the default
   * for `readOnly`.
   */
  readonly model?: RecordedModel<Op, Value> | ModelName;
  /** Timeout for a response in milliseconds: more than 0, at most 2^31 − 1. Default: none. */
  readonly timeoutMs?: number;
  /**
   * Whether an error proves that the operation had no effect and never will: the server refused it, or it was
   * not sent. If in doubt, return `false`, because a wrong `true` appears as a violation of the system.
   * Default: never.
   */
  readonly failed?: (error: unknown, op: Op) => boolean;
  /**
   * Whether the operation has no effect, so that an error or a timeout counts as *fail*. Default: as the
   * model says, else none.
   */
  readonly readOnly?: (op: Op) => boolean;
  /**
   * A monotonic clock in milliseconds, with fractions. Only reports and models of leases use these times, not
   * the order of events. Default: `performance.now`.
   */
  readonly nowMs?: () => number;
  /** Most operations to record. Default: 1,000,000. */
  readonly operationsMax?: number;
}

const operationsMaxDefault = 1_000_000;
/** Longest delay of a timer in Node and browsers; a longer one would fire at once. */
const timerMsMax = 2 ** 31 - 1;

/**
 * Makes a recorder for one history. All clients must run in one thread, because the order of events is the
 * order in this thread.
 *
 * ```ts
 * const history = recordHistory({ model: 'cas-register', timeoutMs: 500 });
 * const client = history.client();
 * const value = await client.do({ f: 'read', key: 'x' }, () => store.get('x'));
 * expectLinearizable(history, 'cas-register');
 * ```
 *
 * @throws RecordingError `BAD_OPTION` if `timeoutMs` or `operationsMax` is out of bounds
 * @throws UnknownModel if there is no built-in model of that name
 */
export function recordHistory<Name extends ModelName>(
  options: RecordOptions<OpOf<Name>, ValueOf<Name>> & { readonly model: Name },
): RecordedHistory<OpOf<Name>, ValueOf<Name>>;
export function recordHistory<Op = unknown, Value = unknown>(
  options?: RecordOptions<Op, Value>,
): RecordedHistory<Op, Value>;
export function recordHistory<Op, Value>(options: RecordOptions<Op, Value> = {}): RecordedHistory<Op, Value> {
  const { timeoutMs, operationsMax = operationsMaxDefault } = options;
  if (timeoutMs !== undefined && !(timeoutMs > 0 && timeoutMs <= timerMsMax)) {
    throw new RecordingError(
      'BAD_OPTION',
      `timeoutMs is ${timeoutMs}.`,
      `Pass milliseconds: more than 0, at most ${timerMsMax}; leave it out for no timeout.`,
    );
  }
  if (!Number.isSafeInteger(operationsMax) || operationsMax < 1) {
    throw new RecordingError(
      'BAD_OPTION',
      `operationsMax is ${operationsMax}.`,
      'Pass a whole number of at least 1.',
    );
  }
  const model = typeof options.model === 'string' ? modelNamed(options.model) : options.model;
  const log = new HistoryLog<Op, Value>(options.nowMs ?? (() => performance.now()), operationsMax);
  const { readOnly = (op: Op) => model?.readOnly?.(op, undefined) === true } = options;
  return new RecordedHistory(log, { ...options, readOnly });
}

/** A history that is being recorded; made by `recordHistory`. */
export class RecordedHistory<Op = unknown, Value = unknown> {
  readonly #log: HistoryLog<Op, Value>;
  readonly #options: RecordOptions<Op, Value>;

  /** @internal */
  constructor(log: HistoryLog<Op, Value>, options: RecordOptions<Op, Value>) {
    this.#log = log;
    this.#options = options;
  }

  /**
   * Makes a client, which runs one operation at a time. For concurrent operations use several clients; they
   * may share a connection.
   */
  client(): RecordedClient<Op, Value> {
    return new RecordedClient(this.#log, this.#options);
  }

  /** The operations so far, in order of invocation. Open operations count as unknown. */
  operations(): readonly Operation<Op, Value>[] {
    return this.#log.operations();
  }
}

/** A client whose operations are recorded; made by `RecordedHistory.client`. */
export class RecordedClient<Op = unknown, Value = unknown> {
  readonly #log: HistoryLog<Op, Value>;
  readonly #options: RecordOptions<Op, Value>;
  #process: number;
  #current: OpenOperation<Op, Value> | null = null;

  /** @internal */
  constructor(log: HistoryLog<Op, Value>, options: RecordOptions<Op, Value>) {
    this.#log = log;
    this.#options = options;
    this.#process = log.newProcess();
  }

  /** The process number of its next operation. */
  get process(): number {
    return this.#process;
  }

  /**
   * Makes the call and records it. Resolves and rejects exactly like the call, so the surrounding code needs
   * no change.
   *
   * After `timeoutMs` the operation counts as unknown (or as failed, if it has no effect), and a later
   * response is ignored. The call itself is not stopped. A result of `undefined` is recorded as `null`.
   *
   * @param op the operation, in the form that the model expects
   * @param call calls the system; invoked once, immediately
   * @throws RecordingError (as a rejection) `TIMED_OUT`; `CLIENT_BUSY` and `HISTORY_FULL`, if the call was
   *   not made; `NOT_DATA` and `CLOCK_WENT_BACK`, if the call was not made or its result stays unknown
   */
  do<Result extends Value>(op: Op, call: () => Result | PromiseLike<Result>): Promise<Result>;
  /**
   * The same, for a result that has to be converted for the model.
   *
   * @param answer converts the result to the response that the model expects
   */
  do<Result>(
    op: Op,
    call: () => Result | PromiseLike<Result>,
    answer: (result: Result) => Value,
  ): Promise<Result>;
  async do<Result>(
    op: Op,
    call: () => Result | PromiseLike<Result>,
    answer: (result: Result) => Value = (result) => result as unknown as Value,
  ): Promise<Result> {
    if (this.#current !== null) throw this.#busy(op, this.#current.op);
    const open = this.#log.invoke(this.#process, op);
    this.#current = open;
    let result: Result;
    try {
      result = await this.#inTime(op, call);
    } catch (error) {
      this.#end(() => {
        if (this.#certain(error, op)) this.#log.complete(open, 'fail');
      }, open);
      throw error;
    }
    this.#end(() => this.#log.complete(open, 'ok', answer(result)), open);
    return result;
  }

  /**
   * Ends an operation. If its result stays unknown, also because `close` throws, the client gets a new
   * process number.
   */
  #end(close: () => void, open: OpenOperation<Op, Value>): void {
    try {
      close();
    } finally {
      this.#current = null;
      if (open.outcome === 'info') this.#process = this.#log.newProcess();
    }
  }

  #certain(error: unknown, op: Op): boolean {
    const { readOnly, failed } = this.#options;
    if (readOnly?.(op)) return true;
    // The server may still execute a call that timed out, whatever `failed` says.
    if (error instanceof RecordingError && error.code === 'TIMED_OUT') return false;
    return failed?.(error, op) === true;
  }

  /** The result of the call, or `TIMED_OUT`, whichever comes first. */
  async #inTime<Result>(op: Op, call: () => Result | PromiseLike<Result>): Promise<Result> {
    const { timeoutMs } = this.#options;
    if (timeoutMs === undefined) return call();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const tooLate = new Promise<never>((_, reject) => {
      timer = setTimeout(() => reject(this.#timedOut(op, timeoutMs)), timeoutMs);
    });
    try {
      // `race` also handles the loser, so a late error is not an unhandled rejection.
      return await Promise.race([call(), tooLate]);
    } finally {
      clearTimeout(timer);
    }
  }

  #busy(op: Op, current: Op): RecordingError {
    return new RecordingError(
      'CLIENT_BUSY',
      `Process ${this.#process} cannot start ${format(op)} while its ${format(current)} is open.`,
      'Await the open operation first, or use another client of the recorder. It may share the connection.',
    );
  }

  #timedOut(op: Op, timeoutMs: number): RecordingError {
    return new RecordingError(
      'TIMED_OUT',
      `Process ${this.#process} got no response to ${format(op)} within ${timeoutMs} ms.`,
      'The operation is recorded. Catch this error to continue with the client.',
    );
  }
}

/** Formats an operation that JSON may not support: large integers, cycles. */
function format(op: unknown): string {
  try {
    return JSON.stringify(op) ?? String(op);
  } catch {
    return String(op);
  }
}
