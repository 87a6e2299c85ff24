/**
 * Finds the counters that a program keeps in place of a sequence: a key for `INCR`, or a document with the
 * next invoice number. As with a sequence, neither a gap nor the order of its numbers counts.
 */
import { isRecord } from '../../../core/text/plain-data.ts';
import { common } from './areas.ts';
import { newValuesOf, textsIn, type Field, type Item } from './items.ts';
import { isTime } from './tokens.ts';

export interface Counter {
  readonly identity: string;
  readonly from: number;
  readonly to: number;
}

/** The most numbers that two requests take from one counter. */
const STEP_MAX = 4;

export function identityOf({ area, name, key }: Item): string {
  return JSON.stringify([area, name, key]);
}

/** The items in which nothing but one number has risen a little. A new one may say what it counts. */
export function risingIn(items: readonly Item[]): readonly Counter[] {
  return items.flatMap((item) => {
    const isKey = ({ after }: Field): boolean =>
      item.action === 'added' && textsIn(item.key).includes(String(after));
    const isLabel = ({ after }: Field): boolean => item.action === 'added' && !(Number(after) > 0);
    const [field, ...more] = item.fields.filter(
      (own) => !isTime(String(own.after)) && !isKey(own) && !isLabel(own),
    );
    if (field === undefined || more.length > 0) return [];
    const from = Number(field.before ?? 0);
    const to = Number(field.after ?? NaN);
    return Number.isInteger(to) && to > from && to - from <= STEP_MAX
      ? [{ identity: identityOf(item), from, to }]
      : [];
  });
}

export function numbersOf({ from, to }: Pick<Counter, 'from' | 'to'>): readonly number[] {
  return Array.from({ length: to - from }, (_, i) => from + 1 + i);
}

/**
 * Whether other items have got its numbers: as new keys, or all in one field that was empty.
 * @param requests their texts and values. Each of those may explain a number in one field
 */
export function numbersItems(counter: Counter, items: readonly Item[], requests: readonly string[]): boolean {
  const numbers = numbersOf(counter);
  const numberIn = (text: string): number => Number(/(?<![a-z\d.])\d+$/i.exec(text)?.[0]);
  const others = items.filter((item) => identityOf(item) !== counter.identity);
  const keys = others.flatMap(({ kind, name, key, action, fields }) => [
    ...(action === 'added' && kind === 'key' ? [name] : []),
    ...(action === 'added' && (!isRecord(key) || Object.keys(key).length === 1) ? textsIn(key) : []),
    ...(kind === 'key' ? fields.flatMap(({ path, before }) => (before === undefined ? path : [])) : []),
  ]);
  const cells = others.flatMap(({ area, fields }) =>
    fields
      .filter(({ before }) => before == null || Array.isArray(before))
      .flatMap((field) => newValuesOf(field).map((text) => ({ place: `${area} ${field.path}`, text }))),
  );
  const placesOf = (number: number): readonly string[] => {
    const places = cells
      .filter(({ text }) => numberIn(text) === number && !isTime(text))
      .map(({ place }) => place);
    return places.length > requests.filter((value) => value === String(number)).length ? places : [];
  };
  return (
    keys.some((key) => numbers.includes(numberIn(key))) || numbers.map(placesOf).reduce(common).length > 0
  );
}
