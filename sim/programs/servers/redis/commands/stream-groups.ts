/** Groups of consumers: their members and their state. */
import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, families, growing, Options } from '../command.ts';
import type { Pending } from '../data/group.ts';
import { Group } from '../data/group.ts';
import type { StreamId } from '../data/stream-id.ts';
import { firstId, readId, textOfId } from '../data/stream-id.ts';
import { Stream } from '../data/stream.ts';
import { errors, RedisError } from '../errors.ts';
import type { Keyspace } from '../keyspace.ts';
import type { Reply } from '../reply.ts';
import { OK, Pairs } from '../reply.ts';
import { lagOf } from '../stream-lag.ts';
import { entryOf, readLimit } from './streams.ts';

const noKey = new RedisError(
  'ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the MKSTREAM option to create an empty stream automatically.',
);

export const streamGroups: Commands = {
  ...families('xgroup', 'xinfo'),
  'xgroup|setid': command(-5, ({ db }, words) => {
    const [, , key, name, last] = words;
    const { entriesRead } = readOptions(words, false);
    const stream = existing(db, key);
    const group = groupOf(stream, key, name);
    group.lastId = last === '-' || last === '+' ? readLimit(last, true) : idOf(last, stream);
    group.entriesRead = entriesRead;
    db.noted(key, 'xgroup-setid');
    return OK;
  }),
  'xgroup|destroy': command(4, ({ db }, [, , key, name]) => {
    if (!existing(db, key).groups.delete(name)) return 0;
    db.changed(key, 'xgroup-destroy');
    return 1;
  }),
  'xgroup|delconsumer': command(5, ({ db }, [, , key, name, consumer]) => {
    const group = groupOf(existing(db, key), key, name);
    const known = group.consumers.get(consumer);
    if (known === undefined) return 0;
    db.noted(key, 'xgroup-delconsumer');
    return group.leave(known);
  }),
  'xinfo|stream': command(-3, describeStream),
  'xinfo|groups': command(3, ({ db }, [, , key]) => {
    const stream = db.stream(key);
    if (stream === undefined) throw errors.noSuchKey;
    return inOrder(stream.groups).map(
      (group) =>
        new Pairs([
          ...['name', group.name, 'consumers', group.consumers.size, 'pending', group.pending.length],
          ...['last-delivered-id', textOfId(group.lastId)],
          ...['entries-read', group.entriesRead, 'lag', lagOf(stream, group)],
        ]),
    );
  }),
  'xinfo|consumers': command(4, ({ db }, [, , key, name]) => {
    const stream = db.stream(key);
    if (stream === undefined) throw errors.noSuchKey;
    const group = groupOf(stream, key, name);
    return inOrder(group.consumers).map((consumer) => {
      const { name: own, pending, seenAtMs } = consumer;
      return new Pairs(['name', own, 'pending', pending.length, 'idle', Math.max(0, db.nowMs - seenAtMs)]);
    });
  }),
  'xgroup|create': growing(-5, ({ db }, words) => {
    const [, , key, name, last] = words;
    const { makes, entriesRead } = readOptions(words, true);
    const known = db.stream(key);
    if (known === undefined && !makes) throw noKey;
    const lastId = idOf(last, known);
    if (known?.groups.has(name) === true)
      throw new RedisError('BUSYGROUP Consumer Group name already exists');
    const stream = db.orNew(key, known, () => new Stream());
    stream.groups.set(name, new Group(name, lastId, entriesRead));
    if (known === undefined) db.changed(key, 'xgroup-create');
    else db.noted(key, 'xgroup-create');
    return OK;
  }),
  'xgroup|createconsumer': growing(5, ({ db }, [, , key, name, consumer]) => {
    const group = groupOf(existing(db, key), key, name);
    if (group.consumers.has(consumer)) return 0;
    group.join(consumer, db.nowMs);
    db.noted(key, 'xgroup-createconsumer');
    return 1;
  }),
};

function inOrder<T>(byName: ReadonlyMap<string, T>): readonly T[] {
  return [...byName].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
}

function readOptions(words: Words, mayMake: boolean): { makes: boolean; entriesRead: number | null } {
  const options = new Options(words, 5);
  let [makes, entriesRead]: [boolean, number | null] = [false, null];
  while (options.left > 0) {
    const name = options.name();
    if (name === 'MKSTREAM' && mayMake) makes = true;
    else if (name === 'ENTRIESREAD') {
      const count = options.integer();
      if (count < -1) throw new RedisError('ERR value for ENTRIESREAD must be positive or -1');
      entriesRead = count === -1 ? null : count;
    } else throw errors.syntax;
  }
  return { makes, entriesRead };
}

function existing(db: Keyspace, key: string): Stream {
  const stream = db.stream(key);
  if (stream === undefined) throw noKey;
  return stream;
}

function groupOf(stream: Stream, key: string, name: string): Group {
  const group = stream.groups.get(name);
  if (group === undefined)
    throw new RedisError(`NOGROUP No such consumer group '${name}' for key name '${key}'`);
  return group;
}

function idOf(text: string, stream: Stream | undefined): StreamId {
  return text === '$' ? (stream?.lastId ?? firstId) : readId(text, 0);
}

function describeStream({ db }: Client, words: Words): Reply {
  const [, , key] = words;
  const options = new Options(words, 3);
  let most: number | null = null;
  if (options.left > 0) {
    if (options.name() !== 'FULL' || options.left % 2 !== 0) throw errors.syntax;
    most = 10;
    if (options.left > 0) {
      if (options.name() !== 'COUNT') throw errors.syntax;
      const count = options.integer();
      most = count < 0 ? 10 : count === 0 ? Infinity : count;
    }
  }
  const stream = db.stream(key);
  if (stream === undefined) throw errors.noSuchKey;
  const { entries } = stream;
  const nodes = entries.length === 0 ? 0 : entries.at(-1)!.node - entries.at(0)!.node + 1;
  const [first, last] = [entries.at(0), entries.at(-1)];
  const head = [
    ...['length', entries.length, 'radix-tree-keys', nodes, 'radix-tree-nodes', nodes + 1],
    ...['last-generated-id', textOfId(stream.lastId), 'max-deleted-entry-id', textOfId(stream.maxDeletedId)],
    ...['entries-added', stream.entriesAdded, 'recorded-first-entry-id', textOfId(first?.id ?? firstId)],
  ];
  if (most !== null)
    return new Pairs([
      ...[...head, 'entries', entries.slice(0, most).map(entryOf)],
      ...['groups', inOrder(stream.groups).map((group) => describeGroup(stream, group, most))],
    ]);
  return new Pairs([
    ...[...head, 'groups', stream.groups.size],
    ...['first-entry', first === undefined ? null : entryOf(first)],
    ...['last-entry', last === undefined ? null : entryOf(last)],
  ]);
}

function describeGroup(stream: Stream, group: Group, most: number): Reply {
  const timesOf = ({ deliveredAtMs, deliveries }: Pending): Reply[] => [deliveredAtMs, deliveries];
  const { pending, consumers } = group;
  return new Pairs([
    ...['name', group.name, 'last-delivered-id', textOfId(group.lastId)],
    ...['entries-read', group.entriesRead, 'lag', lagOf(stream, group), 'pel-count', pending.length],
    ...[
      'pending',
      pending.slice(0, most).map((one) => [textOfId(one.id), one.consumer.name, ...timesOf(one)]),
    ],
    'consumers',
    inOrder(consumers).map(
      ({ name, seenAtMs, pending: own }) =>
        new Pairs([
          ...['name', name, 'seen-time', seenAtMs, 'pel-count', own.length],
          ...['pending', own.slice(0, most).map((one) => [textOfId(one.id), ...timesOf(one)])],
        ]),
    ),
  ]);
}
