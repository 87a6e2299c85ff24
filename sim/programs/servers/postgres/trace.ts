/** In a recorded run: tells which statements a client sends, and what they return. */
import type { Tracer } from '../../index.ts';
import type { ParsedStatement } from './facts.ts';
import { formatAnswer, formatNotification, resultIn, statementIn } from './wire.ts';
import { simulator } from '../simulator.ts';
import type { Message } from './protocol.ts';
import { messagesOf } from './protocol.ts';

export interface TracedStatement {
  /** The id of the request. */
  readonly id: string;
  /** Empty unless the client has prepared it under a name. */
  readonly name: string;
  readonly text: string;
}

export class Trace {
  readonly #tracer: Tracer<ParsedStatement>;
  readonly #socket: object;
  /** Texts of prepared statements, by name. */
  readonly #prepared = new Map<string, string>();
  /** The names of their results' columns. */
  readonly #columns = new Map<string, readonly string[]>();
  /** The first request of this connection. No other one has it. */
  #session: string | null = null;
  /** By their messages. */
  readonly #requests = new WeakMap<readonly Message[], TracedStatement>();

  /** Null if the run is not recorded. */
  static here(socket: object): Trace | null {
    const tracer = simulator()?.tracer;
    return tracer ? new Trace(tracer, socket) : null;
  }

  constructor(tracer: Tracer, socket: object) {
    this.#tracer = tracer;
    this.#socket = socket;
  }

  /** @param after the number of bytes that have arrived after the messages */
  heard(batch: readonly Message[], after: number): void {
    const bytes = Buffer.concat(batch.map((one) => one.bytes));
    const statement = statementIn(bytes);
    if (statement === null) return;
    const { name, text, values } = statement;
    if (text !== null) {
      this.#prepared.set(name, text);
      this.#columns.delete(name);
    }
    const whole = text ?? this.#prepared.get(name) ?? '';
    const isPreparation = !batch.some(({ type }) => type === 'Q' || type === 'B');
    const parsed = { text: whole, values, ...(isPreparation && { isPreparation }) };
    const id = this.#tracer.take(this.#socket, parsed, bytes.length + after);
    this.#requests.set(batch, { id, name, text: whole });
  }

  /** Undefined: the messages contain no statement. */
  statementOf(batch: readonly Message[]): TracedStatement | undefined {
    return this.#requests.get(batch);
  }

  /**
   * Call it when a statement has run, before its answer is sent.
   * @param state of the transaction, as in `ReadyForQuery`
   * @param touched how often it wrote or locked a row, if that is known
   */
  ran(batch: readonly Message[], answer: Uint8Array, state: string, touched?: number): void {
    const request = this.#requests.get(batch);
    if (request === undefined) return;
    const { id, name } = request;
    const result = resultIn(answer, this.#columns.get(name) ?? []);
    this.#columns.set(name, result.columns);
    this.#session ??= id;
    this.#tracer.ran(id, this.#session, result, state !== 'I', touched);
  }

  /** The statement gives way. @param row at which a trigger has stopped it */
  pauses(batch: readonly Message[], row?: number): void {
    const request = this.#requests.get(batch);
    if (request !== undefined) this.#tracer.pauses(request.id, row);
  }

  /** The statement has met locks of other connections. */
  waits(batch: readonly Message[], holders: readonly Trace[]): void {
    const request = this.#requests.get(batch);
    const sockets = holders.map((one) => one.#socket);
    if (request !== undefined) this.#tracer.waits(request.id, sockets);
  }

  /** Call it before the last part of the answer is written. @param length of that part */
  answered(batch: readonly Message[], answer: Uint8Array, length: number): void {
    const request = this.#requests.get(batch);
    if (request !== undefined) this.#tracer.answer(this.#socket, request.id, formatAnswer(answer), length);
  }

  /**
   * Call it before data is written that may contain notifications.
   * @param by the request that has committed them; null: unknown
   */
  notifies(data: Uint8Array, by: string | null): void {
    let ahead = 0;
    for (const { type, bytes } of messagesOf(data)) {
      ahead += bytes.length;
      if (type === 'A') this.#tracer.push(this.#socket, by, formatNotification(bytes), ahead);
    }
  }
}
