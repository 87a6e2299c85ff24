/** The rule for two programs that start at once: no data may be doubled or lost. */
import { dataOfKey } from '../../../core/text/shapes.ts';
import { isAmong, shownArea } from './areas.ts';
import { itemsOf, valuesIn, type IsExcepted, type Item } from './items.ts';
import type { Outcome } from './outcome.ts';
import type { Roles } from './roles.ts';
import type { Row } from './table.ts';
import { isTime } from './tokens.ts';
import { fieldName } from './view.ts';

type Amount = Omit<Row, 'cells'> & { readonly value: number };
type Amounts = ReadonlyMap<string, Amount>;

export interface StartRuns {
  readonly together: Outcome;
  /** Runs that must agree on an amount before it counts. Each start may add its own row to a log. */
  readonly references: readonly Outcome[];
}

/** @returns rows whose columns are the run together and the first reference */
export function doubledOrLost(
  { together, references }: StartRuns,
  roles: Roles,
  isExcepted: IsExcepted,
): readonly Row[] {
  const runs = [together, ...references].map(({ changes }) => itemsOf(changes, isExcepted));
  const noIds = runs.flatMap(fieldsWithoutIds);
  const [own = new Map(), ...others] = runs.map((items) => amountsOf(items, roles, noIds));
  const all: Amounts = new Map([own, ...others].flatMap((amounts) => [...amounts]));
  const rows = [...all.values()].flatMap(({ value: _, ...row }) => {
    const cellIn = (amounts: Amounts): string => {
      const value = amounts.get(row.label)?.value;
      return row.counts
        ? `${Math.abs(value ?? 0)} ${(value ?? 0) < 0 ? 'removed' : 'added'}`
        : String(value ?? 'unchanged');
    };
    const [wanted = '', ...more] = others.map(cellIn);
    return cellIn(own) === wanted || more.some((cell) => cell !== wanted)
      ? []
      : [{ ...row, cells: [cellIn(own), wanted] }];
  });
  // Further rows also change the sums of their table.
  return rows.filter(
    ({ area, counts }) => counts || !rows.some((other) => other.counts && other.area === area),
  );
}

/** The fields, by `fieldName`, with a value that is not the key of a new row. */
function fieldsWithoutIds(items: readonly Item[]): readonly string[] {
  const ids = new Set(items.flatMap(({ action, key }) => (action === 'added' ? valuesIn(key ?? null) : [])));
  return items.flatMap((item) =>
    item.fields.flatMap((field) =>
      field.after === null || ids.has(String(field.after)) ? [] : fieldName(item, field),
    ),
  );
}

/** How many rows each area has gained, and the numbers in its rows. Ids and their gaps play no part. */
function amountsOf(items: readonly Item[], { queues, read }: Roles, noIds: readonly string[]): Amounts {
  const amounts = new Map<string, Amount>();
  const add = (row: Omit<Row, 'cells'>, more: number): void => {
    amounts.set(row.label, { ...row, value: (amounts.get(row.label)?.value ?? 0) + more });
  };
  for (const { kind, area, name, key, action, fields, isTemporary } of items) {
    if (isTemporary || queues.includes(area)) continue;
    const data = kind === 'key' ? dataOfKey(name) : shownArea(area);
    if (action !== 'changed')
      add({ label: kind === 'request' ? name : data, area, data, counts: true }, action === 'added' ? 1 : -1);
    // One migration may add rows, and the next one change them.
    const isSummed = action === 'added' && isAmong(area, read);
    for (const { path, after } of action === 'changed' || isSummed ? fields : []) {
      const value = Array.isArray(after)
        ? after.length
        : /^-?[\d.]+$/.test(String(after))
          ? Number(after)
          : NaN;
      if (Number.isNaN(value) || isTime(String(after)) || !noIds.includes(`${area} ${path}`)) continue;
      const title = isSummed ? `sum of ${data}` : [name, ...valuesIn(key ?? null)].join(' ');
      add(
        {
          label: path === '' ? title : `${title}: ${path}`,
          area,
          data: `${data} ${path}`.trim(),
          counts: false,
        },
        value,
      );
    }
  }
  return amounts;
}
