/**
 * The transactions of a history, in columns of numbers. A million of them as objects would take gigabytes,
 * mostly for the lists that they have read. Each correct read of a list is a prefix of the longest one, so
 * the table keeps only its length.
 *
 * Each written value is a _version_ of its key. So is the key's first state, which nobody has written.
 */
import type { Outcome } from '../../../core/observe.ts';
import type { Operation } from '../history.ts';
import { comparableJson, shownValue } from '../linearizability/models/json-value.ts';
import { asTransaction, registerWithin } from '../linearizability/models/transaction-steps.ts';

export type TransactionKind = 'list-append' | 'rw-register';

/** In place of a transaction or a version. */
export const NONE = -1;

export class Key {
  readonly name: unknown;
  readonly index: number;
  /** The version of the empty list, or of the register before any write. */
  readonly first: number;
  readonly versions = new Map<unknown, number>();
  /** The longest list that was read: its versions, the `identityOf` their values, and its reader. */
  readonly list: number[] = [];
  readonly identities: unknown[] = [];
  listReader = NONE;
  /** The last transaction that was added with a write of this key, and that write. */
  lastWriter = NONE;
  lastWrite = NONE;

  constructor(name: unknown, index: number, first: number) {
    this.name = name;
    this.index = index;
    this.first = first;
  }
}

/** A read of a list that is no prefix of an earlier one, nor the other way round. */
export interface OddRead {
  readonly reader: number;
  readonly key: Key;
  readonly values: readonly unknown[];
  /** The first position at which the two differ, and the reader of the earlier list. */
  readonly position: number;
  readonly other: number;
}

/** The history cannot be checked by its dependencies. */
export class UnfitHistory extends Error {
  readonly code = 'BAD_OPERATION';
}

/** Values are equal if these are. The NUL keeps an object apart from every text of a history. */
function identityOf(value: unknown): unknown {
  return typeof value === 'object' && value !== null ? `\0${comparableJson(value)}` : (value ?? null);
}

export class TransactionTable {
  readonly kind: TransactionKind;
  /** By transaction, in the order in which they were added. The fields are those of `Operation`. */
  readonly ids: number[] = [];
  readonly processes: number[] = [];
  readonly outcomes: Outcome[] = [];
  readonly invokedAt: number[] = [];
  readonly completedAt: number[] = [];
  readonly invokedUs: number[] = [];
  readonly completedUs: number[] = [];
  /** The steps of a transaction end where those of the next one begin. */
  readonly firstSteps: number[] = [0];

  /**
   * By step: the index of its key, doubled, plus 1 for a write. And its version, or the length of the list
   * that it has read. That is `NONE` for a read whose result is unknown, or in `oddReads`.
   */
  readonly stepKeys: number[] = [];
  readonly stepValues: number[] = [];
  readonly oddReads = new Map<number, OddRead>();

  /** By version. `earlier` is the same transaction's previous write of that key. */
  readonly values: unknown[] = [];
  readonly keyOfVersion: number[] = [];
  readonly writers: number[] = [];
  readonly earlier: number[] = [];

  readonly keys: Key[] = [];
  readonly #keysByName = new Map<unknown, Key>();
  readonly firstValueOf: (key: unknown) => unknown;

  /** @param firstValueOf what a register holds before any write */
  constructor(kind: TransactionKind, firstValueOf: (key: unknown) => unknown = () => null) {
    this.kind = kind;
    this.firstValueOf = firstValueOf;
  }

  get size(): number {
    return this.ids.length;
  }

  /**
   * @returns false if the operation is no transaction
   * @throws UnfitHistory
   */
  add(given: Operation): boolean {
    const isUsual = (given.op as { readonly f?: unknown; readonly ops?: unknown } | null)?.ops !== undefined;
    const operation = isUsual ? given : asTransaction(given);
    const { ops: steps } = (operation.op ?? {}) as { readonly ops?: unknown };
    if (!Array.isArray(steps)) return false;
    const txn = this.size;
    const { id, process, outcome, value, invokedAt, completedAt, invokedUs, completedUs } = operation;
    this.ids.push(id);
    this.processes.push(process);
    this.outcomes.push(outcome);
    this.invokedAt.push(invokedAt);
    this.completedAt.push(outcome === 'info' ? Infinity : completedAt);
    this.invokedUs.push(invokedUs ?? NaN);
    this.completedUs.push(completedUs ?? NaN);
    const answers: readonly unknown[] = Array.isArray(value) ? value : [];
    for (let i = 0; i < steps.length; i += 1) this.#addStep(txn, steps[i], answers[i]);
    this.firstSteps.push(this.stepKeys.length);
    return true;
  }

  #addStep(txn: number, step: unknown, answer: unknown): void {
    const parts: readonly unknown[] = Array.isArray(step) ? step : [];
    const name = parts[0];
    const isList = this.kind === 'list-append';
    const isWrite = isList ? name === 'append' : name === 'w' || name === 'write';
    if (!isWrite && name !== 'r' && name !== 'read') {
      const known = `["r", key, null] and ["${isList ? 'append' : 'w'}", key, value]`;
      throw this.#unfit(txn, `has the step ${shownValue(step)}, but the steps of ${this.kind} are ${known}`);
    }
    const key = this.#key(parts[1]);
    const value = isWrite ? this.#write(txn, key, parts[2]) : this.#read(txn, key, answer);
    this.stepKeys.push(2 * key.index + Number(isWrite));
    this.stepValues.push(value);
  }

  #write(txn: number, key: Key, value: unknown): number {
    const version = this.#version(key, value);
    const rival = this.writers[version]!;
    // A client may well repeat the values of a transaction that has failed.
    if (this.outcomes[txn] === 'fail' && (rival !== NONE || version === key.first)) return version;
    if (version === key.first || (rival !== NONE && this.outcomes[rival] !== 'fail')) {
      const other = rival === NONE ? 'it is the initial value' : `${this.#named(rival)} writes it, too`;
      const what = `writes ${shownValue(value)} to the key ${shownValue(key.name)}, but ${other}`;
      throw this.#unfit(txn, `${what}. A read shows which write it has seen only if each has its own value`);
    }
    this.writers[version] = txn;
    this.earlier[version] = key.lastWriter === txn ? key.lastWrite : NONE;
    key.lastWriter = txn;
    key.lastWrite = version;
    return version;
  }

  #read(txn: number, key: Key, answer: unknown): number {
    if (this.outcomes[txn] !== 'ok') return NONE;
    if (!Array.isArray(answer) || !isAnswerTo(key.name, answer))
      throw this.#unfit(
        txn,
        `ended ok, but its response does not repeat its read of ${shownValue(key.name)} in its place`,
      );
    const value: unknown = answer[2];
    if (this.kind === 'rw-register') return this.#version(key, value);
    if (value === null || value === undefined) return 0;
    if (!Array.isArray(value))
      throw this.#unfit(
        txn,
        `has read ${shownValue(key.name)} as ${comparableJson(value)}, which is no list`,
      );
    const { list, identities } = key;
    const shared = Math.min(value.length, list.length);
    for (let position = 0; position < shared; position += 1) {
      const element: unknown = value[position];
      if (element === identities[position] || identityOf(element) === identities[position]) continue;
      const odd = { reader: txn, key, values: value, position, other: key.listReader };
      this.oddReads.set(this.stepKeys.length, odd);
      return NONE;
    }
    for (let position = shared; position < value.length; position += 1) {
      list.push(this.#version(key, value[position]));
      identities.push(identityOf(value[position]));
      key.listReader = txn;
    }
    return value.length;
  }

  #key(name: unknown): Key {
    const identity = identityOf(name);
    let key = this.#keysByName.get(identity);
    if (key !== undefined) return key;
    key = new Key(name, this.keys.length, this.values.length);
    this.keys.push(key);
    this.#keysByName.set(identity, key);
    if (this.kind === 'rw-register') this.#version(key, this.firstValueOf(name));
    else this.#newVersion(key, null);
    return key;
  }

  #version(key: Key, value: unknown): number {
    const identity = identityOf(value);
    const known = key.versions.get(identity);
    if (known !== undefined) return known;
    key.versions.set(identity, this.values.length);
    return this.#newVersion(key, value ?? null);
  }

  #newVersion(key: Key, value: unknown): number {
    this.keyOfVersion.push(key.index);
    this.writers.push(NONE);
    this.earlier.push(NONE);
    return this.values.push(value) - 1;
  }

  #named(txn: number): string {
    return `operation ${this.ids[txn]} of process ${this.processes[txn]}`;
  }

  #unfit(txn: number, what: string): UnfitHistory {
    return new UnfitHistory(`${this.#named(txn)} ${what}.`);
  }
}

/** Only the request has the key of the whole transaction in front of a register's name: `7/x`. */
function isAnswerTo(key: unknown, [name, answered]: readonly unknown[]): boolean {
  if (name !== 'r' && !/^:?(r|read)$/.test(String(name))) return false;
  if (answered === key || identityOf(answered) === identityOf(key)) return true;
  return typeof key === 'string' && key.endsWith(String(registerWithin(0, answered)).slice(1));
}
