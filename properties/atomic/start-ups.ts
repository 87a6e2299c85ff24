/** The rule for two programs that start at once: no data may be doubled or lost. */
import { dataOfKey } from '../../core/text/shapes.ts';
import { shownArea } from './areas.ts';
import { itemsOf, valuesIn, type IsExcepted } from './items.ts';
import type { Outcome } from './outcome.ts';
import type { Roles } from './roles.ts';
import type { Row } from './table.ts';
import { isTime } from './tokens.ts';

type Amounts = ReadonlyMap<string, Omit<Row, 'cells'> & { readonly value: number }>;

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
  const [own = new Map(), ...others] = [together, ...references].map((one) =>
    amountsOf(one, roles, isExcepted),
  );
  const all: Amounts = new Map([own, ...others].flatMap((amounts) => [...amounts]));
  return [...all.values()].flatMap(({ value: _, ...row }) => {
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
}

/** How many rows each area has gained, and the new numbers in old rows. Ids and their gaps play no part. */
function amountsOf({ changes }: Outcome, { queues }: Roles, isExcepted: IsExcepted): Amounts {
  const amounts = new Map<string, Omit<Row, 'cells'> & { value: number }>();
  for (const { kind, area, name, key, action, fields, isTemporary } of itemsOf(changes, isExcepted)) {
    if (isTemporary || queues.includes(area)) continue;
    const data = kind === 'key' ? dataOfKey(name) : shownArea(area);
    if (action !== 'changed') {
      const label = kind === 'request' ? name : data;
      const value = (amounts.get(label)?.value ?? 0) + (action === 'added' ? 1 : -1);
      amounts.set(label, { label, area, data, counts: true, value });
    }
    for (const { path, after } of action === 'changed' ? fields : []) {
      const label = `${[name, ...valuesIn(key ?? null)].join(' ')}${path === '' ? '' : `: ${path}`}`;
      const value = Array.isArray(after)
        ? after.length
        : /^-?[\d.]+$/.test(String(after))
          ? Number(after)
          : NaN;
      if (!Number.isNaN(value) && !isTime(String(after)))
        amounts.set(label, { label, area, data: `${data} ${path}`.trim(), counts: false, value });
    }
  }
  return amounts;
}
