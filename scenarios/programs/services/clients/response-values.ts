/**
 * Links ids: lists the values of a response with their places and the things that they belong to, and puts
 * them into later requests. Calls of routes, the walk of `atomicCalls()` and recorded journeys all use it.
 */

/** The names of fields and the positions in lists that lead to a value: `['items', 0, 'id']`. */
export type Place = readonly (string | number)[];

/** A text or a number in a field of an object. */
export interface FieldValue {
  /** The place of the object. */
  readonly holder: Place;
  readonly name: string;
  readonly value: string | number;
}

export interface Limits {
  /** Objects and lists with a longer place are left alone. */
  readonly depth: number;
  /** So are the later items of a list. */
  readonly items: number;
}

/** Only keeps the stack from overflowing. */
const WIDE: Limits = { depth: 100, items: Infinity };
const WRAPPER = /^(data|items?|results?|rows|records|docs|list|content|payload|body|edges|nodes?)$/i;

/** Copies data, with what `replace` returns for each text and number. */
export function mapValues(
  data: unknown,
  replace: (value: string | number, at: Place) => unknown,
  limits: Limits = WIDE,
): unknown {
  const visit = (value: unknown, at: Place): unknown => {
    if (typeof value === 'string' || typeof value === 'number') return replace(value, at);
    if (typeof value !== 'object' || value === null || at.length > limits.depth) return value;
    if (Array.isArray(value)) return value.map((one, i) => (i < limits.items ? visit(one, [...at, i]) : one));
    return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, visit(one, [...at, name])]));
  };
  return visit(data, []);
}

/** In the order of the text. An empty text names nothing, and is left out. */
export function fieldValuesIn(data: unknown, limits?: Limits): readonly FieldValue[] {
  const found: FieldValue[] = [];
  const collect = (value: string | number, at: Place): void => {
    const name = at.at(-1);
    if (typeof name === 'string' && value !== '') found.push({ holder: at.slice(0, -1), name, value });
  };
  mapValues(data, collect, limits);
  return found;
}

/** Undefined: the data has no such place. */
export function valueAt(data: unknown, at: Place): unknown {
  return at.reduce((value, name) => (value as Record<string, unknown> | null)?.[name], data);
}

/** Copies a planned request, with a value in place of each object that has the field `marker`. */
export function fillIn<Blank extends object>(
  planned: unknown,
  marker: keyof Blank,
  valueFor: (blank: Blank) => unknown,
): unknown {
  if (typeof planned !== 'object' || planned === null) return planned;
  const fill = (one: unknown): unknown => fillIn(one, marker, valueFor);
  if (Array.isArray(planned)) return planned.map(fill);
  if (marker in planned) return valueFor(planned as Blank);
  return Object.fromEntries(Object.entries(planned).map(([name, one]) => [name, fill(one)]));
}

/** The steps of a place that say what a thing is. Positions do not, and neither do fields such as `data`. */
export function thingNamesIn(at: Place): readonly string[] {
  return at.filter((name): name is string => typeof name === 'string' && !WRAPPER.test(name));
}

export function singular(name: string): string {
  const word = name.toLowerCase().replace(/[^a-z0-9]/g, '');
  return word.replace(/ies$/, 'y').replace(/(?<=ss|[^ao]us|x|ch|sh)es$|(?<![su])s$/, '');
}
