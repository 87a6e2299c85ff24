/** In a recorded run: tells which statements a client sends, and what they return. */
import type { Tracer } from '../../guest/index.ts';
import { formatAnswer, resultIn, statementIn } from '../../wire/postgres.ts';
import { simulator } from '../simulator.ts';
import type { Message } from './protocol.ts';

export interface TracedStatement {
  /** The id of the request. */
  readonly id: string;
  /** Empty unless the client has prepared it under a name. */
  readonly name: string;
  readonly text: string;
}

export class Trace {
  readonly #tracer: Tracer;
  /** Texts of prepared statements, by name. */
  readonly #prepared = new Map<string, string>();
  /** The names of their results' columns. */
  readonly #columns = new Map<string, readonly string[]>();
  /** The first request of this connection. No other one has it. */
  #session: string | null = null;
  /** By their messages. */
  readonly #requests = new WeakMap<readonly Message[], TracedStatement>();

  /** Null if the run is not recorded. */
  static here(): Trace | null {
    const tracer = simulator()?.tracer;
    return tracer ? new Trace(tracer) : null;
  }

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  heard(socket: object, batch: readonly Message[]): void {
    const statement = statementIn(Buffer.concat(batch.map(({ bytes }) => bytes)));
    if (statement === null) return;
    const { name, text, values } = statement;
    if (text !== null) {
      this.#prepared.set(name, text);
      this.#columns.delete(name);
    }
    const whole = text ?? this.#prepared.get(name) ?? '';
    const id = this.#tracer.take(socket, 'postgres', whole, values, 1);
    this.#requests.set(batch, { id, name, text: whole });
  }

  /** Undefined: the messages contain no statement. */
  statementOf(batch: readonly Message[]): TracedStatement | undefined {
    return this.#requests.get(batch);
  }

  /**
   * Call it when a statement has run, before its answer is sent.
   * @param state of the transaction, as in `ReadyForQuery`
   */
  ran(batch: readonly Message[], answer: Uint8Array, state: string): void {
    const request = this.#requests.get(batch);
    if (request === undefined) return;
    const { id, name } = request;
    const result = resultIn(answer, this.#columns.get(name) ?? []);
    this.#columns.set(name, result.columns);
    this.#session ??= id;
    this.#tracer.ran(id, this.#session, result, state !== 'I');
  }

  answered(batch: readonly Message[], answer: Uint8Array): void {
    const request = this.#requests.get(batch);
    if (request !== undefined) this.#tracer.answer(request.id, formatAnswer(answer));
  }
}
