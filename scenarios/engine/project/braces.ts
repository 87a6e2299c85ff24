/** Takes the braces of a glob pattern apart, so that a misspelt alternative can be found. */

/**
 * For each alternative in braces, the pattern with that alternative in their place: `{a,b}.js` gives
 * `a.js` and `b.js`. Endings such as `.{mjs,ts}` stay together, because few projects use all of them.
 */
export function narrowedPatterns(pattern: string, from = 0, to = pattern.length): string[] {
  return bracesIn(pattern, from, to).flatMap(({ start, end, alternatives }) => {
    const before = pattern.slice(0, start);
    const after = pattern.slice(end);
    if (alternatives.every((one) => isEnding(before, one, after))) return [];
    return alternatives.flatMap((one) => {
      const narrowed = before + one + after;
      return [narrowed, ...narrowedPatterns(narrowed, start, start + one.length)];
    });
  });
}

function isEnding(before: string, alternative: string, after: string): boolean {
  const ending = (/\.\w*$/.exec(before)?.[0] ?? '') + alternative + after;
  return /^\.\w+$/.test(ending);
}

interface Braces {
  readonly start: number;
  readonly end: number;
  readonly alternatives: readonly string[];
}

/** The outermost braces with a comma, between two positions. */
function bracesIn(pattern: string, from: number, to: number): readonly Braces[] {
  const found: Braces[] = [];
  let depth = 0;
  let marks: number[] = [];
  for (const { 0: sign, index } of pattern.slice(0, to).matchAll(/\\.|[{,}]/g)) {
    if (index < from || sign.length > 1) continue;
    if (sign === '{') depth += 1;
    if (depth === 1) marks.push(index);
    if (sign !== '}' || depth === 0) continue;
    depth -= 1;
    if (depth > 0) continue;
    const ends = marks.slice(1);
    const alternatives = ends.map((end, i) => pattern.slice((marks[i] ?? 0) + 1, end));
    if (alternatives.length > 1) found.push({ start: marks[0] ?? 0, end: index + 1, alternatives });
    marks = [];
  }
  return found;
}
