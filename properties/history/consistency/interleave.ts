/**
 * Searches for one order of all operations that the model allows and that keeps the order of each process. It
 * is a depth-first search over the progress of each process, with a memory of visited configurations (Wing
 * and Gong's algorithm, with process order in place of real time). These techniques keep it short, each sound
 * by itself:
 * - operations that returned first are tried first, because most histories are nearly linearizable;
 * - a read is placed as soon as it is legal. So is a write that no operation reads, unless it overwrites a
 *   value that is still to be read;
 * - a write waits while the value that it would overwrite is still to be read;
 * - no operation is placed before those that must precede it (`must-precede.ts`);
 * - an operation of unknown result is placed only directly before one on the same object that needs it, or
 *   that would end differently without it.
 */
import type { Operation } from '../history.ts';
import type { AnyModel } from '../linearizability/model.ts';
import { identityOf } from '../linearizability/model.ts';
import { RecordTable } from '../linearizability/search/record-table.ts';
import type { Precedence } from './must-precede.ts';
import type { ProgramOrder } from './program-order.ts';

/** Facts about the items besides their order. */
export interface Notes {
  /** By item: the version that it wrote, and the version that it certainly shows; −1: none. */
  readonly wrote: Int32Array;
  readonly read: Int32Array;
  /** By version: the number of answers that show it. */
  readonly readers: Int32Array;
  /** By object: the version of its initial state. */
  readonly initial: readonly number[];
  /** By object: whether it has only unconditional writes, and reads whose write is known. */
  readonly plain: readonly boolean[];
  readonly precedence: Precedence | null;
}

/** The result of the search. */
export type Interleaved =
  | { readonly verdict: 'found'; readonly order: readonly Operation[]; readonly states: number }
  /** `furthest`: the greatest number of operations that could be placed. */
  | { readonly verdict: 'none' | 'undecided'; readonly states: number; readonly furthest: number };

/** The memory limit for visited configurations, in integers: 128 MB. */
const memoryMax = 33_554_432;
/**
 * Limits for the states of the model, in characters of one identity and of all. The state of a queue, a set
 * or the registers of transactions may hold thousands of values, and each step copies them. So the number of
 * states bounds neither memory nor time.
 */
const stateLimits = { each: 100_000, total: 20_000_000 };

/** @param statesMax limit of model steps and configurations */
export function interleave(
  model: AnyModel,
  order: ProgramOrder,
  notes: Notes,
  statesMax: number,
  onProgress?: () => void,
): Interleaved {
  return new Interleaving(model, order, notes, statesMax, onProgress).run();
}

/** A configuration of the search, with the candidates that are still to be tried. */
interface Frame {
  /** The number of items placed before the one that led here. */
  readonly placedBefore: number;
  /**
   * If the item that led here is of unknown result: that item, and its object's state before it. Otherwise
   * −1.
   */
  readonly cause: number;
  readonly before: number;
  readonly candidates: readonly number[];
  next: number;
}

/** The changes that an item made. */
interface Undo {
  readonly item: number;
  readonly state: number;
  readonly standing: number;
}

const progressEvery = 100_000;

class Interleaving {
  readonly #model: AnyModel;
  readonly #order: ProgramOrder;
  readonly #notes: Notes;
  readonly #statesMax: number;
  readonly #onProgress: (() => void) | undefined;
  readonly #isReadOnly: Uint8Array;
  readonly #keyOf: Float64Array;
  /**
   * By lane: how many items are placed. By optional item: whether it is placed. By object: its state, and its
   * current version (−1: unknown).
   */
  readonly #positions: Int32Array;
  /**
   * By lane: its next item, −1 at its end. By item: its object. Typed arrays, because every step scans the
   * lanes, and there may be thousands.
   */
  readonly #fronts: Int32Array;
  readonly #objectOf: Int32Array;
  readonly #isUsed: Uint8Array;
  readonly #stateOf: Int32Array;
  readonly #standing: Int32Array;
  readonly #unread: Int32Array;
  readonly #heldUpBy: Int32Array;
  readonly #placed: Undo[] = [];
  readonly #states: unknown[] = [];
  readonly #stateIds = new Map<string | number, number>();
  readonly #steps = new RecordTable(2);
  readonly #nextOf: number[] = [];
  readonly #pair = new Int32Array(2);
  readonly #been: RecordTable;
  readonly #record: Int32Array<ArrayBuffer>;
  readonly #optionalAt = new Map<number, number>();
  #required = 0;
  #done = 0;
  #furthest = 0;
  #work = 0;
  #charactersLeft = stateLimits.total;
  #progressAt = progressEvery;

  constructor(
    model: AnyModel,
    order: ProgramOrder,
    notes: Notes,
    statesMax: number,
    onProgress: (() => void) | undefined,
  ) {
    this.#model = model;
    this.#order = order;
    this.#notes = notes;
    this.#statesMax = statesMax;
    this.#onProgress = onProgress;
    const { items, lanes, optional } = order;
    this.#isReadOnly = Uint8Array.from(items, ({ operation: o }) =>
      model.readOnly?.(o.op, o.value) === true ? 1 : 0,
    );
    this.#keyOf = Float64Array.from(items, ({ operation: o }) =>
      o.outcome === 'ok' ? o.completedAt : o.invokedAt,
    );
    for (const lane of lanes) this.#required += lane.length;
    this.#positions = new Int32Array(lanes.length);
    this.#fronts = Int32Array.from(lanes, (lane) => lane[0] ?? -1);
    this.#objectOf = Int32Array.from(items, ({ object }) => object);
    this.#isUsed = new Uint8Array(items.length);
    this.#heldUpBy = new Int32Array(items.length);
    optional.forEach((position, i) => this.#optionalAt.set(position, i));
    const start = this.#stateId(model.init());
    this.#stateOf = new Int32Array(notes.initial.length).fill(start);
    this.#standing = Int32Array.from(notes.initial);
    this.#unread = notes.readers.slice();
    const stride = lanes.length + ((optional.length + 31) >>> 5) + notes.initial.length + 2;
    this.#been = new RecordTable(stride);
    this.#record = new Int32Array(stride);
  }

  run(): Interleaved {
    const frames = [this.#enter(0, -1, -1)];
    while (frames.length > 0) {
      if (this.#done === this.#required) {
        const order = this.#placed.map(({ item }) => this.#order.items[item]!.operation);
        return { verdict: 'found', order, states: this.#work };
      }
      const isFull = this.#been.size * this.#record.length > memoryMax || this.#charactersLeft < 0;
      if (this.#work > this.#statesMax || isFull) {
        return { verdict: 'undecided', states: this.#work, furthest: this.#furthest };
      }
      const frame = frames.at(-1)!;
      const next = this.#advance(frame);
      if (next !== null) {
        frames.push(next);
        continue;
      }
      this.#takeBack(frame.placedBefore);
      frames.pop();
    }
    return { verdict: 'none', states: this.#work, furthest: this.#furthest };
  }

  #advance(frame: Frame): Frame | null {
    while (frame.next < frame.candidates.length) {
      const item = frame.candidates[frame.next]!;
      frame.next += 1;
      const { object, lane } = this.#order.items[item]!;
      const state = this.#stateOf[object]!;
      const next = this.#step(state, item);
      if (next < 0) continue;
      const optional = lane < 0;
      if (optional && this.#covers(state, next)) continue;
      if (frame.cause >= 0 && this.#isIdle(frame.before, item, next)) continue;
      const placedBefore = this.#placed.length;
      this.#place(item, next);
      const entered = this.#enter(placedBefore, optional ? item : -1, optional ? state : -1);
      if (this.#isNew(entered)) return entered;
      this.#takeBack(placedBefore);
    }
    return null;
  }

  /**
   * Whether the item would be legal, and end in the same state, without the operation of unknown result
   * before it.
   */
  #isIdle(before: number, item: number, next: number): boolean {
    const without = this.#step(before, item);
    return without >= 0 && this.#covers(without, next);
  }

  #covers(a: number, b: number): boolean {
    return a === b || this.#model.covers?.(this.#states[a], this.#states[b]) === true;
  }

  /**
   * Whether the item shows another version than the current one, or would overwrite a version that is still
   * to be read and cannot return.
   */
  #mustWait(item: number): boolean {
    const object = this.#objectOf[item]!;
    const standing = this.#standing[object]!;
    if (standing < 0) return false;
    const read = this.#notes.read[item]!;
    if (read >= 0 && read !== standing && this.#notes.plain[object]!) return true;
    return this.#notes.wrote[item]! >= 0 && this.#unread[standing]! > (read === standing ? 1 : 0);
  }

  /** Places everything that can be placed at once, and lists the candidates for the next step. */
  #enter(placedBefore: number, cause: number, before: number): Frame {
    let idle = cause;
    for (let again = true; again;) {
      again = false;
      // Scanning a lane is cheap, unless there are thousands.
      this.#work += this.#fronts.length >>> 5;
      for (let lane = 0; lane < this.#positions.length; lane += 1) {
        for (;;) {
          const item = this.#fronts[lane]!;
          if (item < 0 || this.#mustWait(item) || !this.#isFree(item) || !this.#goesAtOnce(item)) break;
          const { object } = this.#order.items[item]!;
          this.#place(item, this.#step(this.#stateOf[object]!, item));
          if (idle >= 0 && this.#order.items[idle]!.object === object) idle = -1;
          again = true;
        }
      }
    }
    if (this.#done > this.#furthest) this.#furthest = this.#done;
    const on = idle < 0 ? -1 : this.#order.items[idle]!.object;
    const candidates: number[] = [];
    const consider = (item: number): void => {
      if (on >= 0 && this.#objectOf[item] !== on) return;
      if (!this.#mustWait(item) && this.#isFree(item)) candidates.push(item);
    };
    for (const front of this.#fronts) if (front >= 0) consider(front);
    candidates.sort((a, b) => this.#keyOf[a]! - this.#keyOf[b]! || a - b);
    for (const item of this.#order.optional) if (this.#isUsed[item] === 0) consider(item);
    return { placedBefore, cause: idle, before: idle < 0 ? -1 : before, candidates, next: 0 };
  }

  /** Whether everything that must precede the item is placed. */
  #isFree(item: number): boolean {
    for (const { lane, count } of this.#order.items[item]!.needs) {
      if (this.#positions[lane]! < count) return false;
    }
    const { precedence } = this.#notes;
    if (precedence === null) return true;
    const before = precedence[item]!;
    // The item that blocked it last time usually still does.
    const last = before[this.#heldUpBy[item]!];
    if (last !== undefined && !this.#isPlaced(last)) return false;
    for (let i = 0; i < before.length; i += 1) {
      if (this.#isPlaced(before[i]!)) continue;
      this.#heldUpBy[item] = i;
      return false;
    }
    return true;
  }

  /** @param item one that must take effect */
  #isPlaced(item: number): boolean {
    const { lane, at } = this.#order.items[item]!;
    return this.#positions[lane]! > at;
  }

  #goesAtOnce(item: number): boolean {
    const { object } = this.#order.items[item]!;
    const state = this.#stateOf[object]!;
    if (this.#isReadOnly[item] === 1) return this.#step(state, item) === state;
    const wrote = this.#notes.wrote[item]!;
    const standing = this.#standing[object]!;
    return (
      this.#notes.plain[object]! &&
      wrote >= 0 &&
      this.#notes.readers[wrote] === 0 &&
      standing >= 0 &&
      this.#unread[standing] === 0 &&
      this.#step(state, item) >= 0
    );
  }

  #place(item: number, next: number): void {
    const { object, lane } = this.#order.items[item]!;
    this.#placed.push({ item, state: this.#stateOf[object]!, standing: this.#standing[object]! });
    const read = this.#notes.read[item]!;
    const wrote = this.#notes.wrote[item]!;
    if (read >= 0) this.#unread[read]! -= 1;
    this.#stateOf[object] = next;
    if (this.#isReadOnly[item] === 0) this.#standing[object] = wrote;
    if (lane >= 0) {
      this.#advanceLane(lane, 1);
      this.#done += 1;
    } else this.#isUsed[item] = 1;
  }

  #advanceLane(lane: number, by: 1 | -1): void {
    this.#positions[lane]! += by;
    this.#fronts[lane] = this.#order.lanes[lane]![this.#positions[lane]!] ?? -1;
  }

  #takeBack(count: number): void {
    while (this.#placed.length > count) {
      const { item, state, standing } = this.#placed.pop()!;
      const { object, lane } = this.#order.items[item]!;
      const read = this.#notes.read[item]!;
      if (read >= 0) this.#unread[read]! += 1;
      this.#stateOf[object] = state;
      this.#standing[object] = standing;
      if (lane >= 0) {
        this.#advanceLane(lane, -1);
        this.#done -= 1;
      } else this.#isUsed[item] = 0;
    }
  }

  /** Whether the search visits this configuration for the first time. */
  #isNew(frame: Frame): boolean {
    const record = this.#record;
    let i = 0;
    for (const position of this.#positions) record[i++] = position;
    const bits = i;
    record.fill(0, bits, bits + ((this.#order.optional.length + 31) >>> 5));
    for (const [item, place] of this.#optionalAt) {
      if (this.#isUsed[item] === 1) record[bits + (place >>> 5)]! |= 1 << (place & 31);
    }
    i += (this.#order.optional.length + 31) >>> 5;
    for (const state of this.#stateOf) record[i++] = state;
    record[i] = frame.cause + 1;
    record[i + 1] = frame.before + 1;
    this.#count();
    this.#been.add(record, 0);
    return this.#been.fresh;
  }

  #count(): void {
    this.#work += 1;
    if (this.#work < this.#progressAt) return;
    this.#progressAt = this.#work + progressEvery;
    this.#onProgress?.();
  }

  /** The state after the item; −1 if its result is impossible. */
  #step(state: number, item: number): number {
    this.#pair[0] = state;
    this.#pair[1] = item;
    const member = this.#steps.add(this.#pair, 0);
    if (!this.#steps.fresh) return this.#nextOf[member]!;
    this.#count();
    const { op, value } = this.#order.items[item]!.operation;
    const next = this.#model.step(this.#states[state], op, value);
    const id = next === null ? -1 : this.#stateId(next);
    this.#nextOf[member] = id;
    return id;
  }

  #stateId(state: unknown): number {
    const identity = identityOf(this.#model, state);
    let id = this.#stateIds.get(identity);
    if (id === undefined) {
      this.#stateIds.set(identity, (id = this.#states.length));
      this.#states.push(state);
      const length = typeof identity === 'string' ? identity.length : 0;
      this.#charactersLeft -= length > stateLimits.each ? Infinity : length;
    }
    return id;
  }
}
