/**
 * Reads a struct that Go has written as JSON. Go may leave out a field that holds its zero value, and so do
 * older versions of etcd with the fields that they did not have, so a missing field reads as zero.
 */
import { isRecord } from '../../../../core/text/plain-data.ts';
import { HistoryError, quoted, type TextPlace } from '../history-error.ts';

export class GoStruct {
  readonly place: TextPlace;
  /** The path from the operation to this struct, for messages: `Input.Txn.`. */
  readonly #path: string;
  readonly #fields: { readonly [name: string]: unknown };

  constructor(fields: object, place: TextPlace, path = '') {
    this.#fields = fields as { readonly [name: string]: unknown };
    this.place = place;
    this.#path = path;
  }

  has(name: string): boolean {
    return (this.#fields[name] ?? null) !== null;
  }

  /** Whether the field holds anything but zero values. */
  isSet(name: string): boolean {
    return !isZero(this.#fields[name]);
  }

  /** The paths of the fields that are set, except for these. */
  otherThan(known: readonly string[]): readonly string[] {
    const others = Object.keys(this.#fields).filter((name) => !known.includes(name) && this.isSet(name));
    return others.map((name) => this.#path + name);
  }

  /** @throws HistoryError BAD_EVENT if one of the fields is missing */
  require(...names: readonly string[]): this {
    const missing = names.find((name) => !this.has(name));
    if (missing !== undefined) throw this.#badField(missing, 'is missing');
    return this;
  }

  text(name: string): string {
    return this.#read(name, '', 'a string', (value) => typeof value === 'string');
  }

  integer(name: string): number {
    return this.#read(name, 0, 'an integer', Number.isInteger);
  }

  flag(name: string): boolean {
    return this.#read<boolean>(name, false, 'true or false', (value) => typeof value === 'boolean');
  }

  struct(name: string): GoStruct {
    return new GoStruct(this.#read(name, {}, 'an object', isRecord), this.place, `${this.#path}${name}.`);
  }

  structs(name: string): readonly GoStruct[] {
    const isList = (value: unknown): boolean => Array.isArray(value) && value.every(isRecord);
    const list = this.#read<readonly object[]>(name, [], 'a list of objects', isList);
    return list.map((fields) => new GoStruct(fields, this.place, `${this.#path}${name}.`));
  }

  #read<T>(name: string, zero: T, expected: string, isExpected: (value: unknown) => boolean): T {
    const value = this.#fields[name] ?? zero;
    if (isExpected(value)) return value as T;
    throw this.#badField(name, `must be ${expected}, but is ${quoted(JSON.stringify(value))}`);
  }

  #badField(name: string, problem: string): HistoryError {
    const next = 'use the file as the tests of etcd saved it';
    return new HistoryError('BAD_EVENT', this.place, `the field ${this.#path}${name} ${problem}`, next);
  }
}

function isZero(value: unknown): boolean {
  if (Array.isArray(value)) return value.length === 0;
  return typeof value === 'object' && value !== null ? Object.values(value).every(isZero) : !value;
}
