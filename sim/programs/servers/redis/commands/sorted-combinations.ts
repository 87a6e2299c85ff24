/** Unions, intersections and differences of sorted sets. The members of a plain set have the score 1. */
import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, growing, readKeys } from '../command.ts';
import { SortedSet } from '../data/sorted-set.ts';
import { errors, RedisError } from '../errors.ts';
import type { Keyspace } from '../keyspace.ts';
import { float, integer } from '../numbers.ts';
import type { Reply } from '../reply.ts';
import { Scored } from '../reply.ts';
import { readLimit } from './sets.ts';

type Kind = 'union' | 'inter' | 'diff';

const noWeight = new RedisError('ERR weight value is not a float');
const aggregates: { readonly [name: string]: (a: number, b: number) => number } = {
  // Infinities of opposite sign add up to 0.
  SUM: (a, b) => (Number.isNaN(a + b) ? 0 : a + b),
  MIN: Math.min,
  MAX: Math.max,
};

export const sortedCombinations: Commands = {
  zunion: command(-3, (client, words) => notify(client, words, 'union')),
  zinter: command(-3, (client, words) => notify(client, words, 'inter')),
  zdiff: command(-3, (client, words) => notify(client, words, 'diff')),
  zintercard: command(-3, countIntersection),
  zunionstore: growing(-4, (client, words) => store(client, words, 'union')),
  zinterstore: growing(-4, (client, words) => store(client, words, 'inter')),
  zdiffstore: growing(-4, (client, words) => store(client, words, 'diff')),
};

interface Combination {
  readonly set: SortedSet;
  readonly withScores: boolean;
}

function notify({ db }: Client, words: Words, kind: Kind): Reply {
  const { set, withScores } = combine(db, words, 1, kind);
  const members = set.order.slice();
  return withScores ? new Scored(members) : members.map(([member]) => member);
}

function store({ db }: Client, words: Words, kind: Kind): Reply {
  const [name, target] = words;
  return db.store(target, combine(db, words, 2, kind).set, name.toLowerCase());
}

function scoresIn(db: Keyspace, key: string): ReadonlyMap<string, number> {
  const value = db.get(key);
  if (value === undefined) return new Map();
  if (value instanceof Set) return new Map([...value].map((member) => [member, 1]));
  if (value instanceof SortedSet) return value.scores;
  throw errors.wrongType;
}

/** @param at the position of the number of keys */
function combine(db: Keyspace, words: Words, at: number, kind: Kind): Combination {
  const { keys, options } = readSources(words, at);
  const sources = keys.map((key) => scoresIn(db, key));
  let weights = sources.map(() => 1);
  let aggregate = aggregates['SUM']!;
  let withScores = false;
  while (options.left > 0) {
    const option = options.name();
    if (option === 'WITHSCORES' && at === 1) withScores = true;
    else if (option === 'WEIGHTS' && kind !== 'diff' && options.left >= keys.length)
      weights = weights.map(() => float(options.text(), noWeight));
    else if (option === 'AGGREGATE' && kind !== 'diff') {
      const chosen = options.name();
      if (!Object.hasOwn(aggregates, chosen)) throw errors.syntax;
      aggregate = aggregates[chosen]!;
    } else throw errors.syntax;
  }
  const weighted = sources.map((scores, i) => ({ scores, weight: weights[i]! }));
  // As in Redis, the smallest come first. Then a combination with a small set is fast.
  if (kind !== 'diff') weighted.sort((a, b) => a.scores.size - b.scores.size);
  const [first, ...others] = weighted as [Weighted, ...Weighted[]];
  const set = new SortedSet();
  for (const source of kind === 'union' ? weighted : [first]) {
    for (const [member, score] of source.scores) {
      if (kind === 'diff' && others.some(({ scores }) => scores.has(member))) continue;
      if (kind === 'inter' && !others.every(({ scores }) => scores.has(member))) continue;
      let total = times(score, source.weight);
      const known = set.scoreOf(member);
      if (kind === 'union' && known !== undefined) total = aggregate(known, total);
      if (kind === 'inter')
        for (const { scores, weight } of others) total = aggregate(total, times(scores.get(member)!, weight));
      set.set(member, total);
    }
  }
  return { set, withScores };
}

interface Weighted {
  readonly scores: ReadonlyMap<string, number>;
  readonly weight: number;
}

function times(score: number, weight: number): number {
  const value = score * weight;
  return Number.isNaN(value) ? 0 : value;
}

function countIntersection({ db }: Client, words: Words): Reply {
  const { keys, options } = readSources(words, 1);
  const limit = readLimit(options);
  const [least, ...others] = keys.map((key) => scoresIn(db, key)).sort((a, b) => a.size - b.size);
  let count = 0;
  for (const member of least!.keys()) {
    if (count >= limit) break;
    if (others.every((other) => other.has(member))) count += 1;
  }
  return count;
}

/** @param at the position of the number of keys */
function readSources(words: Words, at: number): ReturnType<typeof readKeys> {
  // For text that is no number, the error is another one.
  integer(words[at]!);
  const name = words[0].toLowerCase();
  const tooFew = new RedisError(`ERR at least 1 input key is needed for '${name}' command`);
  return readKeys(words, at, { tooFew });
}
