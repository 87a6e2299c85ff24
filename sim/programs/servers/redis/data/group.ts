/** A group of consumers that share the entries of a stream. */
import { Sequence } from './sequence.ts';
import type { StreamId } from './stream-id.ts';
import { compareIds } from './stream-id.ts';

/** An entry that a consumer has received but not acknowledged. */
export interface Pending {
  readonly id: StreamId;
  consumer: Consumer;
  deliveredAtMs: number;
  deliveries: number;
}

export interface Consumer {
  readonly name: string;
  seenAtMs: number;
  readonly pending: Sequence<Pending>;
}

/** The index of the first item with this id or a later one. */
export function placeOf(list: Pick<Sequence<{ readonly id: StreamId }>, 'firstPast'>, id: StreamId): number {
  return list.firstPast((item) => compareIds(item.id, id) >= 0);
}

/** The index of the first item with a later id. */
export function placeAfter(list: Sequence<{ readonly id: StreamId }>, id: StreamId): number {
  return list.firstPast((item) => compareIds(item.id, id) > 0);
}

export function find<T extends { readonly id: StreamId }>(list: Sequence<T>, id: StreamId): T | undefined {
  const found = list.at(placeOf(list, id));
  return found !== undefined && compareIds(found.id, id) === 0 ? found : undefined;
}

/** Removes the item with this id. @returns it */
export function drop<T extends { readonly id: StreamId }>(list: Sequence<T>, id: StreamId): T | undefined {
  const place = placeOf(list, id);
  const found = list.at(place);
  if (found === undefined || compareIds(found.id, id) !== 0) return undefined;
  list.cut(place, place + 1);
  return found;
}

export class Group {
  readonly name: string;
  lastId: StreamId;
  /** Null: unknown. */
  entriesRead: number | null;
  readonly pending = new Sequence<Pending>();
  readonly consumers = new Map<string, Consumer>();

  constructor(name: string, lastId: StreamId, entriesRead: number | null) {
    this.name = name;
    this.lastId = lastId;
    this.entriesRead = entriesRead;
  }

  copy(): Group {
    const copy = new Group(this.name, this.lastId, this.entriesRead);
    for (const { name, seenAtMs } of this.consumers.values()) copy.join(name, seenAtMs);
    for (const { id, consumer, deliveredAtMs, deliveries } of this.pending)
      copy.give(id, copy.consumers.get(consumer.name)!, deliveredAtMs, deliveries);
    return copy;
  }

  join(name: string, nowMs: number): Consumer {
    const consumer: Consumer = { name, seenAtMs: nowMs, pending: new Sequence() };
    this.consumers.set(name, consumer);
    return consumer;
  }

  /** Removes a consumer, and forgets what it has not acknowledged. @returns how much that was */
  leave(consumer: Consumer): number {
    this.consumers.delete(consumer.name);
    for (const { id } of consumer.pending) drop(this.pending, id);
    return consumer.pending.length;
  }

  /** From now on, the entry belongs to this consumer. */
  give(id: StreamId, consumer: Consumer, deliveredAtMs: number, deliveries: number): Pending {
    const known = find(this.pending, id);
    const given = known ?? { id, consumer, deliveredAtMs, deliveries };
    if (known === undefined) this.pending.insert(placeOf(this.pending, id), given);
    else drop(known.consumer.pending, id);
    Object.assign(given, { consumer, deliveredAtMs, deliveries });
    consumer.pending.insert(placeOf(consumer.pending, id), given);
    return given;
  }

  /** The entry belongs to nobody any more. @returns whether it did */
  release(id: StreamId): boolean {
    const known = drop(this.pending, id);
    if (known !== undefined) drop(known.consumer.pending, id);
    return known !== undefined;
  }
}
