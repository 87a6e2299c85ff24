/** Finds the call that a text belongs to, by a value of its argument that no other call has: `c1x7`. */

const WORDS_MAX = 6;
const DEPTH_MAX = 3;

export class CallIds<Call> {
  /** The ids, by the words of their value. Null: several calls have that value. */
  readonly #ids = new Map<string, { readonly value: string; readonly call: Call } | null>();
  #wordsMax = 0;

  /** @returns its first id */
  add(call: Call, fields: object): string | null {
    let first: string | null = null;
    for (const value of textsIn(fields, DEPTH_MAX)) {
      const words = wordsOf(value);
      // A number alone is an amount as often as an id.
      if (!/\d/.test(value) || !Number.isNaN(Number(value)) || words.length > WORDS_MAX) continue;
      const key = words.join(' ');
      if (this.#ids.get(key)?.call === call) continue;
      const isNew = !this.#ids.has(key);
      this.#ids.set(key, isNew ? { value, call } : null);
      this.#wordsMax = Math.max(this.#wordsMax, words.length);
      if (isNew) first ??= value;
    }
    return first;
  }

  namedIn(text: string): readonly Call[] {
    const words = wordsOf(text);
    const found = new Set<Call>();
    for (let from = 0; from < words.length; from += 1)
      for (let to = from + 1; to <= Math.min(words.length, from + this.#wordsMax); to += 1) {
        const id = this.#ids.get(words.slice(from, to).join(' '));
        if (id != null && text.includes(id.value)) found.add(id.call);
      }
    return [...found];
  }
}

function wordsOf(text: string): readonly string[] {
  return text.match(/[a-z\d]+/gi) ?? [];
}

function textsIn(fields: object, depth: number): readonly string[] {
  return Object.values(fields).flatMap((value: unknown) => {
    if (typeof value === 'string') return [value];
    return typeof value === 'object' && value !== null && depth > 1 ? textsIn(value, depth - 1) : [];
  });
}
