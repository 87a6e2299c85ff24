/**
 * Numbers the states of a model, and caches the results of operations. So the search compares and stores only
 * integers. The model is called once for each operation and state, or never if it has said from which state
 * to which the operation leads.
 */
import type { Action } from './action.ts';
import { checkedStep, checkReaches, hasReachesToProve, type Step } from '../bad-model.ts';
import { identityOf, type AnyModel } from '../model.ts';
import { RecordTable } from './record-table.ts';

/** Stands for a state that is known by identity, but was not reached yet. */
const unmade = Symbol('unmade');
/** The number of states in which `reaches` of each operation is compared with `step`. */
const looksMax = 4;

export class StateTable {
  readonly #model: AnyModel;
  #states: unknown[] = [];
  #ids = new Map<string | number, number>();
  /** (state, serial number of the action) → next state, or −1. */
  #steps: RecordTable | null = null;
  #next: number[] = [];
  readonly #pair = new Int32Array(2);
  readonly #step: Step;
  readonly #isToProve: boolean;

  constructor(model: AnyModel) {
    this.#model = model;
    this.#step = checkedStep(model);
    this.#isToProve = hasReachesToProve(model);
  }

  get size(): number {
    return this.#states.length;
  }

  /** The state with this number, which must have been reached. */
  stateOf(id: number): unknown {
    return this.#states[id];
  }

  idOf(state: unknown): number {
    const id = this.named(identityOf(this.#model, state));
    if (this.#states[id] === unmade) this.#states[id] = state;
    return id;
  }

  /** The number of the state with this identity, whether it was reached or not. */
  named(identity: string | number): number {
    let id = this.#ids.get(identity);
    if (id === undefined) {
      this.#ids.set(identity, (id = this.#states.length));
      this.#states.push(unmade);
    }
    return id;
  }

  /** The state after the action; −1 if it is illegal. `state` must have been reached. */
  step(state: number, action: Action): number {
    if (this.#isToProve) this.look(state, action);
    if (action.from >= 0 && action.from !== state) return -1;
    if (action.isRead && action.from >= 0) return state;
    if (action.to >= 0) {
      if (this.#states[action.to] === unmade) {
        const made = this.#ask(state, action);
        if (made === null) return -1;
        this.#states[action.to] = made;
      }
      return action.to;
    }
    const steps = (this.#steps ??= new RecordTable(2));
    this.#pair[0] = state;
    this.#pair[1] = action.serial;
    const member = steps.add(this.#pair, 0);
    if (!steps.fresh) return this.#next[member]!;
    const next = this.#ask(state, action);
    return (this.#next[member] = next === null ? -1 : this.idOf(next));
  }

  /**
   * Compares what the model says in `reaches` with `step` in this state, a few times for each operation, so
   * that `reaches` still saves work.
   *
   * @throws BadModel if they differ
   */
  look(state: number, action: Action): void {
    if (!this.#isToProve || action.looks === looksMax || (action.from < 0 && action.to < 0)) return;
    action.looks += 1;
    checkReaches(this.#model, action, this.#states[state], this.#ask(state, action));
  }

  #ask(state: number, action: Action): unknown {
    return this.#step(this.#states[state], action.op, action.value);
  }

  /** Whether state `a` covers state `b`. */
  covers(a: number, b: number): boolean {
    return a === b || this.#model.covers?.(this.#states[a], this.#states[b]) === true;
  }

  /**
   * Forgets all states except the live ones.
   *
   * @param live numbers of the states to keep, without duplicates
   * @returns the new number by old number; −1: forgotten
   */
  compact(live: readonly number[]): Int32Array {
    const renumbered = new Int32Array(this.#states.length).fill(-1);
    const names = new Map<string | number, number>();
    const states = live.map((id, now) => {
      renumbered[id] = now;
      return this.#states[id];
    });
    for (const [name, id] of this.#ids) if (renumbered[id]! >= 0) names.set(name, renumbered[id]!);
    this.#states = states;
    this.#ids = names;
    this.#steps = null;
    this.#next = [];
    return renumbered;
  }
}
