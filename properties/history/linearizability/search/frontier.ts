/**
 * The *configurations* that are possible at one point of a history, and their successors at the next return.
 * A configuration is a state and the set of open operations that already took effect. Operations take effect
 * just in time (Lowe, "Testing for linearizability", 2017): at a return, and only as far as the returning
 * operation requires. A history is linearizable if and only if a configuration survives its last return.
 *
 * These techniques keep the number of configurations small. Each is sound by itself:
 * - *absorption*: a read takes effect as soon as it is legal, because waiting gains nothing;
 * - *rank*: operations that show their version take effect in order of version;
 * - *symmetry*: operations of unknown result with the same arguments are counted, not distinguished. The
 *   count rises with each invocation. Of completed operations with the same request and answer, the one that
 *   returns first goes first: in any other order, the two could be swapped;
 * - *goals*: an operation of unknown result takes effect only directly before an operation that would
 *   otherwise be illegal, or would end in a state that does not cover this one. Without such a follower,
 *   leaving it out is at least as good;
 * - *hiding*: a blind write is invisible if another blind write follows it at once. So if one is open when
 *   another takes effect, it is remembered as *covered*: when it returns, it may count as having taken effect
 *   there;
 * - *aim*: if the model says which states operations need and leave, only operations that can lead to a
 *   needed state are tried;
 * - *dominance*: of two configurations with the same open writes applied, one covers the other if its state
 *   covers the other's, it has applied every read that the other has, and it has used no more operations of
 *   unknown result.
 *
 * If there are still too many, a *beam* limits them. From then on there are two kinds. *Sharp* configurations
 * are exact, but some are missing: if one survives, the history so far is proved. *Blurred* configurations
 * allow more than the history does: they may use plentiful operations of unknown result without limit, which
 * keeps them few. If none of them survives, the history is refuted. If only blurred ones survive, it is
 * undecided.
 */
import { Action } from './action.ts';
import { beforeField, blurField, causeField, fields, stateField, usedField } from './configuration.ts';
import { Configurations } from './configurations.ts';
import { Kinds } from './kinds.ts';
import { nameOfLike, type AnyModel } from '../model.ts';
import type { Multisets } from './multisets.ts';
import type { OpenActions } from './open-actions.ts';
import { progressEvery, type OnProgress } from './progress.ts';
import { RecordTable } from './record-table.ts';
import type { StateTable } from './state-table.ts';
import type { Bounds, Techniques } from './techniques.ts';
import { plainName, UnknownActions } from './unknown-actions.ts';

/** The memory limit for configurations visited at one return, in bytes. */
const visitedBytesMax = 128_000_000;

/**
 * Unused states and sets are forgotten at least every so many returns, so that nothing refers to operations
 * that returned.
 */
const sweepEvery = 1024;
/** The same if there are many states: with a thousand keys side by side, they take most of the memory. */
const sweepManyEvery = 64;
const manyStates = 48;
/**
 * The number of returns between two searches for operations that every configuration has used, and for
 * plentiful ones.
 */
const settleEvery = 32;

/** The outcome of a return. `spent`: a limit was reached first. */
export type Passage = 'survived' | 'refused' | 'spent';

export class Frontier {
  readonly #model: AnyModel;
  readonly #bounds: Bounds;
  readonly #use: Techniques;
  readonly #onProgress: OnProgress | undefined;
  readonly #all: Configurations;
  readonly #kinds: Kinds;
  readonly #unknown: UnknownActions;
  readonly #states: StateTable;
  readonly #open: OpenActions;
  readonly #used: Multisets;
  #words = 1;
  #stride = fields + 2;
  /** The configurations visited at one return, and the one under construction. */
  #visited = new RecordTable(this.#stride);
  #record = new Int32Array(this.#stride);
  #maxVisited: number;
  /**
   * Visited configurations by state and applied writes. Each situation points to its latest configuration,
   * and each configuration to the previous one.
   */
  #situations = new RecordTable(2);
  #situation = new Int32Array(2);
  #situationOf = 0;
  readonly #latest: number[] = [];
  readonly #earlier: number[] = [];
  /** The number of visited configurations, by situation and kind. */
  #crowds: number[] = [];
  #serial = 0;
  #expansion = 0;
  #returns = 0;
  #work = 0;
  #reportedWork = 0;

  /**
   * @param tracksUse whether to record which operations of unknown result made others possible (`spreadUse`)
   * @param from the first state; default: the model's initial state
   */
  constructor(
    model: AnyModel,
    bounds: Bounds,
    use: Techniques,
    onProgress?: OnProgress,
    tracksUse = false,
    from?: unknown,
  ) {
    this.#model = model;
    this.#bounds = bounds;
    this.#maxVisited = bounds.maxVisited;
    this.#use = use;
    this.#onProgress = onProgress;
    this.#all = new Configurations(model, from);
    this.#unknown = new UnknownActions(use.symmetry, tracksUse);
    this.#kinds = new Kinds(this.#all, this.#unknown, bounds.beam);
    this.#states = this.#all.states;
    this.#open = this.#all.open;
    this.#used = this.#all.used;
  }

  /** The number of visited configurations and of their possible successors. */
  get work(): number {
    return this.#work;
  }

  /**
   * Whether the beam was ever too narrow. A refutation is still certain, but an exact search might have found
   * an earlier one.
   */
  get wasSplit(): boolean {
    return this.#kinds.wasSplit;
  }

  /** Whether a sharp configuration is left. */
  get isProved(): boolean {
    for (let c = 0; c < this.#all.current.size; c += 1) {
      if (this.#all.current.data[c * this.#stride + blurField] === 0) return true;
    }
    return false;
  }

  /**
   * Invokes a completed operation.
   *
   * @param returns its position among the returns
   * @param isRanked whether to use its version
   */
  invoke(op: unknown, value: unknown, returns: number, isRanked = true): Action {
    const isRead = this.#model.readOnly?.(op, value) === true;
    const rank = this.#use.rank && isRanked ? (this.#model.rank?.(op, value) ?? Infinity) : Infinity;
    this.#serial += 1;
    const action = new Action(op, value, isRead && this.#use.absorption, rank, this.#serial);
    action.returns = returns;
    this.#aim(action, isRead);
    if (this.#open.open(action)) this.#widen();
    return action;
  }

  /**
   * Invokes an operation whose result will never be known.
   *
   * @param value its result if it took effect; `undefined`: any
   * @param name shared by interchangeable operations; not called if the model says from which state to which
   *   they lead
   * @returns the action that stands for all of them; `null` if it cannot have an effect
   */
  invokeUnknown(op: unknown, value: unknown, name: () => string, isRanked = true): Action | null {
    // A read without an answer needs no explanation.
    if (this.#model.readOnly?.(op, value) === true) return null;
    const rank = this.#use.rank && isRanked ? (this.#model.rank?.(op, value) ?? Infinity) : Infinity;
    this.#serial += 1;
    const one = new Action(op, value, false, rank, this.#serial);
    this.#aim(one, false);
    const action = this.#unknown.like(one, name);
    this.#open.addUnknown(action);
    return action;
  }

  /** Advances every configuration past a return. */
  return(action: Action): Passage {
    if (this.#passesAlone(action)) {
      this.#open.close(action);
      this.#returns += 1;
      if (this.#isToSweep) this.#all.sweep(this.#unknown);
      return 'survived';
    }
    const passed = this.#pass(action);
    if (passed !== 'survived') return passed;
    this.#open.close(action);
    if (this.#use.dominance) this.#work += this.#all.keepDominant();
    else this.#all.swap();
    this.#returns += 1;
    if (this.#all.current.size > this.#bounds.beam) this.#kinds.narrow();
    if (this.#kinds.isSplit && this.#returns % settleEvery === 0)
      this.#kinds.compare(this.#work, settleEvery);
    if (this.#used.size > 1 && (this.#all.current.size === 1 || this.#returns % settleEvery === 0))
      this.#all.settle(this.#unknown);
    if (this.#all.isLarge || this.#isToSweep) this.#all.sweep(this.#unknown);
    return passed;
  }

  get #isToSweep(): boolean {
    if (this.#returns % sweepManyEvery !== 0) return false;
    return this.#states.size > manyStates || this.#returns % sweepEvery === 0;
  }

  /** The states in which the refused operation was tried, without repetition. */
  possible(): readonly unknown[] {
    return this.#tried(true).map((id) => this.#states.stateOf(id));
  }

  /** More such states, to which only operations of unknown result lead, and which no answer confirms. */
  supposed(): readonly unknown[] {
    const known = new Set(this.#tried(true));
    return this.#tried(false)
      .filter((id) => !known.has(id))
      .map((id) => this.#states.stateOf(id));
  }

  #tried(isSettled: boolean): readonly number[] {
    const seen = new Set<number>();
    for (let v = 0; v < this.#visited.size; v += 1) {
      const start = v * this.#stride;
      if ((this.#visited.data[start + causeField] === 0) !== isSettled) continue;
      seen.add(this.#visited.data[start + stateField]!);
    }
    return [...seen];
  }

  /** The only possible state, if nothing is open, unknown or cut by the beam. Otherwise `undefined`. */
  get rest(): unknown {
    const { current } = this.#all;
    const isAlone = current.size === 1 && this.#open.size === 0 && this.#unknown.all.length === 0;
    return isAlone && !this.wasSplit ? this.#states.stateOf(current.data[stateField]!) : undefined;
  }

  /** Marks every operation that made a useful one possible as useful itself. */
  spreadUse(): void {
    this.#unknown.spreadUse();
  }

  /** Asks the model from which state to which the action leads. */
  #aim(action: Action, isRead: boolean): void {
    const { reaches } = this.#model;
    if (reaches === undefined || !this.#use.aim || action.rank !== Infinity) return;
    const from = reaches.from(action.op, action.value);
    if (from !== undefined) action.from = this.#states.named(from);
    const to = isRead ? undefined : reaches.to(action.op, action.value);
    if (to !== undefined) {
      action.to = this.#states.named(to);
      action.isBlind = from === undefined && this.#use.hiding;
    }
    // Compare it with `step` here: if nothing needs the state that it leaves, the search may never try it.
    this.#states.look(this.#all.current.data[stateField]!, action);
  }

  /**
   * Whether there is only one configuration and it survives unchanged: the operation took effect in it, or is
   * a read that is legal in it. Other legal reads can take effect later, as long as the state stays the same.
   */
  #passesAlone(action: Action): boolean {
    const { current } = this.#all;
    if (current.size !== 1 || action.rank !== Infinity) return false;
    const { data } = current;
    const word = fields + (action.slot >>> 5);
    const bit = 1 << (action.slot & 31);
    if ((data[word]! & bit) !== 0) {
      data[word]! &= ~bit;
    } else {
      const state = data[stateField]!;
      if (!action.isRead || this.#work >= this.#bounds.maxStates || this.#step(state, action) !== state)
        return false;
    }
    return true;
  }

  #pass(action: Action): Passage {
    const stride = this.#stride;
    const visited = this.#visited;
    const word = fields + (action.slot >>> 5);
    const bit = 1 << (action.slot & 31);
    visited.clear();
    this.#situations.clear();
    this.#crowds.length = 0;
    this.#all.survivors.clear();
    for (let c = 0; c < this.#all.current.size; c += 1) {
      for (let i = 0; i < stride; i += 1) this.#record[i] = this.#all.current.data[c * stride + i]!;
      this.#visit();
    }
    for (let v = 0; v < visited.size; v += 1) {
      this.#work += 1;
      if (this.#work - this.#reportedWork >= progressEvery) {
        this.#onProgress?.(this.#work - this.#reportedWork);
        this.#reportedWork = this.#work;
      }
      if (this.#work > this.#bounds.maxStates) return 'spent';
      const start = v * stride;
      const tookEffect = (visited.data[start + word]! & bit) !== 0;
      if (tookEffect || (visited.data[start + word + this.#words]! & bit) !== 0) {
        for (let i = 0; i < stride; i += 1) this.#record[i] = visited.data[start + i]!;
        // The returning operation was the goal.
        this.#record[beforeField] = 0;
        this.#record[causeField] = 0;
        this.#record[word]! &= ~bit;
        this.#record[word + this.#words]! &= ~bit;
        this.#all.survivors.add(this.#record, 0);
      }
      if (tookEffect) continue;
      if (visited.size < this.#maxVisited) this.#expand(start, action);
      else if (this.#bounds.beam === Infinity) return 'spent';
      else if (!this.#kinds.isSplit) {
        this.#kinds.split();
        return this.#pass(action);
      } else if (visited.data[start + blurField] === 1) this.#kinds.isLost = true;
    }
    if (this.#all.survivors.size > 0) return 'survived';
    return this.#kinds.isLost ? 'spent' : 'refused';
  }

  /** Tries every operation that can take effect next in the visited configuration at `start`. */
  #expand(start: number, returning: Action): void {
    const { ranked, writes, reads } = this.#open;
    this.#expansion += 1;
    // Checking what can wait is cheap, unless there are thousands.
    this.#work += (this.#open.size + this.#open.unknown.length) >>> 5;
    let least = Infinity;
    for (let i = 0; i < ranked.length; i += 1) {
      const p = ranked[i]!;
      if (this.#tookEffect(start, p)) continue;
      // Operations of greater rank come later.
      if (p.rank > least) break;
      least = p.rank;
      this.#tryCompleted(start, p);
    }
    const isAimed = this.#use.aim && this.#use.hiding && !this.#open.isAnywhere && !this.#isVague(start);
    for (let i = 0; i < writes.length; i += 1) {
      const p = writes[i]!;
      if (this.#tookEffect(start, p)) continue;
      // Nothing needs the state that it leaves, so it can wait and be covered.
      if (isAimed && p.isBlind && p !== returning && !this.#open.isWanted(p.to)) continue;
      this.#tryCompleted(start, p);
    }
    for (let i = 0; i < reads.length; i += 1) {
      if (!this.#tookEffect(start, reads[i]!)) this.#tryCompleted(start, reads[i]!);
    }
    const unknown = isAimed ? this.#open.leading : this.#open.unknown;
    for (let i = 0; i < unknown.length; i += 1) {
      const k = unknown[i]!;
      if (k.rank === Infinity || k.rank <= least) this.#tryUnknown(start, k);
    }
  }

  /** Whether the configuration has an open operation whose required states are unknown. */
  #isVague(start: number): boolean {
    for (let i = 0; i < this.#words; i += 1) {
      if ((this.#open.vague[i]! & ~this.#visited.data[start + fields + i]!) !== 0) return true;
    }
    return false;
  }

  #tryCompleted(start: number, p: Action): void {
    const data = this.#visited.data;
    const state = data[start + stateField]!;
    if (this.#open.size > 1) {
      const likeness = (p.likeness ??= this.#open.likenessOf(this.#likenessName(p)));
      // An equal operation returns earlier, so it goes first.
      if (likeness.metIn === this.#expansion) return;
      likeness.metIn = this.#expansion;
    }
    const next = this.#step(state, p);
    if (next < 0) return;
    const before = data[start + beforeField]! - 1;
    if (before >= 0) {
      const cause = this.#unknown.all[data[start + causeField]! - 1]!;
      const canWait = this.#model.postponable?.(cause.op, cause.value, p.op, p.value) === true;
      if (this.#isIdle(before, p, next, canWait)) return;
      cause.isUseful = true;
    }
    this.#load(start, next, data[start + usedField]!);
    const word = fields + (p.slot >>> 5);
    const bit = 1 << (p.slot & 31);
    this.#record[word]! |= bit;
    this.#record[word + this.#words]! &= ~bit;
    if (p.isBlind) this.#cover();
    this.#visit();
  }

  #likenessName(p: Action): string | number {
    if (!this.#use.symmetry) return p.serial;
    const alike = this.#model.alike;
    if (alike === undefined && p.isPlain && p.rank === Infinity) {
      return plainName(p);
    }
    return nameOfLike(alike?.(p.op, p.value) ?? [p.op, p.value], p.value);
  }

  /** Tries another operation of unknown result of kind `k`. */
  #tryUnknown(start: number, k: Action): void {
    const data = this.#visited.data;
    const state = data[start + stateField]!;
    const used = data[start + usedField]!;
    if (used !== 0 && this.#used.count(used, k.slot) >= k.invoked) return;
    const next = this.#step(state, k);
    if (next < 0) return;
    const isIdle = next === state || (this.#use.goals && this.#states.covers(state, next));
    // Even a write of the current value may have hidden another write.
    if (isIdle && !(k.isBlind && this.#hidesMore(start))) return;
    const before = data[start + beforeField]! - 1;
    if (before >= 0) {
      // Something later may need both this operation and one that can wait.
      if (this.#isIdle(before, k, next, false)) return;
      this.#unknown.lean(k.slot, data[start + causeField]! - 1);
    }
    this.#load(start, next, this.#used.with(used, k.slot));
    if (this.#use.goals && !isIdle) {
      this.#record[beforeField] = state + 1;
      this.#record[causeField] = k.slot + 1;
    } else k.isUseful = true;
    if (k.isBlind) this.#cover();
    this.#visit();
  }

  /**
   * Whether the previous operation of unknown result, applied in state `before`, was useless for `p`: `p` is
   * legal without it, and then ends in a state that covers `next`, or in one where the operation can still
   * take effect later (`postponable`).
   */
  #isIdle(before: number, p: Action, next: number, postponable: boolean): boolean {
    const without = this.#step(before, p);
    return without >= 0 && (postponable || this.#states.covers(without, next));
  }

  #tookEffect(start: number, p: Action): boolean {
    return (this.#visited.data[start + fields + (p.slot >>> 5)]! & (1 << (p.slot & 31))) !== 0;
  }

  /** Builds the successor of the visited configuration at `start`. */
  #load(start: number, state: number, used: number): void {
    const record = this.#record;
    const data = this.#visited.data;
    for (let i = blurField; i < this.#stride; i += 1) record[i] = data[start + i]!;
    record[stateField] = state;
    record[usedField] = used;
    record[beforeField] = 0;
    record[causeField] = 0;
  }

  /** Whether a blind write would hide an open one that has neither taken effect nor been hidden. */
  #hidesMore(start: number): boolean {
    const { data } = this.#visited;
    for (let i = start + fields; i < start + fields + this.#words; i += 1) {
      if ((this.#open.blind[i - start - fields]! & ~(data[i]! | data[i + this.#words]!)) !== 0) return true;
    }
    return false;
  }

  /** Applies a blind write to the record: all other open blind writes could have taken effect just before. */
  #cover(): void {
    for (let i = fields; i < fields + this.#words; i += 1) {
      this.#record[i + this.#words]! |= this.#open.blind[i - fields]! & ~this.#record[i]!;
    }
  }

  /** Applies all legal reads to the record, and adds it to the configurations to visit. */
  #visit(): void {
    const record = this.#record;
    const { ranked, reads } = this.#open;
    let absorbed = false;
    let blockedFrom = Infinity;
    for (let i = 0; i < ranked.length; i += 1) {
      const p = ranked[i]!;
      if (p.rank > blockedFrom) break;
      if (this.#isDone(p)) continue;
      if (p.isRead && this.#absorb(p)) absorbed = true;
      else blockedFrom = p.rank;
    }
    for (let i = 0; i < reads.length; i += 1) {
      const p = reads[i]!;
      if (!this.#isDone(p) && this.#absorb(p)) absorbed = true;
    }
    if (absorbed && record[causeField] !== 0) {
      this.#unknown.all[record[causeField]! - 1]!.isUseful = true;
      record[beforeField] = 0;
      record[causeField] = 0;
    }
    if (!this.#use.dominance) this.#visited.add(record, 0);
    else if (!this.#isForeseen()) this.#append();
  }

  /**
   * Whether a visited configuration covers the record. Configurations that use fewer operations of unknown
   * result are reached first.
   */
  #isForeseen(): boolean {
    const { data } = this.#visited;
    const record = this.#record;
    this.#situation[0] = record[stateField]!;
    for (let i = 0; i < this.#words; i += 1) {
      this.#situation[1 + i] = record[fields + i]! & ~(this.#open.reading[i]! | this.#open.blind[i]!);
    }
    const situation = this.#situations.add(this.#situation, 0);
    if (this.#situations.fresh) this.#latest[situation] = -1;
    this.#situationOf = situation;
    for (let v = this.#latest[situation]!; v >= 0; v = this.#earlier[v]!) {
      this.#work += this.#words;
      const start = v * this.#stride;
      const cause = data[start + causeField]!;
      if (cause !== 0 && cause !== record[causeField]) continue;
      if (cause !== 0 && data[start + beforeField] !== record[beforeField]) continue;
      if (this.#all.standsFor(data, start, record, 0)) return true;
    }
    return this.#kinds.isSplit && this.#isCrowded(situation);
  }

  /**
   * Whether there are too many sharp records in this situation. A surplus blurred record is merged with the
   * latest one instead: the result has used only what both have used, and allows what either allows.
   */
  #isCrowded(situation: number): boolean {
    const record = this.#record;
    const kind = 2 * situation + record[blurField]!;
    const crowd = (this.#crowds[kind] ?? 0) + 1;
    if (record[blurField] === 0) {
      if (crowd > this.#kinds.crowdMax) return true;
      this.#crowds[kind] = crowd;
      return false;
    }
    this.#crowds[kind] = crowd;
    if (crowd === 1) return false;
    const { data } = this.#visited;
    let v = this.#latest[situation]!;
    while (data[v * this.#stride + blurField] === 0) v = this.#earlier[v]!;
    const latest = v * this.#stride;
    this.#kinds.blurWith(record, data, latest);
    return data[latest + causeField] === 0 && this.#all.standsFor(data, latest, record, 0);
  }

  /** Adds the record to the configurations to visit, in the situation that was just looked up. */
  #append(): void {
    const v = this.#visited.add(this.#record, 0);
    this.#earlier[v] = this.#latest[this.#situationOf]!;
    this.#latest[this.#situationOf] = v;
  }

  #isDone(p: Action): boolean {
    return (this.#record[fields + (p.slot >>> 5)]! & (1 << (p.slot & 31))) !== 0;
  }

  /** Applies a read to the record if it is legal and shows nothing new. */
  #absorb(p: Action): boolean {
    const state = this.#record[stateField]!;
    if (this.#step(state, p) !== state) return false;
    this.#record[fields + (p.slot >>> 5)]! |= 1 << (p.slot & 31);
    return true;
  }

  /** Called when more operations are open than a mask can hold. */
  #widen(): void {
    this.#all.widen();
    const { words, stride } = this.#all;
    this.#words = words;
    this.#stride = stride;
    this.#visited = new RecordTable(stride);
    this.#record = new Int32Array(stride);
    this.#situations = new RecordTable(1 + words);
    this.#situation = new Int32Array(1 + words);
    const fitting = Math.floor(visitedBytesMax / (stride * Int32Array.BYTES_PER_ELEMENT));
    this.#maxVisited = Math.min(this.#bounds.maxVisited, fitting);
  }

  #step(state: number, action: Action): number {
    this.#work += 1;
    return this.#states.step(state, action);
  }
}
