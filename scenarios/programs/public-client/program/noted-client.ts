/** A `GroupClient` whose calls and callbacks are noted for the checkers. */
import { GroupClient } from '../../../../core/host/client/client-promise.ts';
import { SESSION_TTL_US } from '../../../../properties/programs/client/notes.ts';
import type { CallArguments, ClientNotes, Method } from '../../../../properties/programs/client/notes.ts';
import { record } from '../../../../sim/notes.ts';

export const note: <Name extends keyof ClientNotes>(name: Name, fields: ClientNotes[Name]) => void = record;

/** An error without a code is a mistake of the client, and the checkers get its text. */
export function codeOf(error: unknown): string {
  return (error as { code?: string } | undefined)?.code ?? String(error);
}

/** What the workload gives to every function of the program. */
export interface Step {
  /** No other step of the run has this number. It tells apart the clients of a host's boots. */
  readonly number: number;
}

export class NotedClient {
  readonly group: GroupClient;
  readonly createdAtMs = performance.now();
  /** The program has called `close()` or `leave()`. */
  isEnding = false;
  isAtBarrier = false;
  readonly #id: number;
  #calls = 0;

  constructor(client: number) {
    this.#id = client;
    // With the shorter time, short faults make calls fail, too.
    const giveUpMs = client % 2 === 0 ? 5_000 : 1_500;
    note('clientCreated', { client, giveUpMs });
    this.group = new GroupClient({
      peers: process.env['PEERS']!.split(','),
      insecure: true,
      sessionTtlUs: SESSION_TTL_US + client,
      ...(giveUpMs !== 5_000 && { giveUpUs: giveUpMs * 1_000 }),
      readsAt: client % 3 === 0 ? 'any' : 'leader',
      onConnected: () => note('callback', { client, name: 'onConnected' }),
      onDisconnected: (reason) => note('callback', { client, name: 'onDisconnected', reason }),
      onSessionLost: () => note('callback', { client, name: 'onSessionLost' }),
    });
  }

  /**
   * Makes a call, and notes how it ends.
   * @param make gets the id of the call
   * @returns its result, or `undefined` if it has thrown
   */
  async call<T>(
    method: Method,
    args: CallArguments,
    make: (call: string) => T | Promise<T>,
  ): Promise<{ readonly result: T } | undefined> {
    this.#calls += 1;
    const call = `${this.#id}.${this.#calls}`;
    note('callBegan', { client: this.#id, call, method, ...args });
    try {
      const result = await make(call);
      note('callEnded', { call, result: method === 'barrier' || method === 'campaign' ? undefined : result });
      return { result };
    } catch (error) {
      note('callEnded', { call, code: codeOf(error), outcome: (error as { outcome?: string }).outcome });
      return undefined;
    }
  }
}

const STEPS_MAX = 10_000;

let current: NotedClient | undefined;
let made = 0;

/** The client of this process. Once that is ending, the next step makes its successor. */
export function clientFor({ number }: Step): NotedClient {
  // A long step may make several clients.
  if (current === undefined || current.isEnding) current = new NotedClient(number + STEPS_MAX * made++);
  return current;
}

/** @param afterMs 0: the signal is aborted before the call gets it. `null`: never */
export function cancelling(call: string, afterMs: number | null): AbortSignal {
  const controller = new AbortController();
  const cancel = (): void => {
    note('callCancelled', { call });
    controller.abort();
  };
  if (afterMs === 0) cancel();
  else if (afterMs !== null) setTimeout(cancel, afterMs);
  return controller.signal;
}

export function whenAborted(signal: AbortSignal, then: () => void): void {
  if (signal.aborted) then();
  else signal.addEventListener('abort', then);
}
