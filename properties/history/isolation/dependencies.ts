/**
 * Infers the dependencies between transactions that the history proves (Kingsbury and Alvaro, "Elle", 2020).
 * A list shows the order of its appends. The order of the appends that nobody has read is not known, and
 * neither is that of the writes to a register, unless one transaction reads and then writes it.
 */
import { countWhile } from '../../../core/text/count-while.ts';
import { Graph, ON, PROCESS, REAL_TIME, RW, WR, WW } from './graph.ts';
import type { Level } from './levels.ts';
import type { Reads } from './reads.ts';
import { NONE, type Key, type TransactionTable } from './transaction-table.ts';

/** The last version of a key whose place is known. */
export function lastOrdered({ list, first }: Key): number {
  return list.at(-1) ?? first;
}

export class Dependencies {
  readonly table: TransactionTable;
  readonly reads: Reads;
  readonly graph: Graph;
  /** By the index of a key: the committed versions after `lastOrdered`, one for each writer. */
  readonly unordered = new Map<number, number[]>();
  readonly #orders = new Set<Level['order']>(['none']);

  constructor(table: TransactionTable, reads: Reads) {
    this.table = table;
    this.reads = reads;
    this.graph = new Graph(table.size, table.size + table.keys.length);
    const { writers, keyOfVersion } = table;
    for (let version = 0; version < writers.length; version += 1) {
      if (reads.isCommitted[writers[version]!] !== 1) continue;
      if (reads.isListed[version] === 1 || reads.isIntermediate[version] === 1) continue;
      const all = this.unordered.get(keyOfVersion[version]!);
      if (all === undefined) this.unordered.set(keyOfVersion[version]!, [version]);
      else all.push(version);
    }
    this.#addReads(this.#addWrites());
  }

  /** @returns by version: one that is known to come after it, in a list the very next */
  #addWrites(): Int32Array {
    const { writers, keys, kind } = this.table;
    const successors =
      kind === 'rw-register' ? this.reads.updates.slice() : new Int32Array(writers.length).fill(NONE);
    for (const key of keys) {
      let last = key.first;
      for (const version of key.list) {
        if (last !== key.first) this.graph.add(writers[last]!, writers[version]!, WW, version);
        successors[last] = version;
        last = version;
      }
      successors[last] = NONE;
      if (last === key.first) continue;
      for (const version of this.unordered.get(key.index) ?? [])
        this.graph.add(writers[last]!, writers[version]!, WW, version);
    }
    return successors;
  }

  #addReads(successors: Int32Array): void {
    const { graph, table, reads } = this;
    const { writers, keyOfVersion, keys } = table;
    /** By the index of a key. */
    const junctions = new Map<number, number>();
    for (let i = 0; i < reads.readers.length; i += 1) {
      const reader = reads.readers[i]!;
      const version = reads.versions[i]!;
      const next = successors[version]!;
      if (writers[version] !== NONE) graph.add(writers[version]!, reader, WR, version);
      if (next !== NONE) {
        graph.add(reader, writers[next]!, RW, next);
        continue;
      }
      const key = keys[keyOfVersion[version]!]!;
      const missed = version === lastOrdered(key) ? this.unordered.get(key.index) : undefined;
      if (missed === undefined) continue;
      // Through a junction, a reader that also writes would depend on itself.
      if (writers[reads.updates[version]!] === reader) {
        for (const one of missed) graph.add(reader, writers[one]!, RW, one);
        continue;
      }
      if (!junctions.has(key.index)) {
        junctions.set(key.index, graph.addJunction());
        for (const one of missed) graph.add(graph.nodes - 1, writers[one]!, ON, one);
      }
      graph.add(reader, junctions.get(key.index)!, RW, NONE);
    }
  }

  /** Adds the edges of this order, unless they are there. @returns their type */
  include(order: Level['order']): number {
    if (!this.#orders.has(order)) {
      this.#orders.add(order);
      const { outcomes, completedAt, size } = this.table;
      // A transaction with an unknown outcome may commit at any later time, so it precedes none.
      const ended: number[] = [];
      for (let txn = 0; txn < size; txn += 1) if (outcomes[txn] === 'ok') ended.push(txn);
      ended.sort((a, b) => completedAt[a]! - completedAt[b]!);
      if (order === 'process') this.#addProcesses(ended);
      else this.#addRealTime(ended);
    }
    return { none: 0, process: PROCESS, 'real time': REAL_TIME }[order];
  }

  /** @param ended sorted by their ends */
  #endedBefore(ended: readonly number[], txn: number): number {
    const { invokedAt, completedAt } = this.table;
    return countWhile(ended.length, (i) => completedAt[ended[i]!]! < invokedAt[txn]!);
  }

  #addProcesses(ended: readonly number[]): void {
    const { processes, size } = this.table;
    const byProcess = Map.groupBy(ended, (txn) => processes[txn]);
    for (let txn = 0; txn < size; txn += 1) {
      const own = byProcess.get(processes[txn]) ?? [];
      const previous = own[this.#endedBefore(own, txn) - 1];
      if (previous !== undefined && this.reads.isCommitted[txn] === 1)
        this.graph.add(previous, txn, PROCESS, NONE);
    }
  }

  /** The ends form a chain of junctions, and each transaction follows the last end before its beginning. */
  #addRealTime(ended: readonly number[]): void {
    const { graph } = this;
    const first = graph.nodes;
    for (const txn of ended) {
      const junction = graph.addJunction();
      graph.add(txn, junction, REAL_TIME, NONE);
      if (junction > first) graph.add(junction - 1, junction, ON, NONE);
    }
    for (let txn = 0; txn < this.table.size; txn += 1) {
      const count = this.reads.isCommitted[txn] === 1 ? this.#endedBefore(ended, txn) : 0;
      if (count > 0) graph.add(first + count - 1, txn, ON, NONE);
    }
  }
}
