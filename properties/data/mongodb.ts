/** Reads the text of a MongoDB command, which is written as in its shell: `jobs.updateOne({"n":1}, {…})`. */

export interface MongoCall {
  readonly collection: string;
  /** `updateOne` */
  readonly method: string;
  /** The plain values that its filter asks for, or that its only new document has. */
  readonly where: Readonly<Record<string, string>>;
  readonly isUpsert: boolean;
}

/** Null: it is about no collection. */
export function mongoCallIn(text: string): MongoCall | null {
  const [, collection, method, inside] = /^([^(]+)\.(\w+)\((.*)$/s.exec(text) ?? [];
  if (collection === undefined) return null;
  const plain = Object.entries(firstArgument(inside!)).filter(([, value]) => typeof value !== 'object');
  const where = Object.fromEntries(plain.map(([name, value]) => [name, String(value)]));
  return { collection, method: method!, where, isUpsert: text.endsWith('"upsert":true})') };
}

function firstArgument(inside: string): object {
  try {
    const [first] = JSON.parse(`[${inside.slice(0, -1)}]`) as unknown[];
    return typeof first === 'object' && first !== null && !Array.isArray(first) ? first : {};
  } catch {
    // A long text is cut.
    return {};
  }
}

/** With `?` for each value, and without the fields of new documents, which vary. */
export function shapeOfMongoCall(text: string): string {
  return text
    .replace(/^([^(]+\.insert\w+)\(.*$/s, '$1(?)')
    .replace(
      /("(?:[^"\\]|\\.)*")(:)?|-?\b\d[\d.e+-]*|\b(?:true|false|null)\b/g,
      (_, name: string, colon?: string) => (colon === undefined ? '?' : `${name.slice(1, -1)}: `),
    )
    .replace(/\?(?:,\?)+/g, '?');
}
