/** A stream: entries in the order of their ids, and groups of consumers. */
import type { Group } from './group.ts';
import { drop, placeAfter, placeOf } from './group.ts';
import { Sequence } from './sequence.ts';
import type { StreamId } from './stream-id.ts';
import { compareIds, firstId } from './stream-id.ts';

export interface Entry {
  readonly id: StreamId;
  /** A flat list of names and values. */
  readonly fields: readonly string[];
  /** The number of the node in which Redis stores it, with others. */
  readonly node: number;
}

/** Redis stores this many entries in a node. */
const NODE_ENTRIES = 100;

export class Stream {
  readonly entries = new Sequence<Entry>();
  readonly groups = new Map<string, Group>();
  lastId = firstId;
  /** The greatest id that was deleted. */
  maxDeletedId = firstId;
  entriesAdded = 0;
  /** The newest node, and how many entries were put into it. */
  #node = 0;
  #inNode = 0;

  copy(): Stream {
    const copy = new Stream();
    for (const { id, fields } of this.entries) copy.add(id, fields);
    return this.#copyRestTo(copy);
  }

  /** Unlike COPY, this keeps the nodes, by which an approximate trim decides. */
  copyWithNodes(): Stream {
    const copy = new Stream();
    for (const entry of this.entries) copy.entries.push(entry);
    copy.#node = this.#node;
    copy.#inNode = this.#inNode;
    return this.#copyRestTo(copy);
  }

  #copyRestTo(copy: Stream): Stream {
    for (const [name, group] of this.groups) copy.groups.set(name, group.copy());
    const { lastId, maxDeletedId, entriesAdded } = this;
    return Object.assign(copy, { lastId, maxDeletedId, entriesAdded });
  }

  /** @param nodeMax the entries of a node. 0: any number */
  add(id: StreamId, fields: readonly string[], nodeMax = NODE_ENTRIES): void {
    if ((nodeMax > 0 && this.#inNode >= nodeMax) || this.entries.length === 0) {
      this.#node += 1;
      this.#inNode = 0;
    }
    this.#inNode += 1;
    this.entries.push({ id, fields, node: this.#node });
    this.lastId = id;
    this.entriesAdded += 1;
  }

  delete(id: StreamId): boolean {
    if (drop(this.entries, id) === undefined) return false;
    if (compareIds(id, this.maxDeletedId) > 0) this.maxDeletedId = id;
    return true;
  }

  /** The indices of entries from one id to another, both included. */
  span(from: StreamId, to: StreamId): [from: number, to: number] {
    return [placeOf(this.entries, from), placeAfter(this.entries, to)];
  }
}
