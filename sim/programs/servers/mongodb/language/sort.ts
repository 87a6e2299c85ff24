/** Sorts documents. Those that compare as equal keep their order. */
import { numberOf } from '../values/numbers.ts';
import type { Collator } from '../values/order.ts';
import { compare } from '../values/order.ts';
import { noElements, valuesAt } from '../values/paths.ts';
import { show } from '../values/text.ts';
import type { Doc, Value } from '../values/value.ts';
import { isDoc } from '../values/value.ts';
import type { Maybe } from './fields.ts';
import { fail, fieldAt, partsOf } from './fields.ts';
import { refuseIfReal } from './refused.ts';
import type { Context } from './types.ts';

interface SortField {
  readonly path: string;
  readonly direction: number;
}

function fieldsOf(spec: Doc): SortField[] {
  return [...spec].map(([path, order]) => {
    if (isDoc(order) && order.has('$meta')) refuseIfReal('expression', '$meta');
    const direction =
      numberOf(order) ?? fail(15_974, `Illegal key in $sort specification: ${path}: ${show(order)}`);
    if (Math.abs(direction) !== 1)
      fail(15_975, '$sort key ordering must be 1 (for ascending) or -1 (for descending)');
    partsOf(path);
    return { path, direction };
  });
}

function sorted<T>(
  items: Iterable<T>,
  fields: readonly SortField[],
  keyOf: (item: T, field: SortField) => Maybe,
  collator: Collator | null,
): T[] {
  const rows = Array.from(items, (item) => ({ item, keys: fields.map((field) => keyOf(item, field)) }));
  rows.sort((a, b) => {
    for (let at = 0; at < fields.length; at++) {
      const order = compare(a.keys[at], b.keys[at], collator);
      if (order !== 0) return order * fields[at]!.direction;
    }
    return 0;
  });
  return rows.map(({ item }) => item);
}

export function compileSort(spec: Doc, { collator }: Context): (docs: Iterable<Doc>) => Doc[] {
  const natural = numberOf(spec.get('$natural'));
  if (natural !== undefined) return (docs) => (natural < 0 ? [...docs].reverse() : [...docs]);
  const fields = fieldsOf(spec);

  /** An array counts as its element that comes first. An empty one comes before null. */
  function keyOf(doc: Doc, { path, direction }: SortField): Maybe {
    const { values, isMissing } = valuesAt(doc, path);
    const keys: Maybe[] = values.map((value) => (value === noElements ? undefined : value));
    if (isMissing || keys.length === 0) keys.push(null);
    return keys.reduce((first, key) => (compare(key, first, collator) * direction < 0 ? key : first));
  }

  return (docs) => sorted(docs, fields, keyOf, collator);
}

/** For `$push` and `$sortArray`. */
export function compileArraySort(spec: Value, { collator }: Context): (values: readonly Value[]) => Value[] {
  const orders = isDoc(spec) ? [...spec.values()] : [spec];
  if (orders.length === 0 || orders.some((order) => Math.abs(numberOf(order) ?? 0) !== 1))
    fail(
      'BadValue',
      'The $sort is invalid: use 1/-1 to sort the whole element, or {field:1/-1} to sort embedded fields',
    );
  if (!isDoc(spec))
    return (values) => sorted(values, [{ path: '', direction: numberOf(spec)! }], (value) => value, collator);
  const fields = fieldsOf(spec);
  const keyOf = (value: Value, { path }: SortField): Value =>
    isDoc(value) ? (fieldAt(value, path.split('.')) ?? null) : null;
  return (values) => sorted(values, fields, keyOf, collator);
}
