/**
 * One client of a PostgreSQL server. Its messages go to its own backend. It gets answers when the data is
 * durable.
 */
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { simulator } from '../simulator.ts';
import { HigherIsolation } from './higher-isolation.ts';
import type { Server } from './host.ts';
import { IdleLimits } from './idle-limits.ts';
import { conditionOf, FIRST_PID, refusalOf, waitIn } from './lock-errors.ts';
import type { LockWaits, Outcome } from './locks.ts';
import type { Message } from './protocol.ts';
import * as protocol from './protocol.ts';
import { Trace } from './trace.ts';

const SSL_REQUEST = 80_877_103;
const GSS_REQUEST = 80_877_104;
/** A batch ends with one of these messages: simple query, function call, sync, flush. */
const LAST = 'QFSH';
/**
 * Settings that belong to the connection itself, and those that would end the process of an idle one, which
 * all connections share here.
 */
const fixed = [
  ...['user', 'database', 'replication', 'client_encoding'],
  ...['idle_in_transaction_session_timeout', 'idle_session_timeout', 'transaction_timeout'],
];
const SAVEPOINT = 'stormglass_statement';
/** How long a transaction waits for its turn in a trial. */
const TURN_MS = 1_000;

export interface ServerState {
  readonly server: Server;
  readonly locks: LockWaits;
  readonly connections: Set<Connection>;
  /** Makes committed data durable. */
  readonly commit: () => Promise<void>;
}

export class Connection {
  readonly #server: ServerState;
  readonly #socket: Socket;
  readonly #backend: number;
  readonly #reader = new protocol.MessageReader();
  readonly #batches: Message[][] = [];
  #batch: Message[] = [];
  #isAnswering = false;
  #isGone = false;
  #state = 'I';
  #listens = false;
  readonly #trace: Trace | null;
  readonly #isolation: HigherIsolation;
  readonly #idleLimits: IdleLimits;

  /** @param release called when its backend is free again */
  constructor(state: ServerState, socket: Socket, backend: number, release: () => void) {
    this.#server = state;
    this.#socket = socket;
    this.#backend = backend;
    this.#trace = Trace.here(socket);
    this.#isolation = new HigherIsolation(state.server.trial, (bytes) => void this.#run(bytes));
    this.#idleLimits = new IdleLimits(socket);
    state.connections.add(this);
    socket.setNoDelay(true);
    socket.on('data', (data) => this.#onData(data));
    socket.on('error', () => undefined);
    socket.on('close', () => {
      this.#isGone = true;
      this.#idleLimits.stop();
      state.locks.forget(backend);
      if (!this.#isAnswering) this.#end();
    });
    this.#release = release;
  }
  readonly #release: () => void;

  #onData(data: Buffer): void {
    const messages = this.#reader.read(data);
    let after = messages.reduce((sum, { bytes }) => sum + bytes.length, this.#reader.left);
    for (const one of messages) {
      after -= one.bytes.length;
      if (one.type === 'X') {
        this.#socket.end();
        return;
      }
      const code = one.type === '' ? one.bytes.readInt32BE(4) : 0;
      if (code === SSL_REQUEST || code === GSS_REQUEST) {
        this.#socket.write('N');
        continue;
      }
      this.#batch.push(one);
      if (one.type !== '' && !LAST.includes(one.type)) continue;
      this.#trace?.heard(this.#batch, after);
      this.#batches.push(this.#batch);
      this.#batch = [];
    }
    if (!this.#isAnswering) void this.#answerAll();
  }

  async #answerAll(): Promise<void> {
    this.#isAnswering = true;
    this.#idleLimits.stop();
    for (
      let batch = this.#batches.shift();
      batch !== undefined && !this.#isGone;
      batch = this.#batches.shift()
    )
      this.#socket.write(batch[0]!.type === '' ? this.#start(batch[0]!.bytes) : await this.#traced(batch));
    this.#isAnswering = false;
    if (this.#isGone) this.#end();
    else this.#idleLimits.start(this.#state);
  }

  #start(start: Buffer): Uint8Array {
    const settings = new Map(protocol.startSettings(start));
    if (!settings.get('user')) {
      this.#socket.end(protocol.refusal('28000', 'no PostgreSQL user name specified in startup packet'));
      return new Uint8Array();
    }
    this.#idleLimits.settings = settings;
    const { bytes } = this.#server.server.run(this.#backend, start);
    for (const [name, value] of settings)
      if (!fixed.includes(name))
        this.#run(protocol.query(`SELECT set_config(${quoted(name)}, ${quoted(value)}, false)`));
    this.#run(protocol.query(`SELECT setseed(${Math.random()})`));
    return bytes;
  }

  async #traced(batch: readonly Message[]): Promise<Uint8Array> {
    const answer = await this.#answer(batch);
    this.#trace?.answered(batch, answer);
    return answer;
  }

  async #answer(batch: readonly Message[]): Promise<Uint8Array> {
    const startedAtMs = Date.now();
    const bytes = Buffer.concat(batch.map((one) => one.bytes));
    // Without their types and lengths, which may look like letters before the first word.
    const text = batch.map((one) => one.bytes.toString('latin1', 5)).join(' ');
    this.#listens ||= /\blisten\b/i.test(text);
    // It would read rows while other backends need the same memory.
    if (/^.{0,99}\bcopy\b[^;']*\bfrom\s+stdin\b/is.test(text)) {
      simulator()?.noteRefusal(NO_COPY, 'Insert the rows.');
      return this.#run(protocol.query(noCopy)).bytes;
    }
    // The statement must follow the last look at once: another transaction may begin whenever this one waits.
    for (let open = this.#mustEndBefore(batch); open.size > 0; open = this.#mustEndBefore(batch)) {
      const outcome = await this.#server.locks.wait(this.#backend, open, { lockMs: TURN_MS });
      if (this.#isGone) return new Uint8Array();
      if (outcome !== 'free') break;
    }
    // Only other connections can hold locks that block this one.
    const isGuarded =
      this.#state === 'T' &&
      this.#server.connections.size > 1 &&
      !/^.{0,40}\b(savepoint|release|rollback|commit|end|abort|set\s+transaction)\b/is.test(text);
    for (;;) {
      // A statement that meets a lock is undone alone, and tried again.
      if (isGuarded) this.#run(protocol.statement(`SAVEPOINT ${SAVEPOINT}`));
      const before = this.#state;
      const answer = this.#run(bytes);
      if (!answer.isBlocked) {
        this.#trace?.ran(batch, answer.bytes, this.#state);
        this.#isolation.ran(this.#trace?.statementOf(batch), answer.messages, this.#state);
        if (isGuarded && this.#state === 'T') this.#run(protocol.statement(`RELEASE ${SAVEPOINT}`));
        if (isGuarded && this.#state === 'E') this.#failTransaction();
        if (answer.waitedMs > 0) await sleep(answer.waitedMs);
        if (answer.isDurable) await this.#server.commit();
        if (this.#state === 'I') this.#notifyOthers(true, this.#trace?.statementOf(batch)?.id);
        else if (this.#state === 'E') this.#notifyOthersLater();
        return answer.bytes;
      }
      const outcome = await this.#giveWay(answer.messages, batch, before, startedAtMs);
      if (this.#isGone) return new Uint8Array();
      if (outcome === 'free') continue;
      if (this.#state === 'T') this.#run(protocol.statement(MISTAKE));
      this.#notifyOthersLater();
      const refusal = refusalOf(outcome, protocol.errorField(answer.messages, 'W'));
      return Buffer.concat([refusal, protocol.ready(this.#state)]);
    }
  }

  /**
   * A statement has failed within its savepoint. As without one, this ends what is around it: the
   * transaction, or a savepoint of the client.
   */
  #failTransaction(): void {
    this.#run(protocol.statement(`ROLLBACK TO ${SAVEPOINT}`));
    this.#run(protocol.statement(`RELEASE ${SAVEPOINT}`));
    this.#run(protocol.statement(MISTAKE));
  }

  /** The backends whose transactions have to end before this one begins. None, except in a trial. */
  #mustEndBefore(batch: readonly Message[]): ReadonlySet<number> {
    if (!this.#isolation.beginsAlone(this.#trace?.statementOf(batch), this.#state)) return new Set();
    const others = [...this.#server.connections].filter((one) => one !== this && one.#state !== 'I');
    return new Set(others.map((one) => one.#backend));
  }

  /** Undoes a statement that met a lock, and waits for the lock. */
  #giveWay(
    answer: readonly Message[],
    batch: readonly Message[],
    before: string,
    startedAtMs: number,
  ): Promise<Outcome> {
    if (before === 'T') {
      this.#run(protocol.statement(`ROLLBACK TO ${SAVEPOINT}`));
      this.#run(protocol.statement(`RELEASE ${SAVEPOINT}`));
    } else if (this.#state !== 'I') this.#run(protocol.statement('ROLLBACK'));
    // A named statement outlives the transaction in which it was prepared, and will be prepared again.
    for (const { type, bytes } of batch) {
      const name = type === 'P' ? bytes.subarray(5, bytes.indexOf(0, 5)).toString() : '';
      if (name !== '') this.#run(Buffer.concat([protocol.message('C', `S${name}`), protocol.sync]));
    }
    const context = protocol.errorField(answer, 'W');
    const [holders, lockMs, statementMs] = protocol.firstRow(
      this.#run(
        protocol.query(`SELECT (SELECT string_agg(DISTINCT pid::text, ' ') FROM pg_locks
          WHERE granted AND pid <> pg_backend_pid() AND ${conditionOf(context)}),
          (SELECT setting FROM pg_settings WHERE name = 'lock_timeout'),
          (SELECT setting FROM pg_settings WHERE name = 'statement_timeout')`),
      ).messages,
    );
    const pids = (holders ?? '').split(' ').filter((pid) => pid !== '');
    const backends = new Set(pids.map((pid) => Number(pid) - FIRST_PID));
    if (backends.size === 0) return Promise.resolve('free');
    this.#trace?.waits(
      batch,
      [...this.#server.connections].flatMap((one) => (backends.has(one.#backend) ? one.#trace! : [])),
    );
    const leftMs = Number(statementMs) > 0 ? Math.max(1, startedAtMs + Number(statementMs) - Date.now()) : 0;
    const limits = { lockMs: Number(lockMs), statementMs: leftMs };
    return this.#server.locks.wait(this.#backend, backends, limits, waitIn(context));
  }

  #run(bytes: Uint8Array) {
    const answer = this.#server.server.run(this.#backend, bytes);
    const messages = protocol.messagesOf(answer.bytes);
    this.#state = protocol.stateAfter(messages, this.#state);
    return { ...answer, messages };
  }

  /**
   * After a transaction: its locks are free, and others may have notifications. A transaction can notify
   * without writing anything.
   * @param by in a recorded run, the request that has ended it
   */
  #notifyOthers(mayHaveNotified: boolean, by: string | null = null): void {
    this.#server.locks.released(this.#backend);
    if (mayHaveNotified) for (const other of this.#server.connections) if (other !== this) other.#notice(by);
  }

  /** An error frees the locks although the client has not rolled back yet. It gets its answer first. */
  #notifyOthersLater(): void {
    setImmediate(() => this.#notifyOthers(false));
  }

  #notice(by: string | null): void {
    if (!this.#listens || this.#isAnswering || this.#state !== 'I') return;
    const notifications = this.#run(protocol.sync).messages.filter(({ type }) => type === 'A');
    if (notifications.length === 0) return;
    const data = Buffer.concat(notifications.map(({ bytes }) => bytes));
    this.#trace?.notifies(data, by);
    this.#socket.write(data);
  }

  /** Ends the session, so that nothing of the connection is left. */
  #end(): void {
    this.#server.connections.delete(this);
    this.#run(protocol.query('ROLLBACK'));
    this.#run(protocol.query('DISCARD ALL'));
    this.#notifyOthers(false);
    this.#release();
  }
}

/** It is refused, and ends a transaction. */
const MISTAKE = '?';
const NO_COPY = 'COPY FROM STDIN cannot be simulated';
const noCopy = `DO $$ BEGIN RAISE EXCEPTION USING ERRCODE = '0A000',
  MESSAGE = '${NO_COPY}: insert the rows'; END $$`;

function quoted(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}
