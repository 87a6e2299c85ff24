/**
 * Keeps different values of EDN apart that would become the same plain data, such as the keyword `:a` and the
 * string `":a"`. Models expect the plain forms, so the kind that a history shows first keeps its form. Only
 * a look-alike of another kind gets a mark, as in `:a (string)`.
 */

/** Texts of which a long history may have millions. All of one pattern count as look-alikes. */
const numerous = [
  /^-?\d[\d.e-]*[NM]$/,
  /^\d{4}-\d\d-\d\dT[\d:.]+Z$/,
  /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/,
];

export class LookAlikes {
  /** The kind that came first, by what its look-alikes have in common. */
  readonly #firstKinds = new Map<string | RegExp, string>();
  /** What each keyword becomes. A history has few, and very often. */
  readonly #keywords = new Map<string, string>();

  /** A string of EDN. Only the few that look like another kind are remembered. */
  string(text: string): string {
    const mayLookAlike =
      text.length === 1 || text[0] === ':' || text[0] === "'" || patternOf(text) !== undefined;
    return mayLookAlike ? this.text(text, 'string') : text;
  }

  keyword(text: string): string {
    const known = this.#keywords.get(text);
    return known ?? this.#keywords.getOrInsert(text, this.text(text, 'keyword'));
  }

  /** A value that becomes a text, such as a symbol or an instant. */
  text(text: string, kind: string): string {
    return this.#isFirst(patternOf(text) ?? `text ${text}`, kind) ? text : `${text} (${kind})`;
  }

  /** @param kind the tag of the map, and the kinds of its keys */
  map(fields: { readonly [name: string]: unknown }, kind: string): unknown {
    const isFirst = this.#isFirst(`map ${JSON.stringify(Object.keys(fields))}`, kind);
    return isFirst ? fields : { ...fields, '(kind)': kind };
  }

  /** The content of a tagged value that is no map. */
  tagged(content: unknown, tag: string): unknown {
    return this.#isFirst(`tagged ${JSON.stringify(content)}`, tag) ? content : { [tag]: content };
  }

  #isFirst(look: string | RegExp, kind: string): boolean {
    const first = this.#firstKinds.get(look);
    if (first === undefined) this.#firstKinds.set(look, kind);
    return first === undefined || first === kind;
  }
}

function patternOf(text: string): RegExp | undefined {
  // This runs for each string, and most end otherwise.
  const last = text[text.length - 1];
  if (text.length !== 36 && last !== 'N' && last !== 'M' && last !== 'Z') return undefined;
  return numerous.find((pattern) => pattern.test(text));
}
