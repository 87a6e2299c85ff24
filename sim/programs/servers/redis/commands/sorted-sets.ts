import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, growing, ofConnection, Options, readKeys, readTimeout } from '../command.ts';
import type { ScoredMember } from '../data/sorted-set.ts';
import { SortedSet } from '../data/sorted-set.ts';
import { errors, RedisError } from '../errors.ts';
import type { Keyspace } from '../keyspace.ts';
import { float, general, integerFrom } from '../numbers.ts';
import { choosePlaces, COUNT_MAX, outOfRange, readCount as readRandomCount } from '../random-choice.ts';
import type { Reply } from '../reply.ts';
import { Double, noList, Scored } from '../reply.ts';
import { scanItems } from '../scan.ts';
import type { By } from '../sorted-ranges.ts';
import { placesByLex, placesByScore, range, readRange, storeRange } from '../sorted-ranges.ts';
import { readCount } from './lists.ts';

const notWithNx = new RedisError('ERR GT, LT, and/or NX options at the same time are not compatible');
const onePair = new RedisError('ERR INCR option supports a single increment-element pair');

export const sortedSets: Commands = {
  zcard: command(2, ({ db }, [, key]) => db.sortedSet(key)?.size ?? 0),
  zscore: command(3, ({ db }, [, key, member]) => scoreOf(db.sortedSet(key), member)),
  zmscore: command(-3, ({ db }, [, key, ...members]) => {
    const set = db.sortedSet(key);
    return members.map((member) => scoreOf(set, member));
  }),
  zrank: command(3, ({ db }, [, key, member]) => db.sortedSet(key)?.rankOf(member) ?? null),
  zrevrank: command(3, ({ db }, [, key, member]) => {
    const set = db.sortedSet(key);
    const rank = set?.rankOf(member);
    return rank === undefined ? null : set!.size - 1 - rank;
  }),
  zcount: command(4, ({ db }, [, key, min, max]) => count(placesByScore(min, max)(db.sortedSet(key)))),
  zlexcount: command(4, ({ db }, [, key, min, max]) => count(placesByLex(min, max)(db.sortedSet(key)))),
  zrange: command(-4, ({ db }, words) => range(db, words, {})),
  zrevrange: command(-4, ({ db }, words) => range(db, words, { by: 'rank', reverse: true })),
  zrangebyscore: command(-4, ({ db }, words) => range(db, words, { by: 'score' })),
  zrevrangebyscore: command(-4, ({ db }, words) => range(db, words, { by: 'score', reverse: true })),
  zrangebylex: command(-4, ({ db }, words) => range(db, words, { by: 'lex' })),
  zrevrangebylex: command(-4, ({ db }, words) => range(db, words, { by: 'lex', reverse: true })),
  zrem: command(-3, ({ db }, [, key, ...members]) => {
    const set = db.sortedSet(key);
    const removed = members.filter((member) => set?.delete(member) === true).length;
    if (removed > 0) db.changed(key, 'zrem');
    return removed;
  }),
  zremrangebyscore: command(4, (client, words) => removeRange(client, words, 'score')),
  zremrangebyrank: command(4, (client, words) => removeRange(client, words, 'rank')),
  zremrangebylex: command(4, (client, words) => removeRange(client, words, 'lex')),
  zpopmin: command(-2, (client, words) => pop(client, words, 'MIN')),
  zpopmax: command(-2, (client, words) => pop(client, words, 'MAX')),
  bzpopmin: ofConnection(-3, (client, words) => waitForMember(client, words, 'MIN')),
  bzpopmax: ofConnection(-3, (client, words) => waitForMember(client, words, 'MAX')),
  zmpop: command(-4, (client, words) => popOfSeveral(client, words, 1, null)),
  bzmpop: ofConnection(-5, (client, words) => popOfSeveral(client, words, 2, words[1])),
  zrandmember: command(-2, randomMembers),
  zscan: command(-3, ({ db }, words) => {
    const set = db.sortedSet(words[1]);
    return scanItems(set, set?.scores.names, words, (member) => [member, general(set!.scoreOf(member)!)]);
  }),
  zadd: growing(-4, add),
  zincrby: growing(4, ({ db }, [, key, by, member]) => increase(db, key, float(by), member)),
  zrangestore: growing(-5, ({ db }, words) => storeRange(db, words)),
};

const count = ([from, to]: readonly [number, number]): number => Math.max(0, to - from);

function scoreOf(set: SortedSet | undefined, member: string): Reply {
  const score = set?.scoreOf(member);
  return score === undefined ? null : new Double(score);
}

function add({ db }: Client, words: Words): Reply {
  const [, key] = words;
  const given = new Set<string>();
  let at = 2;
  for (; /^(nx|xx|gt|lt|ch|incr)$/i.test(words[at] ?? ''); at += 1) given.add(words[at]!.toUpperCase());
  const pairs = words.slice(at);
  const [nx, xx, gt, lt] = ['NX', 'XX', 'GT', 'LT'].map((name) => given.has(name));
  if (pairs.length === 0 || pairs.length % 2 !== 0) throw errors.syntax;
  if (nx && xx) throw new RedisError('ERR XX and NX options at the same time are not compatible');
  if ((gt && nx) || (lt && nx) || (gt && lt)) throw notWithNx;
  if (given.has('INCR') && pairs.length > 2) throw onePair;
  const scores = pairs.filter((_, i) => i % 2 === 0).map((text) => float(text));
  const known = db.sortedSet(key);
  if (known === undefined && xx) return given.has('INCR') ? null : 0;
  const set = known ?? new SortedSet();
  let [added, changed, result]: [number, number, Reply] = [0, 0, null];
  for (const [i, score] of scores.entries()) {
    const member = pairs[2 * i + 1]!;
    const old = set.scoreOf(member);
    if (old === undefined ? xx : nx) continue;
    const next = given.has('INCR') ? (old ?? 0) + score : score;
    if (Number.isNaN(next)) throw errors.notANumber;
    if (old !== undefined && ((gt && next <= old) || (lt && next >= old))) continue;
    result = new Double(next);
    if (old === undefined) added += 1;
    else if (old !== next) changed += 1;
    set.set(member, next);
  }
  if (added + changed > 0) {
    db.orNew(key, known, () => set);
    db.changed(key, given.has('INCR') ? 'zincr' : 'zadd');
  }
  return given.has('INCR') ? result : given.has('CH') ? added + changed : added;
}

function increase(db: Keyspace, key: string, by: number, member: string): Reply {
  const known = db.sortedSet(key);
  const score = (known?.scoreOf(member) ?? 0) + by;
  if (Number.isNaN(score)) throw errors.notANumber;
  db.orNew(key, known, () => new SortedSet()).set(member, score);
  db.changed(key, 'zincr');
  return new Double(score);
}

function removeRange({ db }: Client, [name, key, first, second]: Words, by: By): Reply {
  const places = readRange(by, first, second);
  const set = db.sortedSet(key);
  const removed = set?.cut(...places(set)).length ?? 0;
  if (removed > 0) db.changed(key, name.toLowerCase());
  return removed;
}

type Side = 'MIN' | 'MAX';

function take({ db, server }: Client, key: string, side: Side, most: number): readonly ScoredMember[] {
  const set = db.sortedSet(key)!;
  const members =
    side === 'MIN'
      ? set.cut(0, Math.min(most, set.size))
      : [...set.cut(Math.max(0, set.size - most), set.size)].reverse();
  if (members.length > 0) {
    db.changed(key, side === 'MIN' ? 'zpopmin' : 'zpopmax');
    server.record(['ZREM', key, ...members.map(([member]) => member)]);
  }
  return members;
}

function pop(client: Client, words: Words, side: Side): Reply {
  if (words.length > 3) throw errors.syntax;
  const most = words.length === 2 ? null : integerFrom(0, words[2], errors.notPositive);
  if (client.db.sortedSet(words[1]) === undefined) return [];
  const members = take(client, words[1], side, most ?? 1);
  return most === null
    ? members.flatMap(([member, score]): Reply[] => [member, new Double(score)])
    : new Scored(members);
}

function waitForMember(client: Client, words: Words, side: Side): Reply | undefined {
  return client.waitFor({
    keys: words.slice(1, -1),
    timeoutMs: readTimeout(words.at(-1)!),
    otherwise: noList,
    attempt: (key) => {
      if (client.db.sortedSet(key) === undefined) return undefined;
      const [[member, score]] = take(client, key, side, 1) as [ScoredMember];
      return [key, member, new Double(score)];
    },
  });
}

/** ZMPOP, and with a timeout BZMPOP. @param at the position of the number of keys */
function popOfSeveral(client: Client, words: Words, at: number, timeout: string | null): Reply | undefined {
  const timeoutMs = timeout === null ? null : readTimeout(timeout);
  const { keys, options } = readKeys(words, at);
  const side = options.name();
  if (side !== 'MIN' && side !== 'MAX') throw errors.syntax;
  const most = readCount(options);
  const attempt = (key: string): Reply | undefined => {
    if (client.db.sortedSet(key) === undefined) return undefined;
    return [key, take(client, key, side, most).map(([member, score]) => [member, new Double(score)])];
  };
  return client.waitFor({ keys, timeoutMs, otherwise: noList, attempt });
}

function randomMembers({ db, server }: Client, words: Words): Reply {
  const options = new Options(words, 2);
  const count = options.left === 0 ? null : readRandomCount(options);
  const withScores = options.left > 0;
  if (withScores && (options.name() !== 'WITHSCORES' || options.left > 0)) throw errors.syntax;
  if (withScores && Math.abs(count!) > COUNT_MAX) throw outOfRange;
  const set = db.sortedSet(words[1]);
  if (set === undefined) return count === null ? null : [];
  if (count === null) return set.order.at(server.below(set.size))![0];
  const chosen = choosePlaces(set.size, count, server.below).map((place) => set.order.at(place)!);
  return withScores ? new Scored(chosen) : chosen.map(([member]) => member);
}
