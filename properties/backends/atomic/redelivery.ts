/** The rule for a webhook that comes a second time: it must not do its work again. */
import { dataOfKey } from '../../../core/text/shapes.ts';
import { isAmong, isExternalService, shownArea } from './areas.ts';
import { isLog } from './bookkeeping.ts';
import { itemsOf, valuesIn, type Field, type IsExcepted, type Item } from './items.ts';
import type { Outcome, OwnedStep } from './outcome.ts';
import type { Roles } from './roles.ts';
import type { Row } from './table.ts';
import { isTime } from './tokens.ts';
import { isUnreadField } from './unread-fields.ts';

export interface Doubled {
  /** Their columns are two deliveries, one, and none. */
  readonly rows: readonly Row[];
  /** Those with a number that requests read, and that cannot be a count of the deliveries. */
  readonly harmful: readonly Row[];
  /** Whether the rows are only about stored data that no request reads. */
  readonly isUnread?: boolean;
}

/**
 * Finds the numbers that move twice as far, and what is added twice. A program may count each delivery on
 * purpose if it skips work for the second one, or keeps the count with the data that it changes only once.
 * @param read the areas that a step reads without changing them
 */
export function doubledBy(
  once: Outcome,
  twice: Outcome,
  read: readonly string[],
  roles: Roles,
  isExcepted: IsExcepted,
): Doubled {
  if (twice.responses.some((response) => response?.result !== 'succeeded')) return { rows: [], harmful: [] };
  const isWork = ({ area }: Item): boolean =>
    ![roles.incidental, roles.queues, roles.caches].some((areas) => isAmong(area, areas)) &&
    !isLog(area, roles);
  const single = itemsOf(once.changes, isExcepted).filter(isWork);
  const double = itemsOf(twice.changes, isExcepted).filter(isWork);
  const rows = [...movedTwice(single, double), ...addedTwice(single, double)];
  const isDoubled = ({ area, name }: Item, { path, after }: Field): boolean =>
    isTime(String(after)) ||
    rows.some((row) => row.area === area && (row.counts || row.label === labelOf(name, path)));
  const doneOnce = single.filter((item) => item.fields.some((field) => !isDoubled(item, field)));
  const writesIn = ({ steps }: Outcome): readonly OwnedStep[] =>
    steps.filter(({ owner, writes }) => owner !== 'stray' && writes.length > 0);
  const skipsWork = writesIn(twice).length < 2 * writesIn(once).length;
  const isBesideWork = (area: string): boolean =>
    doneOnce.some(
      (item) =>
        item.area === area ||
        writesIn(once).some(({ writes }) => [area, item.area].every((own) => writes.includes(own))),
    );
  const mayCount = ({ cells: [, after, before], area, counts }: Row): boolean =>
    doneOnce.length > 0 &&
    !isExternalService(area) &&
    (counts ||
      (Number(after) - Number(before) === 1 && (skipsWork || isBesideWork(area) || !isAmong(area, read))));
  const isUnread = ({ area, label }: Row): boolean =>
    double.some(
      (item) =>
        item.area === area &&
        item.fields.some(
          ({ path }) => label === labelOf(item.name, path) && isUnreadField(item, path, roles),
        ),
    );
  return {
    isUnread: rows.every(
      (row) => isUnread(row) || !(isExternalService(row.area) || row.counts || isAmong(row.area, roles.read)),
    ),
    rows: rows.filter((row) => !mayCount(row) || isAmong(row.area, read)),
    harmful: rows.filter((row) => !row.counts && !mayCount(row) && isAmong(row.area, read) && !isUnread(row)),
  };
}

function labelOf(name: string, path: string): string {
  return path === '' ? name : `${name}: ${path}`;
}

function movedTwice(single: readonly Item[], double: readonly Item[]): readonly Row[] {
  const numbersIn = (items: readonly Item[]) =>
    items.flatMap(({ area, name, key, kind, action, fields }) =>
      action === 'changed' || (kind === 'key' && action === 'added')
        ? fields.flatMap(({ path, before = 0, after }) => {
            const isNumber = [before, after].every((value) => /^-?\d+(\.\d+)?$/.test(String(value)));
            if (!isNumber || isTime(String(after)) || refersTo(items, String(after))) return [];
            const label = labelOf(name, path);
            const data = kind === 'key' ? dataOfKey(name) : `${shownArea(area)}.${path}`;
            return { place: JSON.stringify([label, key]), label, area, data, before, after };
          })
        : [],
    );
  const first = numbersIn(single);
  return numbersIn(double).flatMap(({ place, label, area, data, before, after }) => {
    const afterOnce = first.find((other) => other.place === place)?.after;
    const step = Number(afterOnce) - Number(before);
    // Decimal fractions do not add up exactly.
    const isDoubled = step !== 0 && Math.abs((Number(after) - Number(afterOnce)) / step - 1) < 1e-9;
    return isDoubled
      ? { label, cells: [after, afterOnce, before].map(String), area, data, counts: false }
      : [];
  });
}

/** Two deliveries may each make a row, and keep its number. */
function refersTo(items: readonly Item[], value: string): boolean {
  return items.some(({ action, key }) => action === 'added' && valuesIn(key ?? null).includes(value));
}

function addedTwice(single: readonly Item[], double: readonly Item[]): readonly Row[] {
  const addedIn = (items: readonly Item[], area: string): number =>
    items.filter((item) => item.area === area && item.action === 'added' && item.kind !== 'key').length;
  return [...new Set(single.map(({ area }) => area))].flatMap((area) => {
    const addedOnce = addedIn(single, area);
    const data = shownArea(area);
    const cells = [2 * addedOnce, addedOnce, 0].map(String);
    return addedOnce > 0 && addedIn(double, area) === 2 * addedOnce
      ? { label: `new in ${data}`, cells, area, data, counts: true }
      : [];
  });
}
