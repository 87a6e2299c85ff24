/** Which seeds make trials. The number of a seed alone decides, so workers and shards change nothing. */

/** A part of the list, from 0; or an ordinary run, with its number among those, from 1. */
export type Share = { readonly part: number } | { readonly turn: number };

/** Of four seeds, the two in the middle make trials. So each of two shards gets some. */
const ROUND = 4;

/** @param isAlone nothing else needs a run. Seeds beyond the list then have nothing to do */
export function shareOf(seed: number, parts: number, isAlone: boolean): Share {
  if (isAlone) return { part: seed - 1 };
  const [round, place] = [Math.floor((seed - 1) / ROUND), (seed - 1) % ROUND];
  const before = 2 * round + Math.max(0, Math.min(2, place - 1));
  const takesTrials = (place === 1 || place === 2) && before < parts;
  return takesTrials ? { part: before } : { turn: seed - Math.min(before, parts) };
}

/** The seed that tries the last part. */
export function lastSeedOf(parts: number, isAlone: boolean): number {
  return isAlone ? parts : ROUND * Math.floor((parts - 1) / 2) + 2 + ((parts - 1) % 2);
}

/** The seed of an ordinary run. @param turn from 1; 0 gives 0 */
export function seedOfTurn(turn: number, parts: number): number {
  // Two parts stand between the first and the second turn of each round.
  return turn + Math.min(parts, 2 * Math.floor(turn / 2));
}
