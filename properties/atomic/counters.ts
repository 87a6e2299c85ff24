/**
 * Finds the counters that a program keeps in place of a sequence: a key for `INCR`, or a document with the
 * next invoice number. As with a sequence, neither a gap nor the order of its numbers counts.
 */
import { type Field, type Item, isObject, textsIn } from './items.ts';
import { isTime } from './tokens.ts';

export interface Counter {
  readonly identity: string;
  readonly from: number;
  readonly to: number;
}

/** The most numbers that two requests take from one counter. */
const STEP_MAX = 4;
const NUMBER_FIELD = /^_?id$|number|(^|_)(no|nr|num|seq|ref)$|[a-z](No|Nr|Num|Seq|Ref)$|reference/i;

export function identityOf({ area, name, key }: Item): string {
  return JSON.stringify([area, name, key]);
}

/** The items in which nothing but one number has risen a little. */
export function risingIn(items: readonly Item[]): readonly Counter[] {
  return items.flatMap((item) => {
    const isKey = ({ after }: Field): boolean =>
      item.action === 'added' && textsIn(item.key).includes(String(after));
    const [field, ...more] = item.fields.filter((one) => !isTime(String(one.after)) && !isKey(one));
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

/** Whether a new item has one of its numbers as its key, or in a field that is named so. */
export function numbersItems(counter: Counter, items: readonly Item[]): boolean {
  const numbers = numbersOf(counter);
  return items.some((item) => {
    if (item.action !== 'added' || identityOf(item) === counter.identity) return false;
    const isOneKey = !isObject(item.key) || Object.keys(item.key).length === 1;
    const texts = [
      ...(item.kind === 'key' ? [item.name] : []),
      ...(isOneKey ? textsIn(item.key) : []),
      ...item.fields.flatMap(({ path, after }) => (NUMBER_FIELD.test(path) ? [String(after)] : [])),
    ];
    return texts.some((text) => numbers.includes(Number(/(?<![a-z\d])\d+$/i.exec(text)?.[0])));
  });
}
