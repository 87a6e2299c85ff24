/**
 * Removes items while `works` accepts the rest: first all of them, then halves, quarters … down to single
 * ones. With k items that matter out of n, it asks about 2k·log(n/k) times.
 * @param works gets the rest, and the share that was removed from the previous one
 * @param isOver ends the search early
 */
export function fewest<T>(
  items: readonly T[],
  works: (rest: readonly T[], share: number) => boolean,
  isOver: () => boolean = () => false,
): readonly T[] {
  let rest = items;
  for (let size = rest.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < rest.length && !isOver();) {
      const smaller = rest.toSpliced(from, size);
      if (works(smaller, 1 - smaller.length / rest.length)) rest = smaller;
      else from += size;
    }
  }
  return rest;
}
