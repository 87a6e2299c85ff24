/** Learns which columns and keys each field of a request ends up in, so that their names need not match. */
import { escapeRegExp } from '../../../../core/text/plain-text.ts';
import { nameOfTable } from '../../../../core/text/shapes.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { USER, type Fields } from '../requests/fields.ts';
import type { Place } from '../requests/operations.ts';

/** A value may be in a column by chance. So most requests with that field must have it there. */
export function placesOf(
  requests: readonly { fields: Fields; steps: readonly Step[] }[],
): ReadonlyMap<string, readonly Place[]> {
  const names = new Set(requests.flatMap(({ fields }) => [...fields.keys()].filter((name) => name !== USER)));
  const keyOf = (place: Place): string => JSON.stringify(place);
  return new Map(
    [...names].map((name) => {
      const reached = requests.flatMap(({ fields, steps }) => {
        const value = fields.get(name);
        return typeof value === 'boolean' || value === undefined || value === ''
          ? []
          : [steps.flatMap((step) => placesIn(step, String(value)))];
      });
      const isUsual = (place: Place): boolean =>
        2 * reached.filter((places) => places.some((other) => keyOf(other) === keyOf(place))).length >=
        reached.length;
      return [name, firstOfEach(reached.flat(), keyOf).filter(isUsual)];
    }),
  );
}

/** Programs change the case of addresses and codes. */
function placesIn(
  { facts, keys, text, values, isLookup, writes, to }: Step,
  given: string,
): readonly Place[] {
  const value = given.toLowerCase();
  const pattern = new RegExp(`(?<![a-z\\d])${escapeRegExp(value)}(?![a-z\\d])`, 'i');
  const isSent = to === 'database' && [text, ...values].some((sent) => pattern.test(sent));
  if (!isSent) return [];
  if (keys.length > 0)
    return keys.map(({ key, area }) =>
      pattern.test(key)
        ? { area, column: 'key', selects: true }
        : { area, column: 'value', selects: isLookup },
    );
  const { rows, touches = [] } = facts;
  const within = (
    table: string,
    cells: { readonly [column: string]: string | null },
    selects: boolean,
  ): Place[] =>
    Object.keys(cells)
      .filter((column) => cells[column]?.toLowerCase().replace(/^"(.*)"$/s, '$1') === value)
      .map((column) => ({ area: nameOfTable(table), column, selects }));
  const adds = (table: string): boolean => rows?.kind === 'insert' && rows.table === table;
  const known = [
    ...touches.flatMap(({ name, where }) => within(name, where, !adds(name))),
    ...(rows === undefined
      ? []
      : [...within(rows.table, rows.where, !adds(rows.table)), ...within(rows.table, rows.set, false)]),
  ];
  const unknown = touches
    .slice(0, 1)
    .map(({ name }) => ({ area: nameOfTable(name), column: '', selects: writes.length === 0 }));
  return known.length > 0 ? known : unknown;
}
