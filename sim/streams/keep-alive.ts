/**
 * Probes a silent peer if a program wants that (SO_KEEPALIVE). Otherwise an end that only waits never notices
 * that its peer has lost power.
 */
import type { Alarm } from './connection.ts';

/** `TCP_KEEPIDLE`, `TCP_KEEPINTVL`, `TCP_KEEPCNT` and `TCP_USER_TIMEOUT` of tcp(7). */
export interface Probing {
  readonly idleUs: number;
  readonly intervalUs: number;
  readonly probes: number;
  /** How long data or probes may stay without an answer. It replaces their counts; 0: none. */
  readonly userTimeoutUs: number;
}

/** As Node sets them. */
export function probingAfter(idleUs: number): Probing {
  return { idleUs, intervalUs: 1_000_000, probes: 10, userTimeoutUs: 0 };
}

/** The connection that is kept alive. */
export interface Probed {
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
  readonly #probing: Probing;
  #alarm: Alarm;
  /** Whether something has arrived since the last look. */
  #hasReceived = false;
  #asked = 0;

  constructor(connection: Probed, probing: Probing) {
    this.#connection = connection;
    this.#probing = probing;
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
      if (this.#hasAskedEnough()) return this.#connection.giveUp();
      this.#asked += 1;
      this.#connection.ask();
    }
    this.#alarm = this.#connection.later(waitUs > 0 ? waitUs : this.#probing.intervalUs, () => this.#look());
  }

  #hasAskedEnough(): boolean {
    const { probes, userTimeoutUs } = this.#probing;
    if (userTimeoutUs === 0) return this.#asked === probes;
    return this.#asked > 0 && this.#connection.silentUs() >= userTimeoutUs;
  }

  /** Until the next probe. */
  #waitUs(): number {
    const connection = this.#connection;
    // Retransmission decides when such a connection ends (tcp_keepalive_timer in Linux).
    if (connection.isSending()) return this.#probing.idleUs;
    return this.#hasReceived ? this.#restOfIdleUs() : 0;
  }

  #restOfIdleUs(): number {
    return Math.max(0, this.#probing.idleUs - this.#connection.silentUs());
  }
}
