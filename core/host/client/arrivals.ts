/**
 * The arrivals of one client at barriers, and how they are cancelled. That takes up to two requests:
 *
 * 1. The client cancels the arrival's request. If that has not been executed yet, it never will be.
 * 2. Otherwise the client withdraws the arrival from the barrier, unless its generation has ended.
 */
import { errorOf, isOfOlderMember } from '../../client/answers.ts';
import type { ClientOperation } from '../../client/client.ts';
import { isCancelled } from '../../client/withdrawal.ts';
import type { ClientDriver, Completion } from './client-driver.ts';
import { timerMsMax } from '../clock.ts';
import { OperationError, requireDone } from './operation-error.ts';

/** How a generation ended for a participant that had arrived. */
export type ArrivalOutcome = 'tripped' | 'broken' | 'left';

type Arrive = Extract<ClientOperation, { readonly f: 'arrive' }>;

/** A caller that cancels gives the group so long to confirm. The cancel goes on without the caller. */
const cancelMs = 1_000;

export class Arrivals {
  readonly #driver: ClientDriver;
  /** The cancels under way, by barrier and participant. They never reject. */
  readonly #cancels = new Map<string, Promise<unknown>>();
  /** The driver's ids of arrivals. Many are cancelled at once, so one search notes them all. */
  readonly #ids = new WeakMap<Arrive, number>();

  constructor(driver: ClientDriver) {
    this.#driver = driver;
  }

  /** @throws OperationError */
  async arrive(asked: Arrive, signal: AbortSignal | undefined): Promise<ArrivalOutcome> {
    // A withdrawal that is still on its way would take this arrival back, too.
    const earlier = this.#cancels.get(keyOf(asked));
    if (earlier !== undefined && signal?.aborted !== true) {
      const waited = unlessAborted(earlier, signal, () => Promise.resolve());
      await within(waited, ((asked.waitUs ?? 0) + this.#driver.giveUpUs) / 1_000, () => notSent(asked));
    }
    if (signal?.aborted === true) throw cancelled(asked);
    const ending = this.#driver.execute(asked);
    const cancel = async (): Promise<ArrivalOutcome> =>
      this.#outcomeAfterCancel(asked, await this.#endAfterCancel(asked, ending));
    return unlessAborted(
      ending.then((ended) => this.#outcomeOf(ended)),
      signal,
      cancel,
    );
  }

  /**
   * It notes the cancel at once, because the caller may arrive again right after its abort.
   * @returns `null` if the arrival was taken back
   */
  #endAfterCancel(asked: Arrive, ending: Promise<Completion>): Promise<Completion | null> {
    const key = keyOf(asked);
    // The signal of a lock is aborted while the client handles an input, and cannot take another one.
    const cancelling = Promise.resolve().then(() => this.#cancel(asked, ending));
    const over = Promise.allSettled([cancelling, this.#cancels.get(key)]).then(() => {
      if (this.#cancels.get(key) === over) this.#cancels.delete(key);
    });
    this.#cancels.set(key, over);
    const last = cancelling.then((isTakenBack) => (isTakenBack ? null : ending));
    return within(last, cancelMs, () => unconfirmed(asked));
  }

  #outcomeOf({ outcome, value }: Completion): ArrivalOutcome {
    requireDone('arrive', outcome, value, this.#driver.links.problem);
    return (value as { readonly outcome: ArrivalOutcome }).outcome;
  }

  /**
   * If the generation ended before the cancel came, the caller gets its outcome like all others.
   * @param ended `null`: the arrival was taken back
   */
  #outcomeAfterCancel(asked: Arrive, ended: Completion | null): ArrivalOutcome {
    if (ended !== null && ended.outcome !== 'ok') throw unconfirmed(asked);
    const outcome = ended === null || isCancelled(ended.value) ? 'left' : this.#outcomeOf(ended);
    if (outcome === 'left') throw cancelled(asked);
    return outcome;
  }

  /** @returns whether the arrival was taken back. If not, its own answer says how it has ended */
  async #cancel(asked: Arrive, ending: Promise<Completion>): Promise<boolean> {
    const id = this.#idOf(asked);
    if (id !== undefined && isCancelled(await this.#insist({ f: 'cancelOf', id }))) return true;
    // A promise that is settled already wins the race.
    if ((await Promise.race([ending, null]))?.outcome === 'ok') return false;
    const { barrier, creation, participant, generation } = asked;
    const answer = await this.#insist({ f: 'withdraw', barrier, creation, participant, generation });
    return (answer as { readonly withdrawn?: boolean } | null)?.withdrawn === true;
  }

  #idOf(asked: Arrive): number | undefined {
    if (!this.#ids.has(asked)) for (const [id, arrival] of this.#driver.arrivals) this.#ids.set(arrival, id);
    return this.#ids.get(asked);
  }

  /**
   * Repeats an operation until the group answers.
   * @returns the answer; `null` if the client was closed
   * @throws OperationError if a member may be too old for it
   */
  async #insist(operation: ClientOperation): Promise<unknown> {
    while (!this.#driver.isClosed) {
      const { outcome, value } = await this.#driver.execute(operation);
      if (outcome === 'ok') return value;
      if (isOfOlderMember(errorOf(value) ?? '')) requireDone('cancelling an arrival', outcome, value, null);
    }
    return null;
  }
}

function keyOf({ creation, participant }: Arrive): string {
  return `${creation} ${participant}`;
}

/** Ends as `promise` does, or as `instead` does if the signal is aborted first. */
function unlessAborted<T>(
  promise: Promise<T>,
  given: AbortSignal | undefined,
  instead: () => Promise<T>,
): Promise<T> {
  if (given === undefined) return promise;
  // Node warns if more than ten arrivals listen to the caller's own signal.
  const signal = given instanceof AbortSignal ? AbortSignal.any([given]) : given;
  return new Promise((resolve) => {
    const abort = (): void => resolve(instead());
    const end = (): void => {
      signal.removeEventListener('abort', abort);
      resolve(promise);
    };
    signal.addEventListener('abort', abort);
    promise.then(end, end);
  });
}

function within<T>(promise: Promise<T>, ms: number, lateError: () => Error): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(lateError()), Math.min(ms, timerMsMax));
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

function notSent({ participant, barrier }: Arrive): OperationError {
  const why = `The group has not confirmed that the last arrival of ${participant} at ${barrier} was cancelled.`;
  return new OperationError('FAILED', 'fail', `arrive did not happen. ${why}`);
}

function cancelled({ participant, barrier }: Arrive): OperationError {
  return new OperationError(
    'CANCELLED',
    'fail',
    `the arrival of ${participant} at ${barrier} was cancelled.`,
  );
}

function unconfirmed({ participant, barrier }: Arrive): OperationError {
  return new OperationError(
    'CANCELLED',
    'info',
    `the arrival of ${participant} at ${barrier} was cancelled, but the group has not confirmed that, so it may still count. If the barrier trips meanwhile, the next arrive returns that.`,
  );
}
