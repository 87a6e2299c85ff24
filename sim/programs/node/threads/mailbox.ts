/** One end of a channel between threads. It keeps its messages while its port moves to another thread. */
import type { Thread } from './thread.ts';

export interface Message {
  readonly value: unknown;
  /** The ends whose ports move with it. */
  readonly moved: readonly Mailbox[];
  /** Runs the listeners as a part of the sender's request. */
  readonly within: (work: () => void) => void;
}

/** The port that has a mailbox at present. */
export interface Reader {
  readonly thread: Thread;
  /** Until then, messages wait in the mailbox. */
  readonly isStarted: () => boolean;
  readonly receive: (message: Message) => void;
  readonly closed: () => void;
}

interface Sent {
  readonly message: Message;
  readonly from: Thread;
  readonly atUs: number;
}

export class Mailbox {
  /** Null when one of the ends has closed. */
  peer: Mailbox | null = null;
  #reader: Reader | null = null;
  readonly #messages: Sent[] = [];
  #hasPeerClosed = false;

  static pair(): readonly [Mailbox, Mailbox] {
    const [one, other] = [new Mailbox(), new Mailbox()];
    one.peer = other;
    other.peer = one;
    return [one, other];
  }

  /** @param reader null: the port is on its way to another thread */
  readBy(reader: Reader | null): void {
    this.#reader = reader;
    if (this.#hasPeerClosed) this.wake();
  }

  /** The message can be taken at once. The reader's loop hears of it a little later. */
  put(from: Thread, message: Message): void {
    this.#messages.push({ message, from, atUs: from.nowUs });
    this.#signal(from);
  }

  take(): Message | undefined {
    for (let next = this.#messages.shift(); next !== undefined; next = this.#messages.shift())
      if (next.from.livedAt(next.atUs)) return next.message;
    return undefined;
  }

  /** Schedules a callback for each message that waits. */
  wake(): void {
    if (this.#reader === null) return;
    const callbacks = this.#messages.length + (this.#hasPeerClosed ? 1 : 0);
    for (let i = 0; i < callbacks; i += 1) this.#signal(this.#reader.thread);
  }

  /** The other end closes when it has got all earlier messages. */
  close(by: Thread): void {
    const { peer } = this;
    this.peer = null;
    this.#reader = null;
    for (const { message } of this.#messages.splice(0)) for (const one of message.moved) one.close(by);
    if (peer === null) return;
    peer.peer = null;
    peer.#hasPeerClosed = true;
    peer.#signal(by);
  }

  #signal(from: Thread): void {
    const reader = this.#reader;
    if (reader === null) return;
    from.signal(reader.thread, () => {
      if (reader !== this.#reader) return;
      const message = reader.isStarted() ? this.take() : undefined;
      if (message !== undefined) reader.receive(message);
      else if (this.#hasPeerClosed && this.#messages.length === 0) reader.closed();
    });
  }
}
