/**
 * Tells the books that a program keeps about its work from the work itself. It goes by values, not by names.
 */
import { sum } from 'd3-array';
import { mayBeLog } from '../../programs/requests/name-hints.ts';
import { shownArea } from './areas.ts';
import { leavesOf, newValuesOf, valuesIn, type Field, type Item } from './items.ts';
import type { Run } from './noise.ts';
import type { Outcome } from './outcome.ts';
import type { Roles } from './roles.ts';
import { isTime, looksGenerated, tokensOf } from './tokens.ts';

export function isLog(area: string, { logs }: Roles): boolean {
  return logs?.includes(area) ?? mayBeLog(shownArea(area));
}

function writesTo({ area }: Item, { steps }: Outcome): number {
  return steps.filter((step) => step.hasResult && step.writes.includes(area)).length;
}

function riseOf({ before, after }: Field): number {
  return Number(after ?? NaN) - Number(before ?? 0);
}

/**
 * Whether a number has risen by one with each write to its area, as a version or a count of requests does.
 */
export function countsWrites(item: Item, field: Field, outcome: Outcome): boolean {
  return riseOf(field) > 0 && riseOf(field) === writesTo(item, outcome);
}

/** The same, but some of the writes may have gone to other rows. */
export function mayCountWrites(item: Item, field: Field, outcome: Outcome): boolean {
  return Number.isInteger(riseOf(field)) && riseOf(field) > 0 && riseOf(field) <= writesTo(item, outcome);
}

/** A version rises beside the fields that a write is about. A count may rise alone. */
export function mayBeVersion(item: Item, field: Field, outcome: Outcome): boolean {
  const isOther = (other: Field): boolean =>
    !isTime(String(other.after)) && !mayCountWrites(item, other, outcome);
  return item.action === 'changed' && mayCountWrites(item, field, outcome) && item.fields.some(isOther);
}

/** Whether a number that no request uses has moved by one with each write, up or down. */
export function isUnusedCount(item: Item, outcome: Outcome, { unusedCounts = [] }: Roles): boolean {
  const writes = writesTo(item, outcome);
  const counts = item.fields.filter(({ after }) => !isTime(String(after)));
  return (
    unusedCounts.includes(item.area) &&
    counts.length > 0 &&
    counts.every((field) => writes > 0 && Math.abs(riseOf(withTotalScore(field))) === writes)
  );
}

/** `ZINCRBY` counts in a sorted set, which is a list of `[member, score]`. */
function withTotalScore(field: Field): Field {
  const total = (value: Field['after']): Field['after'] =>
    Array.isArray(value) ? sum(value, (entry) => (Array.isArray(entry) ? Number(entry[1]) : 0)) : value;
  return { ...field, before: total(field.before), after: total(field.after) };
}

/**
 * Whether an item that no request reads only tells of the other stored data of its run. It does not if it
 * has an amount of its own, or is the only place that keeps a value of the request. A new row without words,
 * such as a sale, is a fact of its own.
 * @param requests the texts and values of the requests
 */
export function onlyTells(
  item: Item,
  { items, outcome }: Run,
  requests: readonly string[],
  roles: Roles,
): boolean {
  if (isLog(item.area, roles) || isUnusedCount(item, outcome, roles)) return true;
  const others = items.filter(
    ({ area, kind }) => area !== item.area && (kind === 'record' || kind === 'key'),
  );
  if (others.length === 0 || item.action === 'removed') return false;
  if (item.kind === 'record' && item.action === 'added' && !hasWords(item)) return false;
  const wordsIn = (texts: readonly string[]): readonly string[] =>
    texts.flatMap((text) => text.split(/[\s:]+/));
  const ids = [
    ...items.flatMap(({ key }) => valuesIn(key ?? null)),
    ...outcome.steps.flatMap(
      ({ facts }) => facts.touches?.flatMap(({ where }) => Object.values(where)) ?? [],
    ),
  ];
  const kept = wordsIn(others.flatMap(({ name, change }) => [name, ...valuesIn(change.after ?? null)]));
  const isCopy = ({ path, after }: Field): boolean =>
    others.some(({ change }) => leavesOf(change.after).get(path) === after);
  const isAmount = (value: string): boolean =>
    /^-?[\d.]+$/.test(value) &&
    Number(value) !== 0 &&
    tokensOf(value)[0]?.type === 'word' &&
    !ids.includes(value);
  const isOnlyHere = (word: string): boolean =>
    requests.includes(word) && !kept.includes(word) && !ids.includes(word);
  return item.fields.every((field) => {
    const values = newValuesOf(field);
    return (isCopy(field) || !values.some(isAmount)) && !wordsIn([item.name, ...values]).some(isOnlyHere);
  });
}

function hasWords({ fields }: Item): boolean {
  return fields
    .flatMap(({ after }) => valuesIn(after ?? null))
    .some((value) => /[a-z]/i.test(value) && !isTime(value) && !looksGenerated(value));
}
