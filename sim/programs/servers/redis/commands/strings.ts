import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, growing, Options, readSpan } from '../command.ts';
import { errors, RedisError, wrongArguments } from '../errors.ts';
import type { Expiry } from '../expiry.ts';
import { isExpiryOption, readExpiry } from '../expiry.ts';
import { commonPart } from '../longest-common-subsequence.ts';
import type { Integer } from '../numbers.ts';
import { add, addFloats, integer, longFloat, readInteger } from '../numbers.ts';
import type { Reply } from '../reply.ts';
import { OK } from '../reply.ts';

const SIZE_MAX = 512 * 1024 * 1024;
const tooLong = new RedisError('ERR string exceeds maximum allowed size (proto-max-bulk-len)');

export const strings: Commands = {
  get: command(2, ({ db }, [, key]) => db.string(key) ?? null),
  mget: command(-2, ({ db }, [, ...keys]) =>
    keys.map((key) => (typeof db.get(key) === 'string' ? db.string(key)! : null)),
  ),
  strlen: command(2, ({ db }, [, key]) => db.string(key)?.length ?? 0),
  getrange: command(4, getRange),
  substr: command(4, getRange),
  lcs: command(-3, commonPart),
  getdel: command(2, ({ db, server }, [, key]) => {
    const value = db.string(key);
    if (value === undefined) return null;
    db.delete(key);
    server.record(['DEL', key]);
    return value;
  }),
  getex: command(-2, getAndExpire),
  set: growing(-3, set),
  setnx: growing(3, ({ db }, [, key, value]) => {
    if (db.has(key)) return 0;
    db.replace(key, value, 'set');
    return 1;
  }),
  setex: growing(4, (client, [name, key, time, value]) => setFor(client, name, key, 'EX', time, value)),
  psetex: growing(4, (client, [name, key, time, value]) => setFor(client, name, key, 'PX', time, value)),
  getset: growing(3, ({ db }, [, key, value]) => {
    const old = db.string(key) ?? null;
    db.replace(key, value, 'set');
    return old;
  }),
  mset: growing(-3, (client, words) => (setAll(client, words), OK)),
  msetnx: growing(-3, (client, words) => {
    const isNew = words.every((key, i) => i % 2 === 0 || !client.db.has(key));
    if (isNew || words.length % 2 === 0) setAll(client, words);
    return isNew ? 1 : 0;
  }),
  append: growing(3, ({ db }, [, key, more]) => {
    const value = (db.string(key) ?? '') + more;
    if (value.length > SIZE_MAX) throw tooLong;
    db.put(key, value, 'append');
    return value.length;
  }),
  setrange: growing(4, setRange),
  incr: growing(2, (client, [, key]) => increase(client, key, 1)),
  decr: growing(2, (client, [, key]) => increase(client, key, -1)),
  incrby: growing(3, (client, [, key, by]) => increase(client, key, exact(by))),
  decrby: growing(3, (client, [, key, by]) => {
    const value = exact(by);
    if (BigInt(value) === -(2n ** 63n)) throw new RedisError('ERR decrement would overflow');
    return increase(client, key, typeof value === 'number' ? 0 - value : -value);
  }),
  incrbyfloat: growing(3, ({ db, server }, [, key, by]) => {
    const old = db.string(key) ?? '0';
    longFloat(old);
    const value = addFloats(old, by);
    db.put(key, value, 'incrbyfloat');
    server.record(['SET', key, value, 'KEEPTTL']);
    return value;
  }),
};

function set({ db, server }: Client, words: Words): Reply {
  const [, key, value] = words;
  const options = new Options(words, 3);
  let [unlessThere, onlyIfThere, keeps, wantsOld] = [false, false, false, false];
  let expiry: Expiry | null = null;
  while (options.left > 0) {
    const name = options.name();
    if (name === 'NX' && !onlyIfThere) unlessThere = true;
    else if (name === 'XX' && !unlessThere) onlyIfThere = true;
    else if (name === 'GET') wantsOld = true;
    else if (name === 'KEEPTTL' && expiry === null) keeps = true;
    else if (isExpiryOption(name) && expiry === null && !keeps) expiry = [name, options.text()];
    else throw errors.syntax;
  }
  const expiresAtMs = expiry === null ? null : readExpiry(expiry, db.nowMs, 'set');
  const old = wantsOld ? (db.string(key) ?? null) : null;
  const isThere = (unlessThere || onlyIfThere) && db.has(key);
  if (unlessThere ? isThere : onlyIfThere && !isThere) return old;
  if (keeps) db.put(key, value, 'set');
  else db.replace(key, value, 'set', expiresAtMs);
  if (expiresAtMs !== null) {
    db.changed(key, 'expire');
    server.record(['SET', key, value, 'PXAT', String(expiresAtMs)]);
  }
  return wantsOld ? old : OK;
}

function setFor(
  { db, server }: Client,
  name: string,
  key: string,
  unit: string,
  time: string,
  value: string,
): Reply {
  const expiresAtMs = readExpiry([unit, time], db.nowMs, name.toLowerCase());
  db.replace(key, value, 'set', expiresAtMs);
  db.changed(key, 'expire');
  server.record(['SET', key, value, 'PXAT', String(expiresAtMs)]);
  return OK;
}

function setAll({ db }: Client, [name, ...pairs]: readonly string[]): void {
  if (pairs.length % 2 !== 0) throw wrongArguments(name!.toLowerCase());
  for (let i = 0; i < pairs.length; i += 2) db.replace(pairs[i]!, pairs[i + 1]!, 'set');
}

function getAndExpire({ db, server }: Client, words: Words): Reply {
  const [, key] = words;
  const options = new Options(words, 2);
  let expiry: Expiry | 'never' | null = null;
  while (options.left > 0) {
    const name = options.name();
    if (expiry !== null) throw errors.syntax;
    if (name === 'PERSIST') expiry = 'never';
    else if (isExpiryOption(name)) expiry = [name, options.text()];
    else throw errors.syntax;
  }
  const value = db.string(key);
  if (value === undefined) return null;
  if (expiry === 'never' && db.expiryOf(key) !== null) {
    db.setExpiry(key, null);
    db.changed(key, 'persist');
    server.record(['PERSIST', key]);
  } else if (expiry !== null && expiry !== 'never') {
    const expiresAtMs = readExpiry(expiry, db.nowMs, 'getex');
    db.setExpiry(key, expiresAtMs);
    db.changed(key, 'expire');
    server.record(['PEXPIREAT', key, String(expiresAtMs)]);
  }
  return value;
}

function getRange({ db }: Client, [, key, start, stop]: Words): Reply {
  const [first, last] = [integer(start), integer(stop)];
  const value = db.string(key) ?? '';
  if (first < 0 && last < 0 && first > last) return '';
  const end = last < -value.length ? String(-value.length) : stop;
  return value.slice(...readSpan(start, end)(value.length));
}

function setRange({ db }: Client, [, key, at, part]: Words): Reply {
  const from = integer(at);
  if (from < 0) throw new RedisError('ERR offset is out of range');
  const value = db.string(key) ?? '';
  if (part === '') return value.length;
  if (from + part.length > SIZE_MAX) throw tooLong;
  const changed = value.slice(0, from).padEnd(from, '\0') + part + value.slice(from + part.length);
  db.put(key, changed, 'setrange');
  return changed.length;
}

function exact(text: string): Integer {
  const value = readInteger(text);
  if (value === undefined) throw errors.notInteger;
  return value;
}

function increase({ db }: Client, key: string, by: Integer): Reply {
  const value = add(exact(db.string(key) ?? '0'), by);
  db.put(key, String(value), 'incrby');
  return value;
}
