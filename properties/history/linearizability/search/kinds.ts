/**
 * Separates *sharp* from *blurred* configurations once the beam is too narrow. Sharp ones are exact, but some
 * are missing. Blurred ones allow more than the history does (frontier.ts).
 */
import { bestOf, mergedBySituation } from './beam.ts';
import { beforeField, blurField, causeField, fields, stateField, usedField } from './configuration.ts';
import type { Configurations } from './configurations.ts';
import type { UnknownActions } from './unknown-actions.ts';

/** Operations of unknown result of one kind are plentiful if every configuration could use this many more. */
const plenty = 6;
/**
 * The limit of sharp configurations visited in one situation, once there are two kinds. It moves between
 * these bounds: down if returns take more than `muchWork`, up if they take less than `littleWork`.
 */
const crowdLeast = 32;
const crowdMost = 1024;
const muchWork = 4_000;
const littleWork = 1_000;
/**
 * The number of blurred configurations for each sharp one in the beam. Dropping a blurred one means that
 * refutations may be missed.
 */
const blurredForSharp = 16;
/**
 * The greatest number of pairs to compare when checking whether the sharp configurations are complete again.
 */
const comparisonsMax = 256;

const none = new Uint8Array(0);

export class Kinds {
  /** Whether there are two kinds now. */
  isSplit = false;
  wasSplit = false;
  /**
   * A blurred configuration was dropped, so if none is left, this proves nothing. This stays true even if
   * sharp configurations later cover all blurred ones (`compare`): the successors of the dropped one are
   * unknown.
   */
  isLost = false;
  /** The current limit of sharp configurations visited in one situation. */
  crowdMax = crowdMost;
  readonly #all: Configurations;
  readonly #unknown: UnknownActions;
  readonly #beam: number;
  /** By number of an operation of unknown result: 1 if it is plentiful. */
  #plenty = none;
  #workBefore = 0;

  constructor(all: Configurations, unknown: UnknownActions, beam: number) {
    this.#all = all;
    this.#unknown = unknown;
    this.#beam = beam;
  }

  /** Adds a blurred copy of each configuration. */
  split(): void {
    this.isSplit = true;
    this.wasSplit = true;
    this.#lookForPlenty();
    const { size } = this.#all.current;
    const record = new Int32Array(this.#all.stride);
    for (let c = 0; c < size; c += 1) {
      for (let i = 0; i < this.#all.stride; i += 1)
        record[i] = this.#all.current.data[c * this.#all.stride + i]!;
      record[blurField] = 1;
      record[usedField] = this.#all.used.except(record[usedField]!, this.#plenty);
      this.#all.current.add(record, 0);
    }
  }

  /** Keeps as many configurations of each kind as the beam allows. */
  narrow(): void {
    if (!this.isSplit) this.split();
    const { data, size } = this.#all.current;
    const sharp: number[] = [];
    const blurred: number[] = [];
    for (let c = 0; c < size; c += 1)
      (data[c * this.#all.stride + blurField] === 0 ? sharp : blurred).push(c);
    const beam = this.#beam;
    if (sharp.length <= beam && blurred.length <= beam) return;
    this.#all.survivors.clear();
    const best = bestOf(sharp, beam, this.#all.current, this.#all.stride, this.#all.used);
    for (const c of best) this.#all.survivors.add(data, c * this.#all.stride);
    const merged = mergedBySituation(blurred, this.#all.current, this.#all.stride, this.#all.used);
    const most = beam * blurredForSharp;
    if (merged.length > most) this.isLost = true;
    for (const record of merged.slice(0, most)) this.#all.survivors.add(record, 0);
    this.#all.swap();
  }

  /**
   * Blurs the blurred configurations by what is plentiful now. If the sharp ones cover them all, the sharp
   * ones are complete again, and the blurred ones are dropped.
   *
   * @param work total so far
   * @param returns since the last call
   */
  compare(work: number, returns: number): void {
    const each = (work - this.#workBefore) / returns;
    this.#workBefore = work;
    if (each > muchWork) this.crowdMax = Math.max(crowdLeast, this.crowdMax >> 1);
    else if (each < littleWork) this.crowdMax = Math.min(crowdMost, this.crowdMax << 1);
    this.#lookForPlenty();
    this.#all.rewrite((record) => {
      if (record[blurField] === 1)
        record[usedField] = this.#all.used.except(record[usedField]!, this.#plenty);
    });
    const { data, size } = this.#all.current;
    const stride = this.#all.stride;
    const sharp: number[] = [];
    const blurred: number[] = [];
    for (let c = 0; c < size; c += 1) (data[c * stride + blurField] === 0 ? sharp : blurred).push(c * stride);
    if (sharp.length * blurred.length > comparisonsMax) return;
    if (!blurred.every((b) => sharp.some((a) => this.#isAsGood(data, a, b)))) return;
    this.isSplit = false;
    this.#all.ignored = null;
    this.#all.survivors.clear();
    for (const a of sharp) this.#all.survivors.add(data, a);
    this.#all.swap();
  }

  /** Adds the choices of the visited configuration at `other` to a blurred record. */
  blurWith(record: Int32Array, data: Int32Array, other: number): void {
    const words = this.#all.words;
    for (let i = 0; i < words; i += 1) {
      const blind = this.#all.open.blind[i]!;
      const doneA = record[fields + i]!;
      const doneB = data[other + fields + i]!;
      record[fields + i] = ((doneA | doneB) & ~blind) | (doneA & doneB);
      record[fields + words + i]! |= data[other + fields + words + i]! | ((doneA ^ doneB) & blind);
    }
    record[usedField] = this.#all.used.intersection(record[usedField]!, data[other + usedField]!);
    record[beforeField] = 0;
    record[causeField] = 0;
  }

  #lookForPlenty(): void {
    this.#plenty = new Uint8Array(this.#unknown.all.length);
    const { data, size } = this.#all.current;
    const most = new Map<number, number>();
    for (let c = 0; c < size; c += 1) {
      const pairs = this.#all.used.pairs(data[c * this.#all.stride + usedField]!);
      for (let i = 0; i < pairs.length; i += 2) {
        most.set(pairs[i]!, Math.max(most.get(pairs[i]!) ?? 0, pairs[i + 1]!));
      }
    }
    for (const action of this.#all.open.unknown) {
      if (action.invoked - (most.get(action.slot) ?? 0) >= plenty) this.#plenty[action.slot] = 1;
    }
    this.#all.ignored = this.#plenty;
  }

  /** Whether the configuration at `a` has all choices of the one at `b`, which is of the other kind. */
  #isAsGood(data: Int32Array, a: number, b: number): boolean {
    return (
      this.#all.isGroup(data, a, b) &&
      this.#all.states.covers(data[a + stateField]!, data[b + stateField]!) &&
      this.#all.masksStandFor(data, a, data, b) &&
      this.#all.used.isWithin(data[a + usedField]!, data[b + usedField]!)
    );
  }
}
