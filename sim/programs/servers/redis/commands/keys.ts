import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, families, growing, Options } from '../command.ts';
import { encodingOf } from '../encoding.ts';
import { errors, RedisError } from '../errors.ts';
import { endOf } from '../expiry.ts';
import { matcher } from '../glob.ts';
import type { Keyspace, Value } from '../keyspace.ts';
import { copyOf, typeOf } from '../keyspace.ts';
import { integer } from '../numbers.ts';
import type { Reply } from '../reply.ts';
import { OK, Status } from '../reply.ts';
import { readScan } from '../scan.ts';
import { sort } from '../sort.ts';

const sameObject = new RedisError('ERR source and destination objects are the same');

const noFrequencies = new RedisError(
  'ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note that when switching between policies at runtime LRU and LFU data will take some time to adjust.',
);

export const keys: Commands = {
  ...families('object'),
  exists: command(-2, ({ db }, [, ...names]) => names.filter((key) => db.has(key)).length),
  touch: command(-2, ({ db }, [, ...names]) => names.filter((key) => db.has(key)).length),
  del: command(-2, remove),
  unlink: command(-2, remove),
  type: command(2, ({ db }, [, key]) => new Status(typeOf(db.get(key)))),
  expire: command(-3, (client, words) => expire(client, words, 'EX')),
  pexpire: command(-3, (client, words) => expire(client, words, 'PX')),
  expireat: command(-3, (client, words) => expire(client, words, 'EXAT')),
  pexpireat: command(-3, (client, words) => expire(client, words, 'PXAT')),
  persist: command(2, ({ db }, [, key]) => {
    if (!db.has(key) || db.expiryOf(key) === null) return 0;
    db.setExpiry(key, null);
    db.changed(key, 'persist');
    return 1;
  }),
  pttl: command(2, ({ db }, [, key]) => expiryOf(db, key, (atMs) => atMs - db.nowMs)),
  ttl: command(2, ({ db }, [, key]) =>
    expiryOf(db, key, (atMs) => Math.floor((atMs - db.nowMs + 500) / 1000)),
  ),
  pexpiretime: command(2, ({ db }, [, key]) => expiryOf(db, key, (atMs) => atMs)),
  expiretime: command(2, ({ db }, [, key]) => expiryOf(db, key, (atMs) => Math.floor((atMs + 500) / 1000))),
  rename: command(3, (client, [, from, to]) => (rename(client, from, to, true), OK)),
  renamenx: command(3, (client, [, from, to]) => (rename(client, from, to, false) ? 1 : 0)),
  keys: command(2, ({ db }, [, pattern]) => db.keys().filter(matcher(pattern))),
  scan: command(-2, ({ db }, words) => {
    const scan = readScan(words, 1);
    const { next, names } = db.names.scan(scan.cursor, scan.count);
    const found = db.shown(names.filter(matcher(scan.pattern)));
    return [
      String(next),
      scan.type === null ? found : found.filter((key) => typeOf(db.get(key)) === scan.type),
    ];
  }),
  randomkey: command(1, ({ db, server }) => db.names.any(server.below) ?? null),
  dbsize: command(1, ({ db, server }) => {
    db.sweep(server.sweptAtMs);
    return db.size;
  }),
  move: command(3, ({ db, server }, [, key, index]) => {
    const target = server.database(index);
    if (target === db) throw sameObject;
    const value = db.get(key);
    if (value === undefined || target.has(key)) return 0;
    const expiresAtMs = db.expiryOf(key);
    db.remove(key);
    db.changed(key, 'move_from');
    target.replace(key, value, 'move_to', expiresAtMs);
    return 1;
  }),
  'object|encoding': command(3, (client, [, , key]) => describe(client, key, encodingOf)),
  'object|refcount': command(3, (client, [, , key]) => describe(client, key, () => 1)),
  'object|idletime': command(3, (client, [, , key]) => describe(client, key, () => 0)),
  'object|freq': command(3, ({ db }, [, , key]) => {
    if (!db.has(key)) return null;
    throw noFrequencies;
  }),
  flushdb: command(-1, (client, words) => flush(client, words, [client.db])),
  flushall: command(-1, (client, words) => flush(client, words, client.server.databases)),
  swapdb: command(3, ({ server }, [, first, second]) => {
    integer(first, new RedisError('ERR invalid first DB index'));
    integer(second, new RedisError('ERR invalid second DB index'));
    const [one, other] = [server.database(first), server.database(second)];
    if (one !== other) server.changeAll([one, other], () => one.swap(other));
    return OK;
  }),
  copy: growing(-3, copy),
  sort: growing(-2, (client, words) => sort(client, words, true)),
  sort_ro: command(-2, (client, words) => sort(client, words, false)),
};

function remove({ db }: Client, [, ...names]: Words): Reply {
  return names.filter((key) => db.delete(key)).length;
}

function expiryOf(db: Keyspace, key: string, shown: (atMs: number) => number): Reply {
  if (!db.has(key)) return -2;
  const atMs = db.expiryOf(key);
  return atMs === null ? -1 : shown(atMs);
}

function expire({ db, server }: Client, words: Words, unit: string): Reply {
  const [name, key, time] = words;
  const options = new Options(words, 3);
  const given = new Set<string>();
  while (options.left > 0) {
    const text = options.text();
    if (!/^(nx|xx|gt|lt)$/i.test(text)) throw new RedisError(`ERR Unsupported option ${text}`);
    given.add(text.toUpperCase());
  }
  if (given.has('NX') && given.size > 1)
    throw new RedisError('ERR NX and XX, GT or LT options at the same time are not compatible');
  if (given.has('GT') && given.has('LT'))
    throw new RedisError('ERR GT and LT options at the same time are not compatible');
  const atMs = endOf([unit, time], db.nowMs, name.toLowerCase());
  if (!db.has(key)) return 0;
  const old = db.expiryOf(key);
  if (given.has('NX') && old !== null) return 0;
  if (given.has('XX') && old === null) return 0;
  if (given.has('GT') && (old === null || atMs <= old)) return 0;
  if (given.has('LT') && old !== null && atMs >= old) return 0;
  if (atMs <= db.nowMs) {
    db.delete(key);
    server.record(['DEL', key]);
    return 1;
  }
  db.setExpiry(key, atMs);
  db.changed(key, 'expire');
  server.record(['PEXPIREAT', key, String(atMs)]);
  return 1;
}

function rename({ db }: Client, from: string, to: string, replaces: boolean): boolean {
  const value = db.get(from);
  if (value === undefined) throw errors.noSuchKey;
  if (from === to) return replaces;
  if (!replaces && db.has(to)) return false;
  const expiresAtMs = db.expiryOf(from);
  db.remove(from);
  db.changed(from, 'rename_from');
  db.replace(to, value, 'rename_to', expiresAtMs);
  return true;
}

function copy({ db, server }: Client, words: Words): Reply {
  const [, from, to] = words;
  const options = new Options(words, 3);
  let [target, replaces] = [db, false];
  while (options.left > 0) {
    const name = options.name();
    if (name === 'REPLACE') replaces = true;
    else if (name === 'DB') target = server.database(options.text());
    else throw errors.syntax;
  }
  if (target === db && from === to) throw sameObject;
  const value = db.get(from);
  if (value === undefined || (!replaces && target.has(to))) return 0;
  target.replace(to, copyOf(value), 'copy_to', db.expiryOf(from));
  return 1;
}

function flush({ server }: Client, words: Words, databases: readonly Keyspace[]): Reply {
  if (words.length > 2 || (words.length === 2 && !/^(a?sync)$/i.test(words[1]))) throw errors.syntax;
  server.changeAll(databases, () => {
    for (const db of databases) db.clear();
  });
  return OK;
}

function describe({ db }: Client, key: string, shown: (value: Value) => Reply): Reply {
  const value = db.get(key);
  return value === undefined ? null : shown(value);
}
