import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, growing, Options, readKeys } from '../command.ts';
import { Members as MemberSet } from '../data/hash.ts';
import { errors, RedisError } from '../errors.ts';
import type { Keyspace } from '../keyspace.ts';
import { integerFrom } from '../numbers.ts';
import { chooseNames, readCount } from '../random-choice.ts';
import type { Reply } from '../reply.ts';
import { Members } from '../reply.ts';
import { scanItems } from '../scan.ts';

type Combine = (db: Keyspace, keys: readonly string[]) => Set<string>;

export const sets: Commands = {
  scard: command(2, ({ db }, [, key]) => db.members(key)?.size ?? 0),
  sismember: command(3, ({ db }, [, key, member]) => (db.members(key)?.has(member) === true ? 1 : 0)),
  smismember: command(-3, ({ db }, [, key, ...members]) => {
    const set = db.members(key);
    return members.map((member) => (set?.has(member) === true ? 1 : 0));
  }),
  smembers: command(2, ({ db }, [, key]) => new Members([...(db.members(key) ?? [])])),
  srem: command(-3, ({ db }, [, key, ...members]) => {
    const set = db.members(key);
    const removed = members.filter((member) => set?.delete(member) === true).length;
    if (removed > 0) db.changed(key, 'srem');
    return removed;
  }),
  smove: command(4, ({ db }, [, from, to, member]) => {
    const source = db.members(from);
    if (source === undefined) return 0;
    const known = db.members(to);
    if (source === known) return source.has(member) ? 1 : 0;
    if (!source.delete(member)) return 0;
    db.changed(from, 'srem');
    const target = db.orNew(to, known, () => new MemberSet());
    if (target.has(member)) return 1;
    target.add(member);
    db.changed(to, 'sadd');
    return 1;
  }),
  spop: command(-2, pop),
  srandmember: command(-2, randomMembers),
  sscan: command(-3, ({ db }, words) => {
    const set = db.members(words[1]);
    return scanItems(set, set?.names, words, (member) => [member]);
  }),
  sunion: command(-2, ({ db }, [, ...keys]) => new Members([...union(db, keys)])),
  sinter: command(-2, ({ db }, [, ...keys]) => new Members([...intersection(db, keys)])),
  sdiff: command(-2, ({ db }, [, ...keys]) => new Members([...difference(db, keys)])),
  sintercard: command(-3, countIntersection),
  sadd: growing(-3, ({ db }, [, key, ...members]) => {
    const set = db.orNew(key, db.members(key), () => new MemberSet());
    const before = set.size;
    for (const member of members) set.add(member);
    const added = set.size - before;
    if (added > 0) db.changed(key, 'sadd');
    return added;
  }),
  sunionstore: growing(-3, (client, words) => store(client, words, union)),
  sinterstore: growing(-3, (client, words) => store(client, words, intersection)),
  sdiffstore: growing(-3, (client, words) => store(client, words, difference)),
};

const union: Combine = (db, keys) => {
  const all = new Set<string>();
  for (const set of keys.map((key) => db.members(key))) for (const member of set ?? []) all.add(member);
  return all;
};
const intersection: Combine = (db, keys) => new Set(common(db, keys));
const difference: Combine = (db, keys) => {
  const [first, ...others] = keys.map((key) => db.members(key) ?? new Set<string>());
  return new Set([...first!].filter((member) => !others.some((other) => other.has(member))));
};

/** The members that all sets have. @param most of them */
function common(db: Keyspace, keys: readonly string[], most = Infinity): readonly string[] {
  const [least, ...others] = keys
    .map((key) => db.members(key) ?? new Set<string>())
    .sort((a, b) => a.size - b.size);
  const found: string[] = [];
  for (const member of least!) {
    if (found.length >= most) break;
    if (others.every((other) => other.has(member))) found.push(member);
  }
  return found;
}

function store({ db }: Client, [name, target, ...keys]: Words, combine: Combine): Reply {
  return db.store(target, MemberSet.of(combine(db, keys)), name.toLowerCase());
}

function countIntersection({ db }: Client, words: Words): Reply {
  const tooMany = new RedisError("ERR Number of keys can't be greater than number of args");
  const { keys, options } = readKeys(words, 1, { tooMany });
  return common(db, keys, readLimit(options)).length;
}

/** Reads the limit of a count. 0 stands for none. */
export function readLimit(options: Options): number {
  let limit = 0;
  while (options.left > 0) {
    if (options.name() !== 'LIMIT') throw errors.syntax;
    limit = options.integerFrom(0, new RedisError("ERR LIMIT can't be negative"));
  }
  return limit || Infinity;
}

function pop({ db, server }: Client, words: Words): Reply {
  const [, key] = words;
  if (words.length > 3) throw errors.syntax;
  const count = words.length === 2 ? null : integerFrom(0, words[2], errors.notPositive);
  const set = db.members(key);
  if (set === undefined) return count === null ? null : new Members([]);
  const members = chooseNames(set, count ?? 1, server.below);
  if (members.length > 0) {
    for (const member of members) set.delete(member);
    db.changed(key, 'spop');
    server.record(['SREM', key, ...members]);
  }
  return count === null ? members[0]! : new Members(members);
}

function randomMembers({ db, server }: Client, words: Words): Reply {
  if (words.length > 3) throw errors.syntax;
  const count = words.length === 2 ? null : readCount(new Options(words, 2));
  const set = db.members(words[1]);
  if (set === undefined) return count === null ? null : [];
  return count === null ? set.names.any(server.below)! : chooseNames(set, count, server.below);
}
