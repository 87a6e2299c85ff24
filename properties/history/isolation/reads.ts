/** Finds out which version each read has seen, and which reads are wrong by themselves. */
import type { Anomaly, WrongRead } from './anomaly.ts';
import { NONE, type Key, type TransactionTable } from './transaction-table.ts';

export class Reads {
  /** The first of each kind. */
  readonly anomalies = new Map<Anomaly['kind'], Anomaly>();
  /** For each read of what another transaction has written: who has read which version. */
  readonly readers: number[] = [];
  readonly versions: number[] = [];
  /** The number of all reads whose result is known. */
  count = 0;
  /** By transaction. One with an unknown outcome has committed only if somebody has seen a write of it. */
  readonly isCommitted: Uint8Array;
  /** By version: whether its writer has overwritten it itself, and whether a list that was read has it. */
  readonly isIntermediate: Uint8Array;
  readonly isListed: Uint8Array;
  /** By version: the write of a transaction that had just read that version. */
  readonly updates: Int32Array;

  readonly #table: TransactionTable;
  /** By key: the transaction that is being looked at, and what it has last read and written there. */
  readonly #visitor: Int32Array;
  readonly #lastRead: Int32Array;
  readonly #lastWrite: Int32Array;

  constructor(table: TransactionTable) {
    const { outcomes, earlier, keys, size } = table;
    this.#table = table;
    this.isCommitted = new Uint8Array(size);
    this.isIntermediate = new Uint8Array(earlier.length);
    this.isListed = new Uint8Array(earlier.length);
    this.updates = new Int32Array(earlier.length).fill(NONE);
    this.#visitor = new Int32Array(keys.length).fill(NONE);
    this.#lastRead = new Int32Array(keys.length);
    this.#lastWrite = new Int32Array(keys.length);
    for (const version of earlier) if (version !== NONE) this.isIntermediate[version] = 1;
    for (const key of keys) this.#checkList(key);
    const [odd] = table.oddReads.values();
    if (odd !== undefined) this.anomalies.set('incompatible-order', { kind: 'incompatible-order', ...odd });
    for (let txn = 0; txn < size; txn += 1) if (outcomes[txn] === 'ok') this.#checkSteps(txn);
  }

  /** The longest list holds all that any shorter one does. */
  #checkList({ list, listReader }: Key): void {
    for (const version of list) {
      const earlier = this.#table.earlier[version]!;
      if (this.isListed[version] === 1) this.#wrong('duplicate', listReader, version);
      else if (earlier !== NONE && this.isListed[earlier] === 0)
        this.#wrong('appends-out-of-order', listReader, version);
      this.isListed[version] = 1;
      this.#seen(listReader, version);
    }
  }

  #seen(reader: number, version: number): void {
    const writer = this.#table.writers[version]!;
    if (writer === NONE) this.#wrong('never-written', reader, version);
    else if (this.#table.outcomes[writer] === 'fail') this.#wrong('aborted-read', reader, version);
    else this.isCommitted[writer] = 1;
  }

  #checkSteps(txn: number): void {
    const { firstSteps, stepKeys, stepValues, keys } = this.#table;
    this.isCommitted[txn] = 1;
    for (let step = firstSteps[txn]!; step < firstSteps[txn + 1]!; step += 1) {
      const key = stepKeys[step]! >> 1;
      const value = stepValues[step]!;
      if (this.#visitor[key] !== txn) {
        this.#visitor[key] = txn;
        this.#lastRead[key] = NONE;
        this.#lastWrite[key] = NONE;
      }
      if ((stepKeys[step]! & 1) === 1) this.#wrote(key, value);
      else if (value !== NONE) this.#read(txn, keys[key]!, value);
    }
  }

  #wrote(key: number, version: number): void {
    const read = this.#lastWrite[key] === NONE ? this.#lastRead[key]! : NONE;
    this.#lastWrite[key] = version;
    if (read === NONE) return;
    const rival = this.updates[read]!;
    if (rival === NONE) this.updates[read] = version;
    else if (!this.anomalies.has('lost-update')) {
      const [one, other] = [this.#table.writers[rival]!, this.#table.writers[version]!];
      const dependencies = [
        { type: 'rw', from: one, to: other, version },
        { type: 'rw', from: other, to: one, version: rival },
      ] as const;
      this.anomalies.set('lost-update', { kind: 'lost-update', dependencies });
    }
  }

  /** @param value as `stepValues` has it */
  #read(txn: number, key: Key, value: number): void {
    const { kind, writers, earlier } = this.#table;
    let own = this.#lastWrite[key.index]!;
    let version = value;
    this.count += 1;
    if (kind === 'list-append') {
      // The list must end with the transaction's own appends. What stands before them is from others.
      let length = value;
      for (; own !== NONE && length > 0 && key.list[length - 1] === own; own = earlier[own]!) length -= 1;
      version = length === 0 ? key.first : key.list[length - 1]!;
    } else if (own === version) return;
    else if (version !== key.first) this.#seen(txn, version);

    if (own !== NONE) return this.#wrong('own-write-missed', txn, own);
    if (writers[version] === txn) return this.#wrong('own-later-write', txn, version);
    if (this.isIntermediate[version] === 1) this.#wrong('intermediate-read', txn, version);
    const before = this.#lastRead[key.index]!;
    if (before === version) return;
    if (before !== NONE) this.#wrong('non-repeatable-read', txn, version);
    this.#lastRead[key.index] = version;
    this.readers.push(txn);
    this.versions.push(version);
  }

  #wrong(kind: WrongRead['kind'], reader: number, version: number): void {
    if (!this.anomalies.has(kind)) this.anomalies.set(kind, { kind, reader, version });
  }
}
