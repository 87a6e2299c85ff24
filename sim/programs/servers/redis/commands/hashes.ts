import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, growing, Options } from '../command.ts';
import { Hash } from '../data/hash.ts';
import { errors, RedisError, wrongArguments } from '../errors.ts';
import { add, addFloats, longFloat, readInteger } from '../numbers.ts';
import { chooseNames, COUNT_MAX, outOfRange, readCount } from '../random-choice.ts';
import type { Reply } from '../reply.ts';
import { OK, Pairs } from '../reply.ts';
import { scanItems } from '../scan.ts';

const notInteger = new RedisError('ERR hash value is not an integer');
const notFloat = new RedisError('ERR hash value is not a float');

export const hashes: Commands = {
  hget: command(3, ({ db }, [, key, field]) => db.hash(key)?.get(field) ?? null),
  hmget: command(-3, ({ db }, [, key, ...fields]) => {
    const hash = db.hash(key);
    return fields.map((field) => hash?.get(field) ?? null);
  }),
  hgetall: command(2, ({ db }, [, key]) => {
    const pairs: string[] = [];
    db.hash(key)?.forEach((value, field) => void pairs.push(field, value));
    return new Pairs(pairs);
  }),
  hkeys: command(2, ({ db }, [, key]) => [...(db.hash(key)?.keys() ?? [])]),
  hvals: command(2, ({ db }, [, key]) => [...(db.hash(key)?.values() ?? [])]),
  hlen: command(2, ({ db }, [, key]) => db.hash(key)?.size ?? 0),
  hexists: command(3, ({ db }, [, key, field]) => (db.hash(key)?.has(field) === true ? 1 : 0)),
  hstrlen: command(3, ({ db }, [, key, field]) => db.hash(key)?.get(field)?.length ?? 0),
  hdel: command(-3, ({ db }, [, key, ...fields]) => {
    const hash = db.hash(key);
    const removed = fields.filter((field) => hash?.delete(field) === true).length;
    if (removed > 0) db.changed(key, 'hdel');
    return removed;
  }),
  hscan: command(-3, ({ db }, words) => {
    const hash = db.hash(words[1]);
    return scanItems(hash, hash?.names, words, (field) => [field, hash!.get(field)!]);
  }),
  hrandfield: command(-2, randomFields),
  hset: growing(-4, setFields),
  hmset: growing(-4, (client, words) => (setFields(client, words), OK)),
  hsetnx: growing(4, ({ db }, [, key, field, value]) => {
    const hash = db.hash(key);
    if (hash?.has(field) === true) return 0;
    db.orNew(key, hash, () => new Hash()).set(field, value);
    db.changed(key, 'hset');
    return 1;
  }),
  hincrby: growing(4, ({ db }, [, key, field, by]) => {
    const step = readInteger(by);
    if (step === undefined) throw errors.notInteger;
    const known = db.hash(key);
    const old = readInteger(known?.get(field) ?? '0');
    if (old === undefined) throw notInteger;
    const value = add(old, step);
    db.orNew(key, known, () => new Hash()).set(field, String(value));
    db.changed(key, 'hincrby');
    return value;
  }),
  hincrbyfloat: growing(4, ({ db, server }, [, key, field, by]) => {
    if (!Number.isFinite(longFloat(by))) throw new RedisError('ERR value is NaN or Infinity');
    const known = db.hash(key);
    const old = known?.get(field) ?? '0';
    longFloat(old, notFloat);
    const value = addFloats(old, by);
    db.orNew(key, known, () => new Hash()).set(field, value);
    db.changed(key, 'hincrbyfloat');
    server.record(['HSET', key, field, value]);
    return value;
  }),
};

function setFields({ db }: Client, [name, key, ...pairs]: Words): Reply {
  if (pairs.length % 2 !== 0) throw wrongArguments(name.toLowerCase());
  const hash = db.orNew(key, db.hash(key), () => new Hash());
  const before = hash.size;
  for (let i = 0; i < pairs.length; i += 2) hash.set(pairs[i]!, pairs[i + 1]!);
  db.changed(key, 'hset');
  return hash.size - before;
}

function randomFields({ db, server, protocol }: Client, words: Words): Reply {
  const options = new Options(words, 2);
  const count = options.left === 0 ? null : readCount(options);
  const withValues = options.left > 0;
  if (withValues && (options.name() !== 'WITHVALUES' || options.left > 0)) throw errors.syntax;
  if (withValues && Math.abs(count!) > COUNT_MAX) throw outOfRange;
  const hash = db.hash(words[1]);
  if (hash === undefined) return count === null ? null : [];
  if (count === null) return hash.names.any(server.below)!;
  const chosen = chooseNames(hash, count, server.below);
  if (!withValues) return chosen;
  const pairs = chosen.map((field) => [field, hash.get(field)!]);
  return protocol === 3 ? pairs : pairs.flat();
}
