/** The commands that make all keys again, for a snapshot or a shorter append-only file. */
import type { Group } from '../data/group.ts';
import { Hash, Members } from '../data/hash.ts';
import { Sequence } from '../data/sequence.ts';
import { SortedSet } from '../data/sorted-set.ts';
import { compareIds, firstId, textOfId } from '../data/stream-id.ts';
import type { Stream } from '../data/stream.ts';
import type { Keyspace, Value } from '../keyspace.ts';
import { general } from '../numbers.ts';

type Words = readonly string[];

/** Items of one command. */
const ITEMS_MAX = 64;

export function* commandsOf(databases: readonly Keyspace[]): Generator<Words> {
  for (const db of databases) {
    if (db.size > 0) yield ['SELECT', String(db.index)];
    for (const [key, value, endsAtMs] of db.stored()) {
      yield* commandsFor(key, value);
      if (endsAtMs !== null) yield ['PEXPIREAT', key, String(endsAtMs)];
    }
  }
}

/** Without its time. */
export function* commandsFor(key: string, value: Value): Generator<Words> {
  if (typeof value === 'string') yield ['SET', key, value];
  else if (value instanceof Sequence) yield* inParts(['RPUSH', key], value);
  else if (value instanceof Members) yield* inParts(['SADD', key], value);
  else if (value instanceof Hash) yield* inParts(['HSET', key], [...value].flat());
  else if (value instanceof SortedSet)
    yield* inParts(
      ['ZADD', key],
      [...value.order].flatMap(([member, score]) => [general(score), member]),
    );
  else yield* commandsForStream(key, value);
}

function* inParts(command: Words, items: Iterable<string>): Generator<Words> {
  let words = [...command];
  for (const item of items) {
    words.push(item);
    if (words.length < command.length + ITEMS_MAX) continue;
    yield words;
    words = [...command];
  }
  if (words.length > command.length) yield words;
}

function* commandsForStream(key: string, stream: Stream): Generator<Words> {
  for (const { id, fields } of stream.entries) yield ['XADD', key, textOfId(id), ...fields];
  // An empty stream exists, too.
  const last = compareIds(stream.lastId, firstId) === 0 ? '0-1' : textOfId(stream.lastId);
  if (stream.entries.length === 0) yield ['XADD', key, 'MAXLEN', '0', last, 'x', 'y'];
  const counts = ['ENTRIESADDED', String(stream.entriesAdded), 'MAXDELETEDID', textOfId(stream.maxDeletedId)];
  yield ['XSETID', key, textOfId(stream.lastId), ...counts];
  for (const group of stream.groups.values()) yield* commandsForGroup(key, group);
}

function* commandsForGroup(
  key: string,
  { name, lastId, entriesRead, consumers, pending }: Group,
): Generator<Words> {
  yield ['XGROUP', 'CREATE', key, name, textOfId(lastId), 'ENTRIESREAD', String(entriesRead ?? -1)];
  for (const consumer of consumers.keys()) yield ['XGROUP', 'CREATECONSUMER', key, name, consumer];
  for (const { id, consumer, deliveredAtMs, deliveries } of pending)
    yield [
      ...['XCLAIM', key, name, consumer.name, '0', textOfId(id), 'TIME', String(deliveredAtMs)],
      ...['RETRYCOUNT', String(deliveries), 'JUSTID', 'FORCE'],
    ];
}
