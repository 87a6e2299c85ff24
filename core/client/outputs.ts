/** The output of a client: messages, and the outcomes of its operations. */
import type { ClientMessage } from '../client-messages.ts';
import { defined } from '../assert.ts';
import type { Operation } from '../machine/operations.ts';
import type { Outcome } from '../observe.ts';

/**
 * Each number of `send` and `receive` stands for an address, and the replica that the client expects there. A
 * number always means the same address.
 */
export type Connections = ReadonlyMap<number, { readonly address: string; readonly id: number }>;

/** Receives a client's output (`drain`). */
export interface ClientOutputs {
  send(to: number, message: ClientMessage): void;
  /**
   * An operation ended; called once for each `submit`.
   * @param value of `ok`: the response; of `fail` and `info`: the last refusal as `{ error }`, or null
   * @param place log index at which the operation took effect, 0 if unknown
   * @param session of the request, 0 if it has none
   * @param number of the request in its session, 0 if it has none
   * @param sent when the request was first sent, and how long the last response took
   */
  done(
    id: number,
    outcome: Outcome,
    value: unknown,
    place: number,
    session: number,
    number: number,
    sent: Sent,
  ): void;
  /** An operation waits since the entry at `place`; called once for each wait. */
  waits?(id: number, place: number): void;
  /**
   * The client began an operation of its own, to withdraw an acquire. A history of operations needs these
   * too.
   * @returns a function that is told how the operation ended
   */
  began?(op: Operation): OwnEnded;
  /** The group has ended the session, with its locks, participants and ephemeral keys. */
  sessionLost?(session: number): void;
  /** A client that follows the members wants these connections, and no others. */
  connect?(wanted: Connections): void;
}

/** Receives the end of an operation that the client began itself. The parameters are those of `done`. */
export type OwnEnded = (
  outcome: Outcome,
  value: unknown,
  place: number,
  session: number,
  number: number,
) => void;

/** An operation that the client began itself. */
export interface OwnOperation {
  /** Set when its beginning is drained. */
  ended: OwnEnded | undefined;
}

/** Times of a request in microseconds on the client's monotonic clock; −1 for none. */
export interface Sent {
  /** When the first attempt was sent: the start of a lease that the request grants or renews. */
  readonly firstUs: number;
  /** Time between the attempt that was answered last and its response. */
  readonly roundTripUs: number;
}

/** Keeps the output until the client is drained. */
export class OutputQueue {
  readonly #messages: { readonly to: number; readonly message: ClientMessage }[] = [];
  readonly #waits: { readonly id: number; readonly place: number }[] = [];
  /** Completions, and reports of the client's own operations, in their order. */
  readonly #completions: (Parameters<ClientOutputs['done']> | ((outputs: ClientOutputs) => void))[] = [];
  /** Each change is delivered: a connection that was dropped and is wanted again must be made anew. */
  readonly #connections: Connections[] = [];

  connect(wanted: Connections): void {
    this.#connections.push(wanted);
  }

  send(to: number, message: ClientMessage): void {
    this.#messages.push({ to, message });
  }

  waits(id: number, place: number): void {
    this.#waits.push({ id, place });
  }

  done(...completion: Parameters<ClientOutputs['done']>): void {
    this.#completions.push(completion);
  }

  sessionLost(session: number): void {
    this.#completions.push((outputs) => outputs.sessionLost?.(session));
  }

  began(op: Operation): OwnOperation {
    const own: OwnOperation = { ended: undefined };
    this.#completions.push((outputs) => (own.ended = outputs.began?.(op)));
    return own;
  }

  ended(own: OwnOperation, ...end: Parameters<OwnEnded>): void {
    this.#completions.push(() => own.ended?.(...end));
  }

  drain(outputs: ClientOutputs): void {
    const messages = this.#messages;
    const waits = this.#waits;
    for (;;) {
      while (this.#connections.length > 0) {
        const wanted = defined(this.#connections.shift(), 'the queue is not empty');
        outputs.connect?.(wanted);
      }
      for (const { to, message } of messages) outputs.send(to, message);
      while (messages.length > 0) messages.pop();
      for (const { id, place } of waits) outputs.waits?.(id, place);
      while (waits.length > 0) waits.pop();
      // Remove it first: `done` may submit the next operation, and call `drain` again.
      const completion = this.#completions.shift();
      if (completion === undefined) return;
      if (typeof completion === 'function') completion(outputs);
      else outputs.done(...completion);
    }
  }
}
