/**
 * The SCAN family. What exists from the first call to the last is returned, whatever is added or removed
 * meanwhile. Small values are returned at once.
 */
import { Options } from './command.ts';
import type { Names } from './data/names.ts';
import { errors, RedisError } from './errors.ts';
import { matcher } from './glob.ts';
import type { Reply } from './reply.ts';

const COUNT = 10;

export interface Scan {
  readonly cursor: number;
  readonly pattern: string;
  readonly count: number;
  /** Returns only keys of this type. */
  readonly type: string | null;
}

/** @param at the position of the cursor */
export function readScan(words: readonly string[], at: number): Scan {
  const options = new Options(words, at);
  const cursor = options.text();
  if (!/^[+-]?\d{1,19}$/.test(cursor)) throw new RedisError('ERR invalid cursor');
  let [pattern, count, type]: [string, number, string | null] = ['*', COUNT, null];
  while (options.left > 0) {
    const name = options.name();
    if (name === 'MATCH') pattern = options.text();
    else if (name === 'COUNT') {
      count = options.integer();
      if (count < 1) throw errors.syntax;
    } else if (name === 'TYPE' && at === 1) type = options.text().toLowerCase();
    else throw errors.syntax;
  }
  return { cursor: Number(cursor), pattern, count, type };
}

/**
 * The answer for the items of one value.
 * @param names undefined: there is no such value
 * @param shown what to return for an item
 */
export function scanItems(
  value: { readonly isCompact: boolean } | undefined,
  names: Names | undefined,
  words: readonly string[],
  shown: (name: string) => readonly Reply[],
): Reply {
  const { cursor, count, pattern } = readScan(words, 2);
  if (value === undefined || names === undefined) return ['0', []];
  const { next, names: some } = value.isCompact ? { next: 0, names: names.all } : names.scan(cursor, count);
  return [String(next), some.filter(matcher(pattern)).flatMap(shown)];
}
