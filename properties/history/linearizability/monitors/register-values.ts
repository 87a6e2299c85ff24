/**
 * The values of a register whose writes are distinct: who wrote each value, who read it, and who replaced it.
 */
import type { Operation } from '../../history.ts';
import { identityOf, type AnyModel } from '../model.ts';
import type { Reaches } from '../search-hints.ts';
import { casRegister } from '../models/cas-register.ts';

export interface Value {
  /** Its position in `RegisterValues.values`. */
  readonly index: number;
  /** `null` for the initial value, and for one that nobody wrote. */
  writer: Operation | null;
  /** If the writer is a cas: the value that it expects. */
  replaces: Value | null;
  /** The completed reads that show it, in order of invocation. */
  reads: Operation[];
  /** The values of each cas that expects it. */
  replacedBy: Value[];
}

/** Most values share this list, which saves memory. It stays empty. */
const none: never[] = [];

export class RegisterValues {
  readonly values: Value[] = [];
  readonly initial: Value;
  readonly #byName = new Map<string | number, Value>();
  readonly #reaches: Reaches<unknown, unknown>;

  private constructor(model: AnyModel, reaches: Reaches<unknown, unknown>) {
    this.#reaches = reaches;
    this.initial = this.#named(identityOf(model, model.init()));
  }

  /**
   * `null` for another model, if a value is written twice, or if an operation is legal for several values.
   */
  static of(model: AnyModel, operations: readonly Operation[]): RegisterValues | null {
    const { step, identity, reaches, readOnly } = casRegister as AnyModel;
    const isRegister = model.step === step && model.identity === identity;
    if (!isRegister || reaches === undefined || readOnly === undefined) return null;
    const register = new RegisterValues(model, reaches);
    for (const o of operations) {
      const isAdded = readOnly(o.op, o.value) ? register.#addRead(o) : register.#addWrite(o);
      if (!isAdded) return null;
    }
    for (const { reads } of register.values)
      if (reads.length > 1) reads.sort((a, b) => a.invokedAt - b.invokedAt);
    return register;
  }

  /**
   * By the index of a value: 1 if its writer has returned, or if a response needs it to have taken effect.
   */
  writesThatTookEffect(hasReturned: (o: Operation) => boolean): Uint8Array {
    const tookEffect = new Uint8Array(this.values.length);
    for (const value of this.values) {
      if (value.writer === null || !(hasReturned(value.writer) || value.reads.some(hasReturned))) continue;
      for (let v: Value | null = value; v !== null && tookEffect[v.index] === 0; v = v.replaces)
        tookEffect[v.index] = 1;
    }
    return tookEffect;
  }

  /** The writes that lead to the values which these operations have found. */
  originsOf(operations: readonly Operation[]): readonly Operation[] {
    const writers = new Set<Operation>();
    for (const { op, value: answer } of operations) {
      const from = this.#reaches.from(op, answer);
      let value = from === undefined ? null : (this.#byName.get(from) ?? null);
      for (; value?.writer != null && !writers.has(value.writer); value = value.replaces)
        writers.add(value.writer);
    }
    return [...writers];
  }

  /** The first operation to return that needs the value of this write, directly or through a cas. */
  witnessOf({ op, value: answer }: Operation, hasReturned: (o: Operation) => boolean): Operation | undefined {
    const written = this.#byName.get(this.#reaches.to(op, answer) ?? '');
    // The set grows during the loop.
    const later = new Set(written === undefined ? [] : [written]);
    let first: Operation | undefined;
    for (const { reads, replacedBy, writer } of later) {
      for (const value of replacedBy) later.add(value);
      for (const o of writer === null ? reads : [writer, ...reads])
        if (hasReturned(o) && o.completedAt < (first?.completedAt ?? Infinity)) first = o;
    }
    return first;
  }

  #addRead(read: Operation): boolean {
    if (read.outcome !== 'ok') return true;
    const from = this.#reaches.from(read.op, read.value);
    if (from === undefined) return false;
    const value = this.#named(from);
    if (value.reads === none) value.reads = [read];
    else value.reads.push(read);
    return true;
  }

  #addWrite(write: Operation): boolean {
    const to = this.#reaches.to(write.op, write.value);
    if (to === undefined) return false;
    const value = this.#named(to);
    if (value.writer !== null || value === this.initial) return false;
    value.writer = write;
    const from = this.#reaches.from(write.op, write.value);
    if (from === undefined) return true;
    const replaced = this.#named(from);
    value.replaces = replaced;
    if (replaced.replacedBy === none) replaced.replacedBy = [value];
    else replaced.replacedBy.push(value);
    return true;
  }

  #named(name: string | number): Value {
    let value = this.#byName.get(name);
    if (value === undefined) {
      value = { index: this.values.length, writer: null, replaces: null, reads: none, replacedBy: none };
      this.values.push(value);
      this.#byName.set(name, value);
    }
    return value;
  }
}
