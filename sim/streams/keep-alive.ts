/**
 * Probes a silent peer if a program wants that (SO_KEEPALIVE). Otherwise an end that only waits never notices
 * that its peer has lost power.
 */
import type { Alarm } from './connection.ts';

/** The number of probes and their interval, as Node sets them. */
const QUESTIONS_MAX = 10;
const QUESTION_US = 1_000_000;

/** The connection that is kept alive. */
export interface Probed {
  /** See `WorldPlan.tcpVersion`. */
  readonly isFirstVersion: boolean;
  /** How long ago the last segment arrived. */
  silentUs(): number;
  later(us: number, callback: () => void): Alarm;
  /** Whether it has data that the peer has not acknowledged. */
  isSending(): boolean;
  ask(): void;
  giveUp(): void;
}

export class KeepAlive {
  readonly #connection: Probed;
  readonly #idleUs: number;
  #alarm: Alarm;
  /** Whether something has arrived since the last look. */
  #hasReceived = false;
  #asked = 0;

  constructor(connection: Probed, idleUs: number) {
    this.#connection = connection;
    this.#idleUs = idleUs;
    this.#alarm = connection.later(this.#restOfIdleUs(), () => this.#look());
  }

  heard(): void {
    this.#hasReceived = true;
    this.#asked = 0;
  }

  stop(): void {
    this.#alarm.cancel();
  }

  #look(): void {
    const waitUs = this.#waitUs();
    this.#hasReceived = false;
    if (waitUs === 0) {
      if (this.#asked === QUESTIONS_MAX) return this.#connection.giveUp();
      this.#asked += 1;
      this.#connection.ask();
    }
    this.#alarm = this.#connection.later(waitUs > 0 ? waitUs : QUESTION_US, () => this.#look());
  }

  /** Until the next probe. */
  #waitUs(): number {
    const connection = this.#connection;
    // Retransmission decides when such a connection ends (tcp_keepalive_timer in Linux).
    if (!connection.isFirstVersion && connection.isSending()) return this.#idleUs;
    return this.#hasReceived ? this.#restOfIdleUs() : 0;
  }

  #restOfIdleUs(): number {
    const connection = this.#connection;
    return connection.isFirstVersion ? this.#idleUs : Math.max(0, this.#idleUs - connection.silentUs());
  }
}
