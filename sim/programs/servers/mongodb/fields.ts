/** Reads the fields of a command, and refuses those of a wrong type. */
import { MongoError, Unsupported } from './errors.ts';
import { numberOf } from './values/numbers.ts';
import type { Doc, Value } from './values/value.ts';
import { isArray, isDoc } from './values/value.ts';

export class Fields {
  readonly all: Doc;
  /** For messages: `update.updates`. */
  readonly #path: string;

  constructor(all: Doc, path: string) {
    this.all = all;
    this.#path = path;
  }

  /** Null counts as missing. */
  get(name: string): Value | undefined {
    return this.all.get(name) ?? undefined;
  }

  flag(name: string, otherwise = false): boolean {
    const value = this.get(name);
    if (value === undefined || typeof value === 'boolean') return value ?? otherwise;
    return (numberOf(value) ?? this.#wrong(name, 'bool')) !== 0;
  }

  /** @throws MongoError if it is negative or too high */
  count(name: string, most = 2 ** 63): number | undefined {
    const value = this.get(name);
    if (value === undefined) return undefined;
    const number = Math.trunc(numberOf(value) ?? this.#wrong(name, 'long')) || 0;
    if (number >= 0 && number <= most) return number;
    const rule = number < 0 ? '>= 0' : `<= ${most}`;
    throw new MongoError('BadValue', `BSON field '${name}' value must be ${rule}, actual value '${number}'`);
  }

  /** For a timer. */
  milliseconds(name: string): number | undefined {
    return this.count(name, 2 ** 31 - 1);
  }

  long(name: string): bigint {
    const value = this.required(name);
    return typeof value === 'bigint' ? value : this.#wrong(name, 'long');
  }

  text(name: string): string {
    const value = this.required(name);
    return typeof value === 'string' ? value : this.#wrong(name, 'string');
  }

  /** Undefined if it is missing. */
  oneOf<T extends string>(name: string, choices: readonly T[]): T | undefined {
    if (this.get(name) === undefined) return undefined;
    const choice = this.text(name) as T;
    if (choices.includes(choice)) return choice;
    const text = `Enumeration value '${choice}' for field '${this.#path}.${name}' is not a valid value.`;
    throw new MongoError('BadValue', text);
  }

  doc(name: string): Doc | undefined {
    const value = this.get(name);
    return value === undefined || isDoc(value) ? value : this.#wrong(name, 'object');
  }

  requiredDoc(name: string): Doc {
    return this.doc(name) ?? (this.required(name) as never);
  }

  /** Empty if it is missing. */
  inner(name: string): Fields {
    return new Fields(this.doc(name) ?? new Map(), `${this.#path}.${name}`);
  }

  list(name: string): readonly Value[] {
    const value = this.get(name) ?? [];
    return isArray(value) ? value : this.#wrong(name, 'array');
  }

  each(name: string): readonly Fields[] {
    const path = `${this.#path}.${name}`;
    return this.list(name).map((one) => (isDoc(one) ? new Fields(one, path) : this.#wrong(name, 'object')));
  }

  required(name: string): Value {
    const value = this.get(name);
    if (value !== undefined) return value;
    throw new MongoError(40_414, `BSON field '${this.#path}.${name}' is missing but a required field`);
  }

  /** @throws Unsupported if one of these options is in force */
  refuse(...names: readonly string[]): void {
    const name = names.find((one) => (this.get(one) ?? false) !== false);
    if (name !== undefined) throw new Unsupported(`the option ${name} of ${this.#path}`);
  }

  #wrong(name: string, type: string): never {
    const text = `BSON field '${this.#path}.${name}' is the wrong type, expected type '${type}'`;
    throw new MongoError('TypeMismatch', text);
  }
}
