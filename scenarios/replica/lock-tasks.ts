/**
 * Runs work under a lock in a world with the same logic as the client library: `withLock`
 * (core/client/held-lock.ts) acquires, renews, starts work and gives up. Each of its operations is part of
 * the history.
 *
 * A planned turn is `{ f: 'withLock', lock, holder, waitUs, ttlUs?, steps,
 * stepUs, key, value, again?, abortAfterUs? }`. While it holds the lock it starts `steps` pieces of work,
 * `stepUs` apart. Each writes the key under the token, and none starts after the deadline. The turn ends with
 * `{ end, started }`.
 */
import { assert } from '../../core/assert.ts';
import { never } from '../../core/never.ts';
import type { Client, ClientOperation, Sent } from '../../core/client/client.ts';
import { HeldLock, type LockClient, type LockEnd } from '../../core/client/held-lock.ts';
import type { Outcome } from '../../core/observe.ts';
import type { Ports } from '../../core/ports.ts';
import type { Ask, Done } from '../engine/author/scenario.ts';

/** One turn under a lock. Times are in microseconds. */
export interface TurnOperation {
  readonly f: 'withLock';
  readonly lock: string;
  readonly holder: string;
  readonly waitUs: number;
  readonly ttlUs?: number;
  readonly steps: number;
  readonly stepUs: number;
  readonly key: string;
  /** First of `steps` values that only this turn writes. */
  readonly value: number;
  /** Acquire the lock again at the first step, and release it once at the next. */
  readonly again?: boolean;
  /** Abort the turn after this time: the wait, or the work if it has begun. */
  readonly abortAfterUs?: number;
}

export function isTurn(op: unknown): op is TurnOperation {
  return typeof op === 'object' && op !== null && (op as { f?: unknown }).f === 'withLock';
}

const holdingOf = ({ lock, holder }: TurnOperation): string => `${lock}\0${holder}`;

interface Turn {
  readonly id: number;
  readonly op: TurnOperation;
  readonly lock: HeldLock;
  started: number;
  nextStepUs: number;
  abortAtUs: number;
  nested: boolean;
}

/** The turns in one boot of a client host. */
export class LockTasks implements LockClient {
  readonly #ports: Ports;
  readonly #client: Client;
  readonly #done: Done;
  readonly #rhoPpm: number;
  readonly #ask: Ask;
  readonly #change: ((holder: HeldLock) => void) | undefined;
  readonly #turns: Turn[] = [];
  /** By lock and name: the holders that the group may still know, because no release has succeeded. */
  readonly #unreleased = new Set<string>();

  /** @param change plants a bug in each holder */
  constructor(
    ports: Ports,
    client: Client,
    done: Done,
    ask: Ask,
    rhoPpm: number,
    change?: (holder: HeldLock) => void,
  ) {
    this.#ports = ports;
    this.#client = client;
    this.#done = done;
    this.#rhoPpm = rhoPpm;
    this.#ask = ask;
    this.#change = change;
  }

  submit(nowUs: number, op: ClientOperation, giveUpAtUs?: number): number {
    const id = this.#ask(op);
    this.#client.submit(nowUs, id, op, giveUpAtUs);
    return id;
  }

  sessionUntilUs(session: number): number {
    return this.#client.sessionUntilUs(session, this.#rhoPpm);
  }

  start(nowUs: number, id: number, planned: TurnOperation): void {
    // The library gives each holder its own name. With the name of an earlier one, a turn would re-enter
    // that holding, and take the rest of its lease for a whole one.
    const op = this.#unreleased.has(holdingOf(planned))
      ? { ...planned, holder: `${id}-${planned.holder}` }
      : planned;
    this.#unreleased.add(holdingOf(op));
    const { lock, holder, waitUs, ttlUs, abortAfterUs = never } = op;
    const options = {
      lock,
      holder,
      waitUs,
      rhoPpm: this.#rhoPpm,
      sizes: this.#client.sizes,
    };
    const held = new HeldLock(this, ttlUs === undefined ? options : { ...options, ttlUs }, {
      held: () => {
        turn.nextStepUs = this.#ports.clock.monotonicUs();
      },
      ended: (end) => this.#ended(turn, end),
    });
    this.#change?.(held);
    const abortAtUs = abortAfterUs === never ? never : nowUs + abortAfterUs;
    const turn: Turn = { id, op, lock: held, started: 0, nextStepUs: never, abortAtUs, nested: false };
    this.#turns.push(turn);
    held.start(nowUs);
  }

  #ended(turn: Turn, end: LockEnd): void {
    if (end === 'released') this.#unreleased.delete(holdingOf(turn.op));
    turn.nextStepUs = never;
    turn.abortAtUs = never;
    this.#done(turn.id, 'ok', { end, started: turn.started });
    if (turn.op.again === true) this.#reenterTooLate(turn);
  }

  /** Work that has not noticed the end may still nest its calls. They must send nothing. */
  #reenterTooLate({ lock }: Turn): void {
    const nowUs = this.#ports.clock.monotonicUs();
    lock.again(nowUs, (granted) => assert(!granted, () => 'a holder that had ended entered its lock again'));
    lock.releaseAgain(nowUs);
  }

  /** Called when an operation of the client ends, whether it belongs to a turn or not. */
  completed(nowUs: number, id: number, outcome: Outcome, value: unknown, session: number, sent: Sent): void {
    for (const { lock } of this.#turns) lock.completed(nowUs, id, outcome, value, session, sent);
    this.#forgetEnded();
  }

  #forgetEnded(): void {
    for (let i = this.#turns.length - 1; i >= 0; i -= 1)
      if (this.#turns[i]!.lock.isOver) this.#turns.splice(i, 1);
  }

  nextWakeUs(): number {
    let next = never;
    for (const turn of this.#turns)
      next = Math.min(next, turn.lock.nextWakeUs(), turn.nextStepUs, turn.abortAtUs);
    return next;
  }

  wake(nowUs: number): void {
    for (const turn of this.#turns) {
      // Check the deadline before starting work: both may be due when a paused host resumes.
      turn.lock.wake(nowUs);
      if (nowUs >= turn.abortAtUs) this.#abort(nowUs, turn);
      if (nowUs >= turn.nextStepUs) this.#step(nowUs, turn);
    }
    this.#forgetEnded();
  }

  #abort(nowUs: number, turn: Turn): void {
    const { lock, holder } = turn.op;
    turn.abortAtUs = never;
    turn.nextStepUs = never;
    this.#ports.emit({ kind: 'waitAborted', lock, holder });
    turn.lock.abort(nowUs);
    // Several signals of a caller may abort one call. The second must do nothing.
    turn.lock.abort(nowUs);
  }

  #step(nowUs: number, turn: Turn): void {
    const { lock, op } = turn;
    if (turn.started === op.steps) {
      turn.nextStepUs = never;
      lock.release(nowUs);
      return;
    }
    if (!lock.mayStart(nowUs)) return;
    const { token } = lock;
    this.#ports.emit({ kind: 'workStarted', lock: op.lock, token });
    const guard = { lock: op.lock, token };
    this.submit(nowUs, { f: 'put', key: op.key, value: op.value + turn.started, guard });
    if (op.again === true && turn.started === 0) {
      lock.again(nowUs, (granted) => {
        turn.nested = granted;
      });
    } else if (turn.nested) {
      turn.nested = false;
      lock.releaseAgain(nowUs);
    }
    turn.started += 1;
    turn.nextStepUs = nowUs + op.stepUs;
  }
}
