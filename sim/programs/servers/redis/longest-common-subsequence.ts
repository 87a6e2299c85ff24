/** LCS: the longest text whose characters stand in both values, in the same order. */
import type { Client } from './client.ts';
import type { Words } from './command.ts';
import { Options } from './command.ts';
import { errors, RedisError } from './errors.ts';
import type { Reply } from './reply.ts';
import { Pairs } from './reply.ts';

/** The limit for the table of lengths, in bytes. */
const MEMORY_MAX = 512 * 1024 * 1024;

/** A part that both values have, from its last character to its first. */
interface Match {
  inFirst: number;
  inSecond: number;
  length: number;
}

export function commonPart({ db }: Client, words: Words): Reply {
  const [one, other] = [db.get(words[1]) ?? '', db.get(words[2]) ?? ''];
  if (typeof one !== 'string' || typeof other !== 'string')
    throw new RedisError('ERR The specified keys must contain string values');
  const options = new Options(words, 3);
  let least = 0;
  const given = new Set<string>();
  while (options.left > 0) {
    const name = options.name();
    if (name === 'MINMATCHLEN') least = Math.max(0, options.integer());
    else if (/^(IDX|LEN|WITHMATCHLEN)$/.test(name)) given.add(name);
    else throw errors.syntax;
  }
  if (given.has('LEN') && given.has('IDX'))
    throw new RedisError('ERR If you want both the length and indexes, please just use IDX.');
  if (4 * (one.length + 1) * (other.length + 1) > MEMORY_MAX)
    throw new RedisError('ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len');
  const { length, matches } = compared(one, other);
  if (given.has('LEN')) return length;
  if (!given.has('IDX'))
    return matches
      .map(({ inFirst, length: size }) => one.slice(inFirst, inFirst + size))
      .reverse()
      .join('');
  const shown = matches
    .filter((match) => match.length >= least)
    .map(({ inFirst, inSecond, length: size }): Reply[] => [
      [inFirst, inFirst + size - 1],
      [inSecond, inSecond + size - 1],
      ...(given.has('WITHMATCHLEN') ? [size] : []),
    ]);
  return new Pairs(['matches', shown, 'len', length]);
}

function compared(one: string, other: string): { length: number; matches: readonly Match[] } {
  const width = other.length + 1;
  // The length for the first i and j characters.
  const lengths = new Uint32Array((one.length + 1) * width);
  for (let i = 1; i <= one.length; i += 1)
    for (let j = 1; j < width; j += 1)
      lengths[i * width + j] =
        one.charCodeAt(i - 1) === other.charCodeAt(j - 1)
          ? lengths[(i - 1) * width + j - 1]! + 1
          : Math.max(lengths[(i - 1) * width + j]!, lengths[i * width + j - 1]!);
  const matches: Match[] = [];
  let [i, j] = [one.length, other.length];
  while (i > 0 && j > 0) {
    if (one.charCodeAt(i - 1) === other.charCodeAt(j - 1)) {
      const last = matches.at(-1);
      if (last?.inFirst === i && last.inSecond === j) {
        last.inFirst -= 1;
        last.inSecond -= 1;
        last.length += 1;
      } else matches.push({ inFirst: i - 1, inSecond: j - 1, length: 1 });
      i -= 1;
      j -= 1;
    } else if (lengths[(i - 1) * width + j]! > lengths[i * width + j - 1]!) i -= 1;
    else j -= 1;
  }
  return { length: lengths.at(-1)!, matches };
}
