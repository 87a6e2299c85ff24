/** The values with which the registers of transactions begin. */
import { isObject } from '../../../../core/text/plain-data.ts';
import type { FirstValue } from '../../../../properties/history/formats/history-event.ts';
import { NONE, type TransactionTable } from '../../../../properties/history/isolation/transaction-table.ts';
import { forPeople } from '../../../../properties/history/linearizability/explain/for-people.ts';

/** `--initial` is an object with the value of each key, or one value for all. */
export function firstValuesOf(initial: FirstValue | null): (key: unknown) => unknown {
  const value = initial?.value ?? null;
  return (key) => (isObject(value) ? (value[String(key)] ?? value[String(key).replace(/^:/, '')]) : value);
}

/** If no register was ever found empty, the values that nobody has written may be its initial ones. */
export function initialAdvice({
  kind,
  keys,
  writers,
  values,
  stepValues,
}: TransactionTable): readonly string[] {
  const seen = new Set(stepValues);
  if (kind !== 'rw-register' || keys.some(({ first }) => seen.has(first))) return [];
  const unwritten = keys.flatMap(({ name, first, versions }) =>
    [...versions.values()]
      .filter((one) => one !== first && writers[one] === NONE)
      .map((one) => [String(name), values[one]] as const),
  );
  const byKey = new Map(unwritten);
  if (byKey.size < unwritten.length) return [];
  const [one, ...others] = new Set(byKey.values());
  const json = JSON.stringify(Object.fromEntries(byKey));
  const object = /^[^']{1,60}$/.test(json) ? `'${forPeople(json)}'` : 'with an object of them';
  const value = typeof one === 'number' && others.length === 0 ? one : object;
  return [`If the registers began with the values that nobody has written, add --initial ${value}.`];
}
