import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, growing, ofConnection, Options, readKeys, readSpan, readTimeout } from '../command.ts';
import { Sequence } from '../data/sequence.ts';
import { errors, RedisError, wrongArguments } from '../errors.ts';
import type { Keyspace, List } from '../keyspace.ts';
import { integer, integerFrom } from '../numbers.ts';
import type { Reply } from '../reply.ts';
import { noList, OK } from '../reply.ts';

type End = 'LEFT' | 'RIGHT';

/** A client that waits is told of this, while it goes on waiting if its source has another type. */
const wrongTarget = new RedisError(errors.wrongType.message);

export const lists: Commands = {
  llen: command(2, ({ db }, [, key]) => db.list(key)?.length ?? 0),
  lindex: command(3, ({ db }, [, key, at]) => db.list(key)?.at(integer(at)) ?? null),
  lrange: command(4, ({ db }, [, key, start, stop]) => {
    const span = readSpan(start, stop);
    const list = db.list(key);
    return list === undefined ? [] : list.slice(...span(list.length));
  }),
  lpos: command(-3, position),
  lpop: command(-2, (client, words) => pop(client, words, 'LEFT')),
  rpop: command(-2, (client, words) => pop(client, words, 'RIGHT')),
  lrem: command(4, remove),
  ltrim: command(4, ({ db }, [, key, start, stop]) => {
    const span = readSpan(start, stop);
    const list = db.list(key);
    if (list === undefined) return OK;
    const [from, to] = span(list.length);
    list.cut(to);
    list.cut(0, from);
    db.changed(key, 'ltrim');
    return OK;
  }),
  rpoplpush: command(3, ({ db }, [, from, to]) => move(db, from, to, 'RIGHT', 'LEFT') ?? null),
  lmove: command(
    5,
    ({ db }, [, from, to, first, second]) => move(db, from, to, endOf(first), endOf(second)) ?? null,
  ),
  lmpop: command(-4, (client, words) => popOfSeveral(client, words, 1, null)),
  blpop: ofConnection(-3, (client, words) => waitForItem(client, words, 'LEFT')),
  brpop: ofConnection(-3, (client, words) => waitForItem(client, words, 'RIGHT')),
  brpoplpush: ofConnection(4, (client, [, from, to, timeout]) =>
    waitToMove(client, from, to, 'RIGHT', 'LEFT', timeout),
  ),
  blmove: ofConnection(6, (client, [, from, to, first, second, timeout]) =>
    waitToMove(client, from, to, endOf(first), endOf(second), timeout!),
  ),
  blmpop: ofConnection(-5, (client, words) => popOfSeveral(client, words, 2, words[1])),
  lpush: growing(-3, ({ db }, [, key, ...items]) => push(db, key, items, 'LEFT')),
  rpush: growing(-3, ({ db }, [, key, ...items]) => push(db, key, items, 'RIGHT')),
  lpushx: growing(-3, ({ db }, [, key, ...items]) =>
    db.list(key) === undefined ? 0 : push(db, key, items, 'LEFT'),
  ),
  rpushx: growing(-3, ({ db }, [, key, ...items]) =>
    db.list(key) === undefined ? 0 : push(db, key, items, 'RIGHT'),
  ),
  lset: growing(4, ({ db }, [, key, at, item]) => {
    const list = db.list(key);
    if (list === undefined) throw errors.noSuchKey;
    const given = integer(at);
    const place = given < 0 ? list.length + given : given;
    if (place < 0 || place >= list.length) throw errors.indexOutOfRange;
    list.put(place, item);
    db.changed(key, 'lset');
    return OK;
  }),
  linsert: growing(5, ({ db }, [, key, where, pivot, item]) => {
    const side = where.toUpperCase();
    if (side !== 'BEFORE' && side !== 'AFTER') throw errors.syntax;
    const list = db.list(key);
    if (list === undefined) return 0;
    const [place] = placesOf(list, pivot, 1);
    if (place === undefined) return -1;
    list.insert(side === 'BEFORE' ? place : place + 1, item);
    db.changed(key, 'linsert');
    return list.length;
  }),
};

function endOf(word: string): End {
  const end = word.toUpperCase();
  if (end !== 'LEFT' && end !== 'RIGHT') throw errors.syntax;
  return end;
}

function push(db: Keyspace, key: string, items: readonly string[], end: End): number {
  const list = db.orNew(key, db.list(key), () => new Sequence<string>());
  for (const item of items) list.insert(end === 'RIGHT' ? list.length : 0, item);
  const { length } = list;
  db.changed(key, end === 'RIGHT' ? 'rpush' : 'lpush');
  return length;
}

function take(db: Keyspace, key: string, end: End, count: number): readonly string[] {
  const items = cut(db.list(key)!, end, count);
  db.changed(key, end === 'LEFT' ? 'lpop' : 'rpop');
  return items;
}

function cut(list: List, end: End, count: number): readonly string[] {
  const { length } = list;
  return end === 'LEFT'
    ? list.cut(0, Math.min(count, length))
    : list.cut(Math.max(0, length - count)).reverse();
}

function pop({ db }: Client, words: Words, end: End): Reply {
  const [name, key] = words;
  if (words.length > 3) throw wrongArguments(name.toLowerCase());
  const count = words.length === 2 ? null : integerFrom(0, words[2], errors.notPositive);
  if (db.list(key) === undefined) return count === null ? null : noList;
  if (count === 0) return [];
  const items = take(db, key, end, count ?? 1);
  return count === null ? items[0]! : items;
}

function move(db: Keyspace, from: string, to: string, first: End, second: End): string | undefined {
  const source = db.list(from);
  if (source === undefined) return undefined;
  const target = db.get(to);
  if (target !== undefined && !(target instanceof Sequence)) throw wrongTarget;
  const [item] = cut(source, first, 1);
  push(db, to, [item!], second);
  db.changed(from, first === 'LEFT' ? 'lpop' : 'rpop');
  return item;
}

function remove({ db }: Client, [, key, howMany, item]: Words): Reply {
  const count = integer(howMany);
  const list = db.list(key);
  if (list === undefined) return 0;
  const places = placesOf(list, item, count || Infinity);
  // From the last to the first, so that the others stay right.
  for (const place of count < 0 ? places : places.reverse()) list.cut(place, place + 1);
  const removed = places.length;
  if (removed > 0) db.changed(key, 'lrem');
  return removed;
}

/**
 * The indices of an item, in the order of the search.
 * @param count the most to find. Negative: from the end of the list
 */
function placesOf(list: List, item: string, count: number): number[] {
  const places: number[] = [];
  let i = count < 0 ? list.length : -1;
  for (const one of count < 0 ? list.reversed() : list) {
    i += count < 0 ? -1 : 1;
    if (one === item) places.push(i);
    if (places.length === Math.abs(count)) break;
  }
  return places;
}

function position({ db }: Client, words: Words): Reply {
  const [, key, item] = words;
  const options = new Options(words, 3);
  let [rank, count, most]: [number, number | null, number] = [1, null, 0];
  while (options.left > 0) {
    const name = options.name();
    if (name === 'RANK') {
      rank = options.integer();
      if (rank === 0)
        throw new RedisError(
          "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use negative to start from the end of the list",
        );
    } else if (name === 'COUNT') count = notNegative(options, name);
    else if (name === 'MAXLEN') most = notNegative(options, name);
    else throw errors.syntax;
  }
  const list = db.list(key);
  if (list === undefined) return count === null ? null : [];
  const places: number[] = [];
  const wanted = count === 0 ? Infinity : (count ?? 1);
  let [skipped, i] = [1, -1];
  for (const one of rank > 0 ? list : list.reversed()) {
    i += 1;
    if ((most > 0 && i >= most) || places.length >= wanted) break;
    if (one !== item) continue;
    if (skipped < Math.abs(rank)) skipped += 1;
    else places.push(rank > 0 ? i : list.length - 1 - i);
  }
  return count === null ? (places[0] ?? null) : places;
}

function notNegative(options: Options, name: string): number {
  return options.integerFrom(0, new RedisError(`ERR ${name} can't be negative`));
}

function waitForItem(client: Client, words: Words, end: End): Reply | undefined {
  const { db, server } = client;
  return client.waitFor({
    keys: words.slice(1, -1),
    timeoutMs: readTimeout(words.at(-1)!),
    otherwise: noList,
    attempt: (key) => {
      if (db.list(key) === undefined) return undefined;
      server.record([end === 'LEFT' ? 'LPOP' : 'RPOP', key]);
      return [key, take(db, key, end, 1)[0]!];
    },
  });
}

function waitToMove(
  client: Client,
  from: string,
  to: string,
  first: End,
  second: End,
  timeout: string,
): Reply | undefined {
  const { db, server } = client;
  return client.waitFor({
    keys: [from],
    timeoutMs: readTimeout(timeout),
    otherwise: null,
    attempt: () => {
      const item = move(db, from, to, first, second);
      if (item !== undefined) server.record(['LMOVE', from, to, first, second]);
      return item;
    },
  });
}

/** LMPOP, and with a timeout BLMPOP. @param at the position of the number of keys */
function popOfSeveral(client: Client, words: Words, at: number, timeout: string | null): Reply | undefined {
  const { db, server } = client;
  const timeoutMs = timeout === null ? null : readTimeout(timeout);
  const { keys, options } = readKeys(words, at);
  const end = endOf(options.text());
  const count = readCount(options);
  const attempt = (key: string): Reply | undefined => {
    if (db.list(key) === undefined) return undefined;
    server.record([end === 'LEFT' ? 'LPOP' : 'RPOP', key, String(count)]);
    return [key, take(db, key, end, count)];
  };
  return client.waitFor({ keys, timeoutMs, otherwise: noList, attempt });
}

export function readCount(options: Options): number {
  if (options.left === 0) return 1;
  if (options.name() !== 'COUNT') throw errors.syntax;
  const count = options.integerFrom(1, new RedisError('ERR count should be greater than 0'));
  if (options.left > 0) throw errors.syntax;
  return count;
}
