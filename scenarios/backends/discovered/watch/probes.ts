/** The probes that instrumented code calls. Each but `compare` and `called` returns its first argument. */
import { types } from 'node:util';
import { isWorkOfTimer } from '../../../../sim/programs/index.ts';
import { ProbeTime } from './probe-time.ts';
import { comparerOf, noteChoices, noteComparison, noteKeys } from './request/comparisons.ts';
import { askerOf } from './request/getters.ts';
import type { Notes, Now } from './request/notes.ts';
import { noteCall, noteIndex, noteLoop, noteParsing, noteRead } from './request/reads.ts';
import { isParsing, parsed } from './validators/zod.ts';
import { peek } from './values.ts';

/** The keys of a destructuring pattern, each with those of the pattern in it. */
export type Taken = readonly (readonly [string, Taken])[];

type Value = never;
const operators = {
  '===': (a: Value, b: Value) => a === b,
  '!==': (a: Value, b: Value) => a !== b,
  // eslint-disable-next-line eqeqeq -- the program's operator
  '==': (a: Value, b: Value) => a == b,
  // eslint-disable-next-line eqeqeq -- the program's operator
  '!=': (a: Value, b: Value) => a != b,
  '<': (a: Value, b: Value) => a < b,
  '<=': (a: Value, b: Value) => a <= b,
  '>': (a: Value, b: Value) => a > b,
  '>=': (a: Value, b: Value) => a >= b,
  in: (a: Value, b: Value) => a in (b as object),
};

export class Probes {
  readonly #now: Now;
  readonly #time = new ProbeTime();
  /* What one probe leaves for another of the same expression. */
  #typed: unknown;
  #measured: unknown;
  #switched: unknown;
  readonly #tables = new Map<number, unknown>();

  constructor(now: Now) {
    this.#now = now;
  }

  get #notes(): Notes | null {
    const { notes } = this.#now;
    return notes === null || notes.isMuted || isWorkOfTimer() ? null : notes;
  }

  /** An error of a probe must not reach the program. */
  #note<T>(value: T, work: (notes: Notes) => unknown): T {
    this.#time.count();
    const notes = this.#now.notes?.isCostly === false ? this.#notes : null;
    if (notes === null) return value;
    notes.probes += 1;
    try {
      work(notes);
    } catch {
      // A revoked proxy, for one, throws at every look.
    }
    return value;
  }

  ran(number: number): void {
    this.#time.count();
    const { notes } = this.#now;
    if (notes === null || (notes.isCostly && notes.blocks.has(number)) || this.#notes === null) return;
    notes.blocks.add(number);
    notes.lastAt = number;
  }

  made<T>(value: T, number: number): T {
    return this.#now.notes !== null && types.isNativeError(value) ? this.#failed(value, number, true) : value;
  }

  /** A helper may have made the error. The line that throws it says more. */
  thrown<T>(error: T, number: number): T {
    this.#note(error, (notes) => {
      // A handler of errors throws the same one again.
      if (notes.lastThrown !== error) notes.lastThrownAt = number;
      notes.lastThrown = error;
      if (notes.unthrown !== error) return;
      notes.thrownAt = number;
      notes.unthrown = undefined;
    });
    return this.#failed(error, number);
  }

  #failed<T>(error: T, number: number | undefined, isMade = false): T {
    return this.#note(error, (notes) => {
      if (isMade && notes.thrownAt === undefined) notes.unthrown = error;
      const message = typeof error === 'string' ? error : peek(error, 'message');
      if (typeof message === 'string' && message !== '') notes.failedWith(message);
      notes.thrownAt ??= number;
    });
  }

  /** If a package has thrown it, the line that ran last has called that package. */
  caught(error: unknown): void {
    this.#failed(error, this.#now.notes?.lastAt);
  }

  read<T>(object: T, key: string): T {
    if (key === 'length') this.#measured = object;
    return this.#note(object, (notes) => noteRead(notes, object, key));
  }

  taken<T>(object: T, keys: Taken): T {
    for (const [key, inner] of keys) {
      this.read(object, key);
      if (inner.length > 0) this.#note(null, () => this.taken(peek(object, key), inner));
    }
    return object;
  }

  table<T>(object: T, number: number): T {
    return this.#note(object, () => this.#tables.set(number, object));
  }

  key(key: unknown, number: number): unknown {
    return this.#note(key, (notes) => {
      const table = this.#tables.get(number);
      this.#tables.delete(number);
      if (key === 0) noteIndex(notes, table);
      if (typeof key !== 'string' && key !== undefined) return;
      if (key !== undefined && noteRead(notes, table, key)) return;
      if (peek(table, String(key)) === undefined) noteKeys(notes, key, table);
    });
  }

  /** @returns the object, or a stand-in with that one method, which sees the arguments and the result */
  called(object: unknown, method: string, number: number): unknown {
    let around: ((call: () => unknown, given: readonly unknown[]) => unknown) | undefined;
    this.#note(null, (notes) => {
      notes.lastAt = number;
      // Many programs wrap the method that sends the response.
      if (method === 'status') notes.answeredAt ??= number;
      noteCall(notes, object, method);
      const listener = comparerOf(object, method) ?? askerOf(object, method);
      if (listener !== undefined)
        around = (call, given) => {
          const result = call();
          return this.#note(result, () => listener(notes, given, result));
        };
      // The call throws unless the text is JSON, so its argument is noted first.
      else if (object === JSON && method === 'parse')
        around = (call, [text]) => {
          this.#note(null, () => noteParsing(notes, text));
          return call();
        };
      else if (isParsing(object, method))
        around = (call, [value]) => parsed(notes, call, object, value, method);
    });
    if (around === undefined) return object;
    const real = (object as Record<string, unknown>)[method];
    if (typeof real !== 'function') return { [method]: real };
    return { [method]: (...given: unknown[]) => around!(() => Reflect.apply(real, object, given), given) };
  }

  /** @param side which operand is a `typeof` or a length */
  compare(
    a: unknown,
    b: unknown,
    operator: keyof typeof operators,
    of?: 'type' | 'length',
    side?: 0 | 1,
  ): boolean {
    return this.#note(operators[operator](a as Value, b as Value), (notes) => {
      const [own, other] = side === 1 ? [b, a] : [a, b];
      if (operator === 'in') {
        if (typeof a === 'string' && !noteRead(notes, b, a)) noteKeys(notes, a, b);
      } else if (of === 'type') {
        if (typeof this.#typed === own && other !== 'function') noteComparison(notes, of, this.#typed, other);
      } else if (of === 'length' && typeof this.#measured === 'string' && this.#measured.length === own)
        noteComparison(notes, of, this.#measured, other);
      else if (of === undefined) noteComparison(notes, /^[<>]/.test(operator) ? 'order' : 'equal', a, b);
    });
  }

  typed<T>(value: T): T {
    this.#typed = value;
    return value;
  }

  switched<T>(value: T, choices: readonly unknown[]): T {
    this.#switched = value;
    return this.#note(value, (notes) => noteChoices(notes, value, choices));
  }

  offered<T>(choice: T): T {
    return this.#note(choice, (notes) => noteComparison(notes, 'equal', this.#switched, choice));
  }

  converted<T>(value: T, type: string): T {
    return this.#note(value, (notes) => {
      if (typeof value === 'string' && notes.sent.leafOf(value) !== undefined)
        noteComparison(notes, 'type', value, type);
    });
  }

  looped<T>(value: T): T {
    return this.#note(value, (notes) => noteLoop(notes, value));
  }
}
