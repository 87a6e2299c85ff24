/** "Did you mean": the known names that are nearest to a mistyped one. */

/**
 * Letters inserted, left out, replaced, or swapped with their neighbour (restricted Damerau–Levenshtein
 * distance).
 */
export function editDistance(a: string, b: string): number {
  const rows: number[][] = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  // The distance between the first i letters of a and the first j of b. No edit leads out of the table.
  const distance = (i: number, j: number): number => rows[i]?.[j] ?? Infinity;
  for (let i = 1; i <= a.length; i += 1) {
    const row = [i];
    rows.push(row);
    for (let j = 1; j <= b.length; j += 1) {
      const replaced = distance(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const swapped = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? distance(i - 2, j - 2) + 1 : Infinity;
      row.push(Math.min(distance(i - 1, j) + 1, distance(i, j - 1) + 1, replaced, swapped));
    }
  }
  return distance(a.length, b.length);
}

/** Longer than any name: the rest of a longer text says nothing. */
const lengthMax = 64;

/** `leader-crash`, `snapshotEvery` → their words, in lower case. */
function wordsOf(name: string): readonly string[] {
  return name.split(/[-_/]|(?=[A-Z])/).map((word) => word.toLowerCase());
}

/**
 * Up to `most` of the names, nearest first. A word in common counts as six letters; names that are too
 * different are left out.
 */
export function nearest(word: string, names: readonly string[], most = 3): string[] {
  const given = word.slice(0, lengthMax);
  const words = new Set(wordsOf(given).filter((part) => part.length > 2));
  const scored = names.map((name) => {
    const shared = wordsOf(name).some((part) => words.has(part));
    return { name, score: editDistance(given.toLowerCase(), name.toLowerCase()) - (shared ? 6 : 0) };
  });
  return scored
    .filter(({ name, score }) => score < given.length && score <= Math.max(2, Math.floor(name.length / 3)))
    .sort((a, b) => a.score - b.score || (a.name < b.name ? -1 : 1))
    .slice(0, most)
    .map(({ name }) => name);
}
