/**
 * One client and its backend. The backend gets one batch of messages at a time, and runs whenever what it
 * waits for has come. The client gets its output when the data is durable.
 */
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Probing } from '../../../streams/keep-alive.ts';
import { simulator } from '../simulator.ts';
import { withRowLock } from './fixes/row-locks.ts';
import { HigherIsolation } from './higher-isolation.ts';
import type { Backend, Pause, Server, Step } from './host.ts';
import { limitIn } from './limits.ts';
import type { LogWriter } from './log-writer.ts';
import type { Message } from './protocol.ts';
import { messagesOf, stateAfter } from './protocol.ts';
import { Trace } from './trace.ts';
import type { Turns } from './turns.ts';

/** A batch goes on after these messages: parse, bind, describe, execute, close. */
const UNFINISHED = 'PBDEC';
/** How long a statement stops for a trigger, and how often it then looks whether the fault is over. */
const [STOP_MS, HELD_MS] = [1, 10];

export interface ServerState {
  readonly server: Server;
  /** By the ids of their backends. */
  readonly sessions: Map<number, Session>;
  readonly turns: Turns;
  /** Makes committed data durable. */
  readonly commit: () => Promise<void>;
  /** Writes to the disk without a sync. */
  readonly append: () => Promise<void>;
  readonly logWriter: LogWriter;
  readonly hasTls: boolean;
  /** The end of its recovery, as in `performance.now()`. */
  readonly readyAtMs: number;
}

export interface Sockets {
  readonly tcp: Socket;
  /** The same, or TLS over it. */
  readonly socket: Socket;
}

/** A batch that the backend works on, and its output so far. */
interface Working {
  readonly batch: readonly Message[];
  readonly output: Buffer[];
  /** The id of its request, in a recorded run. */
  readonly request: string | undefined;
  /** The row before which it stops for a trigger. */
  readonly stop: number | undefined;
  /** Whether it begins a transaction that an override lets run alone. */
  readonly isAlone: boolean;
  hasPaused: boolean;
}

export class Session {
  readonly #shared: ServerState;
  readonly #socket: Socket;
  readonly #tcp: Socket;
  readonly #backend: Backend;
  readonly #trace: Trace | null;
  readonly #isolation: HigherIsolation;
  readonly #batches: Message[][];
  #batch: Message[] = [];
  #working: Working | null = null;
  /** `ReadyForQuery` reports the state of the transaction with this letter. */
  #state = 'I';
  /** A client must know this to cancel a statement. */
  #key: Buffer | null = null;
  #isHungUp = false;
  /** Whether the backend has a reason to run, and whether `#work` is under way. */
  #isWoken = false;
  #isAtWork = false;
  /** In a recorded run, the request of another session that has woken it. */
  #wokenBy: string | null = null;
  #timer: NodeJS.Timeout | undefined;
  /** The options of its socket, as JSON. */
  #probing = '';

  constructor(state: ServerState, { tcp, socket }: Sockets, backend: Backend, start: Message) {
    this.#shared = state;
    this.#socket = socket;
    this.#tcp = tcp;
    this.#backend = backend;
    this.#batches = [[start]];
    this.#trace = Trace.here(socket);
    this.#isolation = new HigherIsolation(state.server.overrides, (bytes) => {
      backend.send(bytes);
      backend.run();
    });
    state.sessions.set(backend.pid, this);
  }

  /** Call `wake` after it. @param after the number of bytes that have arrived after the message */
  receive(message: Message, after: number): void {
    this.#batch.push(message);
    if (UNFINISHED.includes(message.type)) return;
    this.#trace?.heard(this.#batch, after);
    this.#batches.push(this.#batch);
    this.#batch = [];
  }

  /** As on a real server, a statement that waits notices it only with `client_connection_check_interval`. */
  hangUp(): void {
    this.#isHungUp = true;
    this.#passOnHangUp();
    this.wake(null);
  }

  cancel(key: Buffer): void {
    if (this.#key?.equals(key) !== true) return;
    this.#backend.cancel();
    this.wake(null);
  }

  wake(by: string | null): void {
    this.#isWoken = true;
    this.#wokenBy = by ?? this.#wokenBy;
    if (!this.#isAtWork) void this.#work();
  }

  async #work(): Promise<void> {
    this.#isAtWork = true;
    let hasSynced = false;
    while (this.#isWoken || (this.#working === null && this.#batches.length > 0)) {
      // The statement must follow the last look at once: another transaction may begin during any wait.
      while (this.#mustWaitForTurn()) if (!(await this.#shared.turns.next())) break;
      while (this.#isHeld()) await sleep(HELD_MS);
      if (this.#working === null) this.#beginBatch();
      this.#passOnHangUp();
      this.#isWoken = false;
      const step = this.#backend.run();
      const request = this.#working?.request;
      const write = this.#take(step);
      this.#probe(step.probing);
      if (step.hasUnflushedCommit) void this.#shared.logWriter.flushLater();
      if (step.busyMs >= 1) await sleep(step.busyMs);
      // After a commit has synced, a crash can still come before its answer.
      if (step.wait?.kind === 'disk' || (step.isDurable && !hasSynced)) await this.#shared.commit();
      else if (step.isDurable) await this.#shared.append();
      hasSynced = step.wait?.kind === 'disk';
      write();
      for (const pid of step.woken) this.#shared.sessions.get(pid)?.wake(request ?? null);
      // The session stays at work, so nothing wakes it again.
      if (step.wait === null) return this.#end();
      if (hasSynced) this.#isWoken = true;
      else if (this.#state === 'I') this.#shared.turns.transactionEnded();
    }
    this.#isAtWork = false;
  }

  #probe(probing: Probing | null): void {
    if (probing === null || JSON.stringify(probing) === this.#probing) return;
    this.#probing = JSON.stringify(probing);
    simulator()?.probe(this.#tcp, probing);
  }

  /** The backend reads all that the client has sent before it reads the end. */
  #passOnHangUp(): void {
    if (this.#isHungUp && this.#batches.length === 0) this.#backend.hangUp();
  }

  #beginBatch(): void {
    const batch = this.#batches.shift();
    if (batch === undefined) return;
    const traced = this.#trace?.statementOf(batch);
    const stop = traced && this.#shared.server.held.takeStop(traced.id);
    const pause: Pause | null =
      stop === undefined ? this.#drawPause(batch[0]!) : { places: 'rows', nth: stop, ms: STOP_MS };
    const { rowLocks = [] } = this.#shared.server.overrides;
    const messages = batch.map((message) => withRowLock(message, rowLocks, this.#state === 'T'));
    this.#backend.send(Buffer.concat(messages), pause);
    const isAlone = this.#isolation.beginsAlone(traced, this.#state);
    this.#working = { batch, output: [], request: traced?.id, stop, isAlone, hasPaused: false };
  }

  #drawPause({ type, bytes }: Message): Pause | null {
    const { server, sessions } = this.#shared;
    return sessions.size > 1 && type !== '' ? server.pauses.draw(bytes) : null;
  }

  /** As a process without a core, a backend that a fault holds sees signals only when it goes on. */
  #isHeld(): boolean {
    const request = this.#working?.request;
    return request !== undefined && this.#shared.server.held.isHeld(request);
  }

  /** Notes what a step has done. @returns a function that writes its output */
  #take({ bytes, wait, timeoutMs }: Step): () => void {
    const [working, trace, messages] = [this.#working, this.#trace, messagesOf(bytes)];
    const wokenBy = working === null ? this.#wokenBy : null;
    const limit = limitIn(messages);
    if (limit !== null) simulator()?.noteRefusal(limit.error, limit.instead);
    this.#wokenBy = null;
    // A backend may answer within a transaction, and then find that its client is gone.
    this.#state = stateAfter(messages, wait === null ? 'I' : this.#state);
    this.#key ??= messages.find(({ type }) => type === 'K')?.bytes.subarray(5) ?? null;
    clearTimeout(this.#timer);
    if (wait !== null && timeoutMs !== Infinity)
      this.#timer = setTimeout(() => this.wake(null), Math.ceil(timeoutMs));
    working?.output.push(bytes);
    const isAnswered = working !== null && (wait === null || wait.kind === 'client');
    const answer = isAnswered ? this.#endBatch(working) : null;
    if (working !== null && wait?.kind === 'lock') trace?.waits(working.batch, this.#tracesOf(wait.blockers));
    if (working?.hasPaused === false && wait?.kind === 'pause') {
      working.hasPaused = true;
      trace?.pauses(working.batch, working.stop);
    }
    return () => {
      if (!this.#socket.writable) return;
      trace?.notifies(bytes, wokenBy);
      if (answer !== null) trace?.answered(working!.batch, answer, bytes.length);
      if (bytes.length > 0) this.#socket.write(bytes);
    };
  }

  /** @returns its whole answer */
  #endBatch({ batch, output }: Working): Buffer {
    const answer = output.length === 1 ? output[0]! : Buffer.concat(output);
    this.#working = null;
    this.#trace?.ran(batch, answer, this.#state, this.#backend.touched());
    this.#isolation.ran(this.#trace?.statementOf(batch), answer, this.#state);
    return answer;
  }

  #tracesOf(pids: readonly number[]): Trace[] {
    return pids.flatMap((pid) => {
      const other = this.#shared.sessions.get(pid);
      return other === undefined ? [] : other.#trace!;
    });
  }

  /** Never, except with overrides. */
  #mustWaitForTurn(): boolean {
    const [next] = this.#batches;
    if (this.#working !== null || next === undefined) return false;
    if (!this.#isolation.beginsAlone(this.#trace?.statementOf(next), this.#state)) return false;
    return [...this.#shared.sessions.values()].some(
      (other) => other.#state !== 'I' || other.#working?.isAlone === true,
    );
  }

  #end(): void {
    this.#shared.sessions.delete(this.#backend.pid);
    this.#shared.turns.transactionEnded();
    this.#socket.destroySoon();
  }
}
