/**
 * `idle_in_transaction_session_timeout` and `idle_session_timeout` of one connection. Only they free the
 * locks and the backend of a client that has vanished. PostgreSQL's own timers would end the process, which
 * all connections share here.
 */
import type { Socket } from 'node:net';
import { refusal } from './protocol.ts';

const inTransaction = {
  setting: 'idle_in_transaction_session_timeout',
  code: '25P03',
  name: 'idle-in-transaction',
};
const outside = { setting: 'idle_session_timeout', code: '57P05', name: 'idle-session' };

const unitsMs: { readonly [unit: string]: number } = {
  ms: 1,
  s: 1_000,
  min: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

export class IdleLimits {
  /** Those of the client's start message. */
  settings: ReadonlyMap<string, string> = new Map();
  readonly #socket: Socket;
  #timer: NodeJS.Timeout | undefined;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** The server waits for the next statement. @param state of the transaction; `I`: there is none */
  start(state: string): void {
    const { setting, code, name } = state === 'I' ? outside : inTransaction;
    const ms = millisecondsOf(this.settings.get(setting) ?? '0');
    if (ms === 0) return;
    this.#timer = setTimeout(() => {
      this.#socket.write(refusal(code, `terminating connection due to ${name} timeout`));
      this.#socket.destroy();
    }, ms);
  }

  stop(): void {
    clearTimeout(this.#timer);
  }
}

/** @param text `5000`, `5s`, `1min`. @returns 0 if it is no time */
function millisecondsOf(text: string): number {
  const [, number = '0', unit = 'ms'] = /^([\d.]+)\s*(ms|s|min|h|d)?$/.exec(text.trim()) ?? [];
  return Number(number) * unitsMs[unit]! || 0;
}
