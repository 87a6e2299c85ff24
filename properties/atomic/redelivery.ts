/** The rule for a webhook that comes a second time: it must not do its work again. */
import { dataOfKey } from '../../core/text/shapes.ts';
import { isAmong, isLog, shownArea } from './areas.ts';
import { itemsOf, type IsExcepted, type Item } from './items.ts';
import type { Outcome } from './outcome.ts';
import type { Roles } from './roles.ts';
import type { Row } from './table.ts';
import { isTime } from './tokens.ts';

/** A program may count or log each delivery on purpose. */
const BOOKKEEPING =
  /hook|deliver(y|ies)|attempt|retr(y|ies)|duplicate|(receive\w?|requests?)_?count|version|revision|rate.?limit|inbox|(?<![a-z])(tries|times|seen|seq|v|stats?)(?![a-z])/i;
/** Two deliveries may each make a row, and keep its number. */
const REFERENCE = /(^|[_.])id$|[a-z]Id$/;

/**
 * Finds the numbers that move twice as far, and what is added twice.
 * @returns rows whose columns are two deliveries, one, and none
 */
export function doubledBy(
  once: Outcome,
  twice: Outcome,
  roles: Roles,
  isExcepted: IsExcepted,
): readonly Row[] {
  if (twice.responses.some((one) => one?.result !== 'succeeded')) return [];
  const isWork = ({ area }: Item): boolean =>
    ![roles.incidental, roles.queues, roles.caches].some((areas) => isAmong(area, areas)) &&
    !isLog(area) &&
    !BOOKKEEPING.test(shownArea(area));
  const single = itemsOf(once.changes, isExcepted).filter(isWork);
  const double = itemsOf(twice.changes, isExcepted).filter(isWork);
  return [...movedTwice(single, double), ...addedTwice(single, double)];
}

/**
 * A second row may be a record of the delivery. So only a number that requests read is surely wrong.
 * @param read the areas that a step reads without changing them
 */
export function isHarmful(rows: readonly Row[], read: readonly string[]): boolean {
  return rows.some(({ counts, area }) => !counts && isAmong(area, read));
}

function movedTwice(single: readonly Item[], double: readonly Item[]): readonly Row[] {
  const numbersIn = (items: readonly Item[]) =>
    items.flatMap(({ area, name, key, kind, action, fields }) =>
      action === 'changed' || (kind === 'key' && action === 'added')
        ? fields.flatMap(({ path, before = 0, after }) => {
            const isNumber = [before, after].every((one) => /^-?\d+(\.\d+)?$/.test(String(one)));
            if (!isNumber || isTime(String(after)) || BOOKKEEPING.test(path) || REFERENCE.test(path))
              return [];
            const label = path === '' ? name : `${name}: ${path}`;
            const data = kind === 'key' ? dataOfKey(name) : `${shownArea(area)}.${path}`;
            return { place: JSON.stringify([label, key]), label, area, data, before, after };
          })
        : [],
    );
  const first = numbersIn(single);
  return numbersIn(double).flatMap(({ place, label, area, data, before, after }) => {
    const one = first.find((other) => other.place === place)?.after;
    const step = Number(one) - Number(before);
    // Decimal fractions do not add up exactly.
    const isDoubled = step !== 0 && Math.abs((Number(after) - Number(one)) / step - 1) < 1e-9;
    return isDoubled ? { label, cells: [after, one, before].map(String), area, data, counts: false } : [];
  });
}

function addedTwice(single: readonly Item[], double: readonly Item[]): readonly Row[] {
  const addedIn = (items: readonly Item[], area: string): number =>
    items.filter((one) => one.area === area && one.action === 'added' && one.kind !== 'key').length;
  return [...new Set(single.map(({ area }) => area))].flatMap((area) => {
    const one = addedIn(single, area);
    const data = shownArea(area);
    const cells = [2 * one, one, 0].map(String);
    return one > 0 && addedIn(double, area) === 2 * one
      ? { label: `new in ${data}`, cells, area, data, counts: true }
      : [];
  });
}
