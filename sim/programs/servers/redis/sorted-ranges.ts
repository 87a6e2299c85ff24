/** Ranges of a sorted set: by rank, by score, or by the bytes of members. */
import { Options, readSpan } from './command.ts';
import type { ScoredMember } from './data/sorted-set.ts';
import { SortedSet } from './data/sorted-set.ts';
import { errors, RedisError } from './errors.ts';
import type { Keyspace } from './keyspace.ts';
import { float } from './numbers.ts';
import type { Reply } from './reply.ts';
import { Scored } from './reply.ts';

export type By = 'rank' | 'score' | 'lex';
/** Start (included) and end (excluded). */
type Places = (set: SortedSet | undefined) => [from: number, to: number];

const notAScore = new RedisError('ERR min or max is not a float');
const notAString = new RedisError('ERR min or max not valid string range item');

export function readRange(by: By, min: string, max: string): Places {
  if (by === 'score') return placesByScore(min, max);
  return by === 'lex' ? placesByLex(min, max) : placesByRank(min, max);
}

function placesByRank(start: string, stop: string): Places {
  const span = readSpan(start, stop);
  return (set) => span(set?.size ?? 0);
}

export function placesByScore(min: string, max: string): Places {
  const [low, high] = [limitOf(min), limitOf(max)];
  return between(
    ([, score]) => score > low.score || (score === low.score && !low.open),
    ([, score]) => score > high.score || (score === high.score && high.open),
  );
}

function limitOf(text: string): { score: number; open: boolean } {
  const open = text.startsWith('(');
  return { score: float(open ? text.slice(1) : text, notAScore), open };
}

export function placesByLex(min: string, max: string): Places {
  const [low, high] = [min, max].map((text) => {
    if (text !== '-' && text !== '+' && !/^[[(]/.test(text)) throw notAString;
    return { text: text.slice(1), sign: text[0] };
  }) as [{ text: string; sign: string }, { text: string; sign: string }];
  const isPast =
    (limit: { text: string; sign: string }, openSign: string) =>
    ([member]: ScoredMember) => {
      if (limit.sign === '-') return true;
      if (limit.sign === '+') return false;
      return member > limit.text || (member === limit.text && limit.sign === openSign);
    };
  return between(isPast(low, '['), isPast(high, '('));
}

function between(isIn: (entry: ScoredMember) => boolean, isPast: (entry: ScoredMember) => boolean): Places {
  return (set) => {
    if (set === undefined) return [0, 0];
    const from = set.order.firstPast(isIn);
    return [from, Math.max(from, set.order.firstPast(isPast))];
  };
}

interface RangeOptions {
  readonly by?: By;
  readonly reverse?: boolean;
}

/**
 * All commands that return the members of a range.
 * @param asked the options that the command's name implies
 */
export function range(db: Keyspace, words: readonly string[], asked: RangeOptions): Reply {
  const { members, withScores } = find(db, words, 1, asked);
  return withScores ? new Scored(members) : members.map(([member]) => member);
}

export function storeRange(db: Keyspace, words: readonly string[]): Reply {
  const { members, withScores } = find(db, words, 2, {});
  if (withScores) throw errors.syntax;
  return db.store(words[1]!, SortedSet.of(members), 'zrangestore');
}

/** @param at the position of the key */
function find(
  db: Keyspace,
  words: readonly string[],
  at: number,
  asked: RangeOptions,
): { members: readonly ScoredMember[]; withScores: boolean } {
  const [key, first, second] = words.slice(at) as [string, string, string];
  const options = new Options(words, at + 3);
  let { by, reverse } = asked;
  let withScores = false;
  let limit: readonly [from: number, count: number] | null = null;
  while (options.left > 0) {
    const name = options.name();
    if (name === 'WITHSCORES') withScores = true;
    else if (name === 'LIMIT') limit = [options.integer(), options.integer()];
    else if (name === 'REV' && asked.by === undefined) reverse = true;
    else if (name === 'BYSCORE' && asked.by === undefined) by = 'score';
    else if (name === 'BYLEX' && asked.by === undefined) by = 'lex';
    else throw errors.syntax;
  }
  if (limit !== null && (by ?? 'rank') === 'rank')
    throw new RedisError(
      'ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX',
    );
  if (withScores && by === 'lex')
    throw new RedisError('ERR syntax error, WITHSCORES not supported in combination with BYLEX');
  const turned = reverse === true && (by === 'score' || by === 'lex');
  const places = readRange(by ?? 'rank', turned ? second : first, turned ? first : second);
  const set = db.sortedSet(key);
  if (set === undefined) return { members: [], withScores };
  let [from, to] = places(set);
  if (reverse === true && (by ?? 'rank') === 'rank')
    // Ranks count from the highest score.
    [from, to] = [set.size - to, set.size - from];
  if (limit !== null) [from, to] = limited(from, to, limit, reverse === true);
  const members = set.order.slice(from, to);
  return { members: reverse === true ? members.reverse() : members, withScores };
}

/** The part of a range that a limit leaves. */
function limited(
  from: number,
  to: number,
  [skipped, count]: readonly [number, number],
  reverse: boolean,
): [from: number, to: number] {
  if (skipped < 0) return [0, 0];
  if (reverse) return [count < 0 ? from : Math.max(from, to - skipped - count), Math.max(from, to - skipped)];
  return [from + skipped, count < 0 ? to : Math.min(to, from + skipped + count)];
}
