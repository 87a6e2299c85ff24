/** "Did you mean": the known names that are nearest to a mistyped one. */

/**
 * Letters inserted, left out, replaced, or swapped with their neighbour (restricted Damerau–Levenshtein
 * distance).
 */
export function editDistance(a: string, b: string): number {
  const rows: number[][] = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i += 1) {
    const above = rows[i - 1]!;
    const row = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const replaced = above[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      let best = Math.min(above[j]! + 1, row[j - 1]! + 1, replaced);
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1])
        best = Math.min(best, rows[i - 2]![j - 2]! + 1);
      row.push(best);
    }
    rows.push(row);
  }
  return rows[a.length]![b.length]!;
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
