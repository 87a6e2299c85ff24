/** Why a text is no JSON, in the words of cjson: which token it expected, and which one it found. */

const signs: { readonly [sign: string]: string } = {
  '{': 'T_OBJ_BEGIN',
  '}': 'T_OBJ_END',
  '[': 'T_ARR_BEGIN',
  ']': 'T_ARR_END',
  ',': 'T_COMMA',
  ':': 'T_COLON',
};
const kinds: readonly (readonly [pattern: RegExp, kind: string])[] = [
  [/"(?:[^"\\\0]|\\(?:["\\/bfnrt]|u[\da-f]{4}))*"/iy, 'T_STRING'],
  [/"(?:[^"\\\0]|\\(?:["\\/bfnrt]|u[\da-f]{4}))*$/iy, 'unexpected end of string'],
  [/"(?:[^"\\\0]|\\(?:["\\/bfnrt]|u[\da-f]{4}))*\\u/iy, 'invalid unicode escape code'],
  [/"/y, 'invalid escape code'],
  [/-?(?:0(?!\d)|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?/iy, 'T_NUMBER'],
  [/-|\d/y, 'invalid number'],
  [/true|false/y, 'T_BOOLEAN'],
  [/null/y, 'T_NULL'],
];

interface Token {
  readonly kind: string;
  readonly at: number;
}

class Problem {
  readonly message: string;
  constructor(expected: string, { kind, at }: Token) {
    this.message = `Expected ${expected} but found ${kind} at character ${at + 1}`;
  }
}

class Reader {
  readonly #source: string;
  #at = 0;
  constructor(source: string) {
    this.#source = source;
  }

  next(): Token {
    while (/[ \t\r\n]/.test(this.#source[this.#at] ?? '')) this.#at += 1;
    const at = this.#at;
    const sign = this.#source[at];
    if (sign === undefined) return { kind: 'T_END', at };
    if (signs[sign] !== undefined) {
      this.#at += 1;
      return { kind: signs[sign], at };
    }
    for (const [pattern, kind] of kinds) {
      pattern.lastIndex = at;
      const found = pattern.exec(this.#source);
      if (found === null) continue;
      this.#at += found[0].length;
      return { kind, at: kind === 'unexpected end of string' ? this.#at : at };
    }
    return { kind: 'invalid token', at };
  }

  /** @throws Problem */
  value(first: Token): void {
    if (first.kind === 'T_OBJ_BEGIN') this.#items('object', (token) => this.#pair(token));
    else if (first.kind === 'T_ARR_BEGIN') this.#items('array', (token) => this.value(token));
    else if (!/^T_(STRING|NUMBER|BOOLEAN|NULL)$/.test(first.kind)) throw new Problem('value', first);
  }

  #pair(key: Token): void {
    if (key.kind !== 'T_STRING') throw new Problem('object key string', key);
    const colon = this.next();
    if (colon.kind !== 'T_COLON') throw new Problem('colon', colon);
    this.value(this.next());
  }

  #items(name: 'object' | 'array', read: (first: Token) => void): void {
    const end = name === 'object' ? 'T_OBJ_END' : 'T_ARR_END';
    let token = this.next();
    if (token.kind === end) return;
    for (;;) {
      read(token);
      token = this.next();
      if (token.kind === end) return;
      if (token.kind !== 'T_COMMA') throw new Problem(`comma or ${name} end`, token);
      token = this.next();
    }
  }
}

/** @param source a text that is no JSON */
export function problemOf(source: string): string {
  const reader = new Reader(source);
  try {
    reader.value(reader.next());
    return new Problem('the end', reader.next()).message;
  } catch (error) {
    if (error instanceof Problem) return error.message;
    throw error;
  }
}
