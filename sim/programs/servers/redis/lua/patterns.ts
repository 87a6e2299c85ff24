/** Lua's patterns: `%a+`, `[^,]*`, `(.-)`, `%b()`. */
import { fail } from './operations.ts';

/** The start and length of a capture; null: it is a position. */
interface Capture {
  readonly start: number;
  length: number | null;
  open: boolean;
}

export interface Match {
  readonly start: number;
  readonly end: number;
  readonly captures: readonly (string | number)[];
}

const classes: { readonly [letter: string]: RegExp } = {
  a: /[A-Za-z]/,
  d: /[0-9]/,
  l: /[a-z]/,
  s: /[\t-\r ]/,
  u: /[A-Z]/,
  w: /[A-Za-z0-9]/,
  x: /[A-Fa-f0-9]/,
  p: /[!-/:-@[-`{-~]/,

  c: /[\x00-\x1f\x7f]/,

  z: /\x00/,
};

/** @param from the start of the search. @returns null if nothing matches */
export function match(text: string, pattern: string, from: number): Match | null {
  const isAnchored = pattern.startsWith('^');
  for (let start = from; start <= text.length; start += 1) {
    const matching = new Matching(text, pattern);
    const end = matching.from(start, isAnchored ? 1 : 0);
    if (end !== null) return { start, end, captures: matching.captured() };
    if (isAnchored) break;
  }
  return null;
}

class Matching {
  readonly #text: string;
  readonly #pattern: string;
  #captures: Capture[] = [];

  constructor(text: string, pattern: string) {
    this.#text = text;
    this.#pattern = pattern;
  }

  captured(): readonly (string | number)[] {
    return this.#captures.map(({ start, length, open }) => {
      if (open) return fail('unfinished capture');
      return length === null ? start + 1 : this.#text.slice(start, start + length);
    });
  }

  /** Matches the pattern from `p` with the text from `s`. @returns the end of the match; null: no match */
  from(s: number, p: number): number | null {
    const pattern = this.#pattern;
    if (p === pattern.length) return s;
    const sign = pattern[p];
    if (sign === '(') {
      const isPosition = pattern[p + 1] === ')';
      this.#captures.push({ start: s, length: null, open: !isPosition });
      return this.#orBack(this.from(s, p + (isPosition ? 2 : 1)), () => void this.#captures.pop());
    }
    if (sign === ')') {
      const capture = this.#captures.findLast(({ open }) => open) ?? fail('invalid pattern capture');
      capture.length = s - capture.start;
      capture.open = false;
      return this.#orBack(this.from(s, p + 1), () => void (capture.open = true));
    }
    if (sign === '$' && p + 1 === pattern.length) return s === this.#text.length ? s : null;
    if (sign === '%' && pattern[p + 1] === 'b') return this.#balanced(s, p);
    if (sign === '%' && /\d/.test(pattern[p + 1] ?? '')) return this.#again(s, p);
    const end = this.#endOfClass(p);
    const how = pattern[end];
    const fits = (at: number): boolean => at < this.#text.length && this.#fits(this.#text[at]!, p, end);
    if (how === '?') return (fits(s) ? this.from(s + 1, end + 1) : null) ?? this.from(s, end + 1);
    if (how === '*' || how === '+') {
      let most = s;
      while (fits(most)) most += 1;
      for (let at = most; at >= (how === '+' ? s + 1 : s); at -= 1) {
        const result = this.from(at, end + 1);
        if (result !== null) return result;
      }
      return null;
    }
    if (how === '-') {
      for (let at = s; ; at += 1) {
        const result = this.from(at, end + 1);
        if (result !== null) return result;
        if (!fits(at)) return null;
      }
    }
    return fits(s) ? this.from(s + 1, end) : null;
  }

  #orBack(result: number | null, back: () => void): number | null {
    if (result === null) back();
    return result;
  }

  #balanced(s: number, p: number): number | null {
    const [opening, closing] = [this.#pattern[p + 2], this.#pattern[p + 3]];
    if (opening === undefined || closing === undefined) return fail('unbalanced pattern');
    if (this.#text[s] !== opening) return null;
    let depth = 1;
    for (let at = s + 1; at < this.#text.length; at += 1) {
      if (this.#text[at] === closing) depth -= 1;
      else if (this.#text[at] === opening) depth += 1;
      if (depth === 0) return this.from(at + 1, p + 4);
    }
    return null;
  }

  /** Matches the text of an earlier capture. */
  #again(s: number, p: number): number | null {
    const capture = this.#captures[Number(this.#pattern[p + 1]) - 1];
    if (capture === undefined || capture.open || capture.length === null)
      return fail('invalid capture index');
    const text = this.#text.slice(capture.start, capture.start + capture.length);
    return this.#text.startsWith(text, s) ? this.from(s + text.length, p + 2) : null;
  }

  #endOfClass(p: number): number {
    const pattern = this.#pattern;
    if (pattern[p] === '%') {
      if (p + 1 >= pattern.length) return fail("malformed pattern (ends with '%')");
      return p + 2;
    }
    if (pattern[p] !== '[') return p + 1;
    let at = p + 1;
    if (pattern[at] === '^') at += 1;
    do {
      if (at >= pattern.length) return fail("malformed pattern (missing ']')");
      at += pattern[at] === '%' ? 2 : 1;
    } while (pattern[at] !== ']');
    return at + 1;
  }

  #fits(character: string, p: number, end: number): boolean {
    const pattern = this.#pattern;
    if (pattern[p] === '.') return true;
    if (pattern[p] === '%') return inClass(character, pattern[p + 1]!);
    if (pattern[p] !== '[') return pattern[p] === character;
    const not = pattern[p + 1] === '^';
    for (let at = p + (not ? 2 : 1); at < end - 1; at += 1) {
      if (pattern[at] === '%') {
        at += 1;
        if (inClass(character, pattern[at]!)) return !not;
      } else if (pattern[at + 1] === '-' && at + 2 < end - 1) {
        if (pattern[at]! <= character && character <= pattern[at + 2]!) return !not;
        at += 2;
      } else if (pattern[at] === character) return !not;
    }
    return not;
  }
}

function inClass(character: string, letter: string): boolean {
  const lower = letter.toLowerCase();
  const known = Object.hasOwn(classes, lower) ? classes[lower] : undefined;
  if (known === undefined) return character === letter;
  return known.test(character) === (letter === lower);
}
