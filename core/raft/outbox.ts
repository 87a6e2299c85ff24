/** The messages that a replica sends, until the caller takes them after a step. */
import { defined } from '../assert.ts';
import type { RaftMessage } from './messages.ts';

/** Receives the messages. */
export interface Carrier {
  send(to: number, message: RaftMessage): void;
}

/** Messages to send now, in order. It reuses its arrays, so that sending allocates nothing. */
export class Outbox {
  readonly #to: number[] = [];
  readonly #messages: (RaftMessage | null)[] = [null];
  #length = 0;
  /** Sent so far: more than 0 only during `drain`, or after a carrier threw. */
  #sent = 0;

  get length(): number {
    return this.#length - this.#sent;
  }

  add(to: number, message: RaftMessage): void {
    const place = this.#length;
    this.#to[place] = to;
    this.#messages[place] = message;
    this.#length = place + 1;
  }

  /** Sends each message once, in order. If the carrier throws, the next call continues after that message. */
  drain(carrier: Carrier): void {
    while (this.#sent < this.#length) {
      const place = this.#sent;
      const message = defined(this.#messages[place], 'each message is sent once');
      this.#messages[place] = null;
      this.#sent = place + 1;
      carrier.send(defined(this.#to[place], 'each message has a receiver'), message);
    }
    this.#length = 0;
    this.#sent = 0;
  }
}
