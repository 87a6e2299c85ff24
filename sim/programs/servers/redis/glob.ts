/**
 * Redis' patterns: `*`, `?`, `[a-z]`, `[^a]`, `\`. The time grows with the length of the text, however many
 * stars there are.
 */

type Range = readonly [low: number, high: number];
/** A condition for one character: a code, or a set. */
type One = number | { readonly not: boolean; readonly ranges: readonly Range[] };
const any: One = { not: true, ranges: [] };
const STAR = -1;

const known = new Map<string, readonly One[]>();
const KNOWN_MAX = 1000;

export function matcher(pattern: string): (text: string) => boolean {
  if (pattern === '*') return () => true;
  let parts = known.get(pattern);
  if (parts === undefined) {
    parts = partsOf(pattern);
    if (known.size >= KNOWN_MAX) known.clear();
    known.set(pattern, parts);
  }
  const all = parts;
  return (text) => matches(all, text);
}

function matches(parts: readonly One[], text: string): boolean {
  let [part, at] = [0, 0];
  // After the latest star, and where the text goes on behind it. A longer match for an earlier star would not
  // help.
  let [retry, from] = [-1, 0];
  while (at < text.length) {
    const one = parts[part];
    if (one === STAR) {
      part += 1;
      [retry, from] = [part, at];
    } else if (one !== undefined && fits(one, text.charCodeAt(at))) {
      part += 1;
      at += 1;
    } else {
      if (retry < 0) return false;
      from += 1;
      [part, at] = [retry, from];
    }
  }
  while (parts[part] === STAR) part += 1;
  return part === parts.length;
}

function fits(one: One, code: number): boolean {
  if (typeof one === 'number') return one === code;
  return one.ranges.some(([low, high]) => code >= low && code <= high) !== one.not;
}

function partsOf(pattern: string): readonly One[] {
  const parts: One[] = [];
  for (let i = 0; i < pattern.length; i += 1) {
    const character = pattern[i];
    if (character === '*') {
      if (parts.at(-1) !== STAR) parts.push(STAR);
    } else if (character === '?') parts.push(any);
    else if (character === '[') {
      const [set, end] = setAt(pattern, i + 1);
      parts.push(set);
      i = end;
    } else {
      if (character === '\\' && i + 1 < pattern.length) i += 1;
      parts.push(pattern.charCodeAt(i));
    }
  }
  return parts;
}

/** @param from behind the bracket @returns where the set ends */
function setAt(pattern: string, from: number): [set: One, end: number] {
  const not = pattern[from] === '^';
  const ranges: Range[] = [];
  let at = not ? from + 1 : from;
  for (; at < pattern.length && pattern[at] !== ']'; at += 1) {
    if (pattern[at] === '\\' && at + 1 < pattern.length) at += 1;
    else if (pattern[at + 1] === '-' && at + 2 < pattern.length) {
      const [low, high] = [pattern.charCodeAt(at), pattern.charCodeAt(at + 2)];
      ranges.push(low <= high ? [low, high] : [high, low]);
      at += 2;
      continue;
    }
    ranges.push([pattern.charCodeAt(at), pattern.charCodeAt(at)]);
  }
  return [{ not, ranges }, at];
}
