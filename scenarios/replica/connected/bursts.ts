/**
 * Makes many calls of one client at the same instant, as a program does with `Promise.all`. Each call is part
 * of the history. The planned operation itself ends at once.
 */
import type { Outcome } from '../../../core/observe.ts';
import type { Ask } from '../../engine/author/scenario.ts';
import type { TurnOperation } from '../lock-tasks.ts';

export interface BurstOperation {
  readonly f: 'atOnce';
  /** `turns` wait for a few locks and write under them. `arrivals` meet at a barrier of their own. */
  readonly calls: 'reads' | 'writes' | 'turns' | 'arrivals';
  readonly count: number;
  /** First of `count` values that only this burst writes. It also names its barrier and its holders. */
  readonly value: number;
  /** How long its calls may wait for a lock, or at the barrier. */
  readonly patienceUs: number;
}

export function isBurst(op: unknown): op is BurstOperation {
  return (op as Partial<BurstOperation> | null)?.f === 'atOnce';
}

/** The turns of a burst share so many locks, so that no queue reaches its limit of 64. */
const locks = 6;
const keys = 8;

interface Joined {
  readonly creation?: number;
  readonly generation?: number;
}

export class Bursts {
  readonly #ask: Ask;
  readonly #invoke: (id: number, op: object) => void;
  /** What follows a call, if that succeeds. */
  readonly #next = new Map<number, (answer: Joined) => void>();

  constructor(ask: Ask, invoke: (id: number, op: object) => void) {
    this.#ask = ask;
    this.#invoke = invoke;
  }

  start(burst: BurstOperation): void {
    if (burst.calls === 'arrivals') return this.#meet(burst);
    for (let i = 0; i < burst.count; i += 1) this.#call(callOf(burst, i));
  }

  /** Call it whenever an operation of the client ends. */
  completed(id: number, outcome: Outcome, value: unknown): void {
    const next = this.#next.get(id);
    this.#next.delete(id);
    if (next !== undefined && outcome === 'ok' && !('error' in (value as object))) next(value as Joined);
  }

  #meet({ count, value, patienceUs }: BurstOperation): void {
    const barrier = `b${value}`;
    const create = { f: 'createBarrier', barrier, minParticipants: count, timeoutUs: patienceUs };
    this.#call(create, ({ creation }) => {
      for (let i = 0; i < count; i += 1) {
        const task = { barrier, creation, participant: `p${i}` };
        this.#call({ f: 'register', ...task }, ({ generation }) =>
          this.#call({ f: 'arrive', ...task, generation, waitUs: patienceUs }),
        );
      }
    });
  }

  #call(op: object, next?: (answer: Joined) => void): void {
    const id = this.#ask(op);
    if (next !== undefined) this.#next.set(id, next);
    this.#invoke(id, op);
  }
}

function callOf({ calls, value, patienceUs }: BurstOperation, i: number): object {
  if (calls === 'reads') return { f: 'get', key: `k${i % keys}` };
  if (calls === 'writes') return { f: 'put', key: `k${i % keys}`, value: value + i };
  const lock = `l${value}-${i % locks}`;
  const turn: TurnOperation = {
    f: 'withLock',
    lock,
    holder: `t${i}`,
    waitUs: patienceUs,
    steps: 1,
    stepUs: 20_000,
    key: `guarded/${lock}`,
    value: value + i,
  };
  return turn;
}
