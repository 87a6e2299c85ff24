/** A whole key as plain data, for the list of changes. */
import { isUtf8 } from 'node:buffer';
import type { Json } from '../../../../store.ts';
import type { Row } from '../../changes.ts';
import type { Group } from '../data/group.ts';
import { Hash, Members } from '../data/hash.ts';
import { Sequence } from '../data/sequence.ts';
import { SortedSet } from '../data/sorted-set.ts';
import { textOfId } from '../data/stream-id.ts';
import type { Entry, Keyspace, Value } from '../keyspace.ts';
import { typeOf } from '../keyspace.ts';

type Decode = (bytes: string) => string;

const BEYOND_ASCII = /[\x80-\xff]/g;

export function rowOf(db: Keyspace, key: string, { value, endsAtMs }: Entry): Row {
  const jsonWith = (decode: Decode): string =>
    JSON.stringify({ type: typeOf(value), value: plain(value, decode), endsAtMs: endsAtMs ?? undefined });
  const exact = jsonWith(String);
  const json = exact.search(BEYOND_ASCII) < 0 ? exact : jsonWith(textOf);
  return { place: String(db.index), key: JSON.stringify(textOf(key)), json, exact };
}

/** The server holds each byte as one character. Bytes that are no UTF-8 are shown as `\xff`. */
function textOf(bytes: string): string {
  if (bytes.search(BEYOND_ASCII) < 0) return bytes;
  const buffer = Buffer.from(bytes, 'latin1');
  if (isUtf8(buffer)) return buffer.toString();
  return bytes.replace(BEYOND_ASCII, (byte) => `\\x${byte.charCodeAt(0).toString(16)}`);
}

/** The order of fields and of members means nothing, so they are sorted. */
function plain(value: Value, decode: Decode): Json {
  const byName = <T>(map: ReadonlyMap<string, T>, plainOf: (item: T) => Json): Json =>
    Object.fromEntries([...map.keys()].sort().map((name) => [decode(name), plainOf(map.get(name)!)]));
  if (typeof value === 'string') return decode(value);
  if (value instanceof Sequence) return [...value].map(decode);
  if (value instanceof Hash) return byName(value, decode);
  if (value instanceof Members) return [...value].sort().map(decode);
  if (value instanceof SortedSet)
    return [...value.order].map(([member, score]) => [
      decode(member),
      Number.isFinite(score) ? score : String(score),
    ]);
  return {
    entries: [...value.entries].map(({ id, fields }) => [textOfId(id), fields.map(decode)]),
    lastId: textOfId(value.lastId),
    groups: byName(value.groups, (group) => plainGroup(group, decode)),
  };
}

function plainGroup({ lastId, consumers, pending }: Group, decode: Decode): Json {
  return {
    lastId: textOfId(lastId),
    consumers: [...consumers.keys()].sort().map(decode),
    pending: [...pending].map(({ id, consumer, deliveries }) => ({
      id: textOfId(id),
      consumer: decode(consumer.name),
      deliveries,
    })),
  };
}
