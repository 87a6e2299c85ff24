/** Tells from the rows that a race has written whether it made a duplicate or lost an update. */
import { isRecord } from '../../../../../core/text/plain-data.ts';
import type { Json } from '../../../../../core/observe-requests.ts';
import { nameOfTable } from '../../../../../core/text/shapes.ts';
import { isAmong, shownArea } from '../../../../../properties/backends/atomic/areas.ts';
import { itemsOf, leavesOf, opened } from '../../../../../properties/backends/atomic/items.ts';
import type { DataChange } from '../../../../../properties/backends/atomic/outcome.ts';
import { tokensOf } from '../../../../../properties/backends/atomic/tokens.ts';
import type { UniqueIndex } from '../../../../../sim/store.ts';

export interface RaceChanges {
  /** What the two requests changed when they overlapped. */
  readonly together: readonly DataChange[];
  /** What they changed one after the other, for each order. */
  readonly orders: readonly (readonly DataChange[])[];
}

export interface UpdatedField {
  readonly table: string;
  readonly field: string;
}

/**
 * Whether the overlap has written one key of this index into several rows, and into more rows than any order
 * does. The statements cannot tell that: an ORM may send `SET email = …` with each change of a balance.
 */
export function makesDuplicates({ together, orders }: RaceChanges, index: UniqueIndex): boolean {
  const inOrders = orders.map((changes) => mostRowsOfOneKey(changes, index));
  return mostRowsOfOneKey(together, index) > Math.max(1, ...inOrders);
}

/** Counts only the rows that have entered the index, or have got another key in it. */
function mostRowsOfOneKey(changes: readonly DataChange[], index: UniqueIndex): number {
  const { place, columns = [], equalFields = [], filterColumns = [] } = index;
  const indexed = (row: Json | undefined): string =>
    JSON.stringify([...columns, ...filterColumns].map((column) => valuesAt(row, column.split('.'))));
  const rowsByKey = new Map<string, number>();
  let most = 0;
  for (const { kind, area, before, after } of changes) {
    if (kind !== 'record' || after === undefined || shownArea(area) !== nameOfTable(place)) continue;
    if (before !== undefined && indexed(before) === indexed(after)) continue;
    const keys = keysOf(after, equalFields);
    for (const key of new Set(keys.map(withoutCaseAndAccents))) {
      const rows = (rowsByKey.get(key) ?? 0) + 1;
      rowsByKey.set(key, rows);
      most = Math.max(most, rows);
    }
  }
  return most;
}

/** A row has several keys if one of these fields holds a list. */
function keysOf(row: Json, [field, ...others]: readonly string[]): readonly (readonly Json[])[] {
  if (field === undefined) return [[]];
  const rests = keysOf(row, others);
  return valuesAt(row, field.split('.')).flatMap((value) => rests.map((rest) => [value, ...rest]));
}

/** An index of documents has each item of a list, and null for a missing field. */
function valuesAt(value: Json | undefined, path: readonly string[]): readonly Json[] {
  const parsed = opened(value ?? null);
  if (Array.isArray(parsed)) return (parsed as readonly Json[]).flatMap((item) => valuesAt(item, path));
  const [name, ...rest] = path;
  if (name === undefined) return [parsed];
  return isRecord(parsed) ? valuesAt(parsed[name], rest) : [null];
}

/** An index may ignore both, through `lower()`, a collation or the type of its column. */
function withoutCaseAndAccents(key: readonly Json[]): string {
  return JSON.stringify(key).normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();
}

/**
 * The field of an existing row that shows a lost update best. Null: the overlap has updated no row there.
 * Times come last, because they differ in every run. Of the others, one whose value no order gives is first.
 * @param isWritten false for a field that only the other request writes
 */
export function updatedField(
  { together, orders }: RaceChanges,
  areas: readonly string[],
  isWritten: (field: string) => boolean,
): UpdatedField | null {
  const updates = itemsOf(together, () => false).filter(
    ({ kind, action, area }) => kind === 'record' && action === 'changed' && isAmong(area, areas),
  );
  const candidates = updates.flatMap(({ area, name, key, fields }) => {
    const isSameRow = (change: DataChange): boolean =>
      change.area === area && JSON.stringify(change.key) === JSON.stringify(key);
    const inOrders = orders.map((changes) => leavesOf(changes.find(isSameRow)?.after));
    return fields.map(({ path, after }) => {
      const isTime = typeof after === 'string' && tokensOf(after).some(({ type }) => type === 'time');
      const differs = inOrders.every((row) => JSON.stringify(row.get(path)) !== JSON.stringify(after));
      const rank = isTime ? 0 : 1 + 2 * Number(differs) + Number(typeof after === 'number');
      return { table: name, field: path, rank };
    });
  });
  return candidates.filter(({ field }) => isWritten(field)).sort((a, b) => b.rank - a.rank)[0] ?? null;
}
