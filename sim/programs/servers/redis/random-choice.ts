/** Random members of a value, for SPOP, SRANDMEMBER and their like. */
import type { Options } from './command.ts';
import type { Names } from './data/names.ts';
import { RedisError } from './errors.ts';
import { integer } from './numbers.ts';

type Below = (count: number) => number;

/** With values or scores, the answer has twice as many items. */
export const COUNT_MAX = 2 ** 62;
export const outOfRange = new RedisError('ERR value is out of range');

const notBetween = new RedisError(
  'ERR value is out of range, value must between -9223372036854775807 and 9223372036854775807',
);
/** More repeated members would fill the memory. */
const REPEATED_MAX = 2 ** 26;

/** How many members are asked for. Negative: that many, and some may repeat. */
export function readCount(options: Options): number {
  const text = options.text();
  const count = integer(text);
  if (text === String(-(2n ** 63n))) throw notBetween;
  if (count < -REPEATED_MAX) throw outOfRange;
  return count;
}

/** Chooses places in a list of this size. */
export function choosePlaces(size: number, count: number, below: Below): readonly number[] {
  if (count < 0) return Array.from({ length: -count }, () => below(size));
  if (count >= size) return Array.from({ length: size }, (_, i) => i);
  if (3 * count <= size) return distinct(count, () => below(size));
  // Few others are left out: draw them like cards.
  const places = Array.from({ length: size }, (_, i) => i);
  for (let i = 0; i < count; i += 1) {
    const other = i + below(size - i);
    [places[i], places[other]] = [places[other]!, places[i]!];
  }
  return places.slice(0, count);
}

export function chooseNames(
  value: { readonly size: number; readonly names: Names },
  count: number,
  below: Below,
): readonly string[] {
  const { size, names } = value;
  if (count < 0) return Array.from({ length: -count }, () => names.any(below)!);
  if (count < size && 3 * count <= size) return distinct(count, () => names.any(below)!);
  const { all } = names;
  return choosePlaces(size, count, below).map((place) => all[place]!);
}

function distinct<T>(count: number, draw: () => T): readonly T[] {
  const chosen = new Set<T>();
  while (chosen.size < count) chosen.add(draw());
  return [...chosen];
}
