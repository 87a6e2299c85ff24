/** What tells one mistake in a program from others. */

export interface Mistake {
  /** The deciding lines: `src/shop.ts:14`. A statement or a route stands in where no line is its own. */
  readonly lines: readonly string[];
  /** The tables that differ, each with a column if values differ: `orders total`. Empty: it harms no data. */
  readonly data: readonly string[];
  /** From the handler of the route to the deciding line. */
  readonly way: readonly string[];
  /** The route or the function that has reached it. */
  readonly caller?: string | undefined;
}

/** The subject and the place that release 0.5.0 gave a finding. An empty place named none. */
export interface Former {
  readonly subject: string;
  readonly place: string;
}

/** The same text for the findings of one mistake, within one version of the code. */
export function keyOfMistake({ lines, data }: Mistake): string {
  return [...lines, ...data].join(' ');
}

const ID_LENGTH_LEAST = 16;

/** Statements name a table with or without its schema, so only the last part counts. */
export function nameOfTable(name: string): string {
  return name
    .slice(name.lastIndexOf('.') + 1)
    .replaceAll('"', '')
    .toLowerCase();
}

/** `cart:*`. A key without a visible id is taken to end with one, as `cart:alice` does. */
export function nameOfKey(key: string): string {
  const parts = key.split(':');
  if (parts.length === 1) return isId(key) ? `${/^[a-z]+[-_./]/.exec(key)?.[0] ?? ''}*` : key;
  const shape = parts.map((part, i) => (i > 0 && isId(part) ? '*' : part));
  return (shape.includes('*') ? shape : shape.with(-1, '*')).join(':');
}

/** As `nameOfKey`, for a fingerprint. Without a visible id, any part but the first may be one. */
export function dataOfKey(key: string): string {
  const [first, ...others] = key.split(':');
  return others.length === 0 || others.some(isId) ? nameOfKey(key) : `${first}:*`;
}

function isId(part: string): boolean {
  return /[\d@]/.test(part) || part.length >= ID_LENGTH_LEAST;
}
