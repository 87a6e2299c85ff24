/** Compares the data that two requests have left together with the data of one order. */
import { countAt, firstOfEach } from '../map-entries.ts';
import { isAmong } from './areas.ts';
import { identityOf, numbersItems, numbersOf, risingIn } from './counters.ts';
import { type Field, type Item, isShortLived } from './items.ts';
import type { Run, Runs } from './noise.ts';
import { type Outcome, type Side, causedSteps, hasSucceeded } from './outcome.ts';
import type { Roles } from './roles.ts';
import { areasIn, withAll, type Step } from './steps.ts';
import { isTime } from './tokens.ts';
import type { View } from './view.ts';

/** `unread`: only data differs that no request reads. */
export type Difference = 'none' | 'unread' | 'read';

export interface Comparison {
  readonly runs: Runs;
  readonly roles: Roles;
  readonly together: Run;
  /** A then B, and B then A. */
  readonly orders: readonly Run[];
  /** Only the number of requests to outside services counts, and not what they say. */
  readonly ignoresPayloads?: boolean;
}

/** Version fields. They rise even if a second write stores the same values. */
export const VERSION = /^_*(v|ver|version|rev|revision|lock_?version)$/i;

/** @param notMade the requests that `reference` lacks, because they were refused together */
export function differenceOf(comparison: Comparison, reference: Run, notMade: readonly Side[]): Difference {
  const { runs, roles, together, ignoresPayloads = false } = comparison;
  const counts = countsIn(comparison, reference, notMade);
  const { identities, issued } = countersOf(together, reference);
  const middleware = middlewareOf(together, notMade, roles);
  const [own, other] = [together, reference].map((run): Shown => ({
    view: runs.viewOf(run, issued),
    items: withoutFieldsOf(middleware, ignoresPayloads ? withoutPayloads(run.items) : run.items).filter(
      (item) => counts(item) && !identities.includes(identityOf(item)) && !roles.caches.includes(item.area),
    ),
  })) as [Shown, Shown];
  const levelled = {
    ...own,
    items: withVersionsOf(other.items, own.items, rewrittenAreas(together.outcome, reference.outcome)),
  };
  const isEqual = (select: (shown: Shown) => readonly Item[]): boolean =>
    levelled.view.canonical(select(levelled)) === other.view.canonical(select(other));
  if (hasStaleEntry(comparison, reference, counts)) return 'read';
  if (isEqual(({ items }) => items)) return 'none';
  return isEqual(({ view, items }) => readAmong(items, view, roles)) ? 'unread' : 'read';
}

interface Shown {
  readonly view: View;
  readonly items: readonly Item[];
}

/** The writes that middleware has made for requests that count as not made. */
function middlewareOf(
  { outcome }: Run,
  notMade: readonly Side[],
  { middleware = [] }: Roles,
): readonly Step[] {
  return outcome.steps.filter(
    ({ owner, name }) => notMade.some((side) => side === owner) && middleware.includes(name),
  );
}

/** Leaves out the columns that these statements name, and the times and versions that change with them. */
function withoutFieldsOf(steps: readonly Step[], items: readonly Item[]): readonly Item[] {
  return items.flatMap((item) => {
    const words = steps.flatMap(({ name, commits }) =>
      commits.includes(item.area) ? name.split(/\W+/) : [],
    );
    if (words.length === 0 || item.action !== 'changed') return [item];
    const fields = item.fields.filter(
      ({ path, after }) =>
        !words.includes(path.replace(/\..*/, '')) && !VERSION.test(path) && !isTime(String(after)),
    );
    return fields.length === 0 ? [] : [{ ...item, fields }];
  });
}

/** Without what it says, a second PUT or DELETE of one path adds nothing. */
function withoutPayloads(items: readonly Item[]): readonly Item[] {
  const isIdempotent = ({ kind, name }: Item): boolean => kind === 'request' && /^(PUT|DELETE) /.test(name);
  return firstOfEach(items, (item) => (isIdempotent(item) ? `${item.area} ${item.name}` : item)).map((item) =>
    item.kind === 'request' ? { ...item, fields: [] } : item,
  );
}

/** Decides which items count when the run together is compared with this one. */
export function countsIn(
  comparison: Comparison,
  reference: Run,
  notMade: readonly Side[],
): (item: Item) => boolean {
  const exemptions = exemptionsOf(comparison, reference, notMade);
  return (item) => !exemptions.some(({ covers }) => covers(item));
}

interface Exemption {
  /** The rest of a sentence about an area. */
  readonly why: string;
  readonly covers: (item: Item) => boolean;
}

/** The items that may differ from this reference, with the evidence for that. */
export function exemptionsOf(
  { roles, together, orders }: Comparison,
  reference: Run,
  notMade: readonly Side[],
): readonly Exemption[] {
  const outcomes = [together.outcome, reference.outcome] as const;
  const inAreas = (
    why: string,
    areas: readonly string[],
    isMeant = (_: Item): boolean => true,
  ): Exemption => ({
    why,
    covers: (item) => areas.includes(item.area) && isMeant(item),
  });
  const isNew = ({ action }: Item): boolean => action === 'added';
  const amounts = new Set(together.items.filter((item) => hasOtherAmount(item, reference)).map(identityOf));
  const handled = handledAreas(
    together.outcome,
    [reference, ...orders].map(({ outcome }) => outcome),
  );
  const always = [
    inAreas('it is the bookkeeping of a queue', roles.queues),
    inAreas('background work wrote it meanwhile', strayAreas(outcomes)),
    // An order takes longer, so a key may count as short-lived there and not in the run together.
    inAreas(
      'it expires within a minute',
      outcomes.flatMap(({ changes }) => changes.filter(isShortLived).map(({ area }) => area)),
    ),
    inAreas(
      'a statement that no order has wrote it, as a refund does',
      handled,
      (item) => !amounts.has(identityOf(item)),
    ),
  ];
  if (notMade.length === 0) return always;
  const undone = notMade.flatMap((side) => undoneAreas(together.outcome, side));
  const inserts = middlewareOf(together, notMade, roles).filter(({ facts }) => !/^update/i.test(facts.name));
  return [
    ...always,
    inAreas('middleware adds to it for a refused request, too', areasIn(inserts, 'commits'), isNew),
    inAreas('requests write it whatever becomes of them', roles.incidental),
    inAreas(
      'a refused request has undone or marked its write',
      undone,
      (item) => !amounts.has(identityOf(item)),
    ),
    inAreas('a refused request adds to it in an order, too', areasOfRefusals(orders), isNew),
    {
      why: 'it is a temporary key of a refused request',
      covers: ({ area, isTemporary }) => isTemporary && !roles.caches.includes(area),
    },
  ];
}

/** Whether both runs have changed one amount of this row or key, but to different values. */
function hasOtherAmount(item: Item, reference: Run): boolean {
  const other = reference.items.find(
    (one) => one.action === 'changed' && identityOf(one) === identityOf(item),
  );
  const isAmount = ({ path, after }: Field): boolean =>
    /^-?[\d.]+$/.test(String(after)) && !isTime(String(after)) && !VERSION.test(path);
  return (
    item.action === 'changed' &&
    item.fields.some((field) => {
      const theirs = other?.fields.find(({ path }) => path === field.path);
      return theirs !== undefined && isAmount(field) && isAmount(theirs) && field.after !== theirs.after;
    })
  );
}

/**
 * The areas that background work has written. One that requests write too is left out only if background
 * work wrote it more often in one of the runs.
 */
function strayAreas(outcomes: readonly [Outcome, Outcome]): readonly string[] {
  const caused = areasIn(outcomes.flatMap(causedSteps), 'commits');
  const [some, others] = outcomes.map(({ steps }) =>
    steps.flatMap(({ owner, commits }) => (owner === 'stray' ? commits : [])),
  ) as [string[], string[]];
  const countIn = (areas: readonly string[], area: string): number =>
    areas.filter((one) => one === area).length;
  return withAll(some, others).filter(
    (area) => !caused.includes(area) || countIn(some, area) !== countIn(others, area),
  );
}

/** A write that no order makes is the program's answer to the conflict, such as a refund. */
function handledAreas(together: Outcome, references: readonly Outcome[]): readonly string[] {
  const usual = new Set(references.flatMap(({ steps }) => steps.map(({ name }) => name)));
  return areasIn(
    causedSteps(together).filter(({ name, hasResult }) => hasResult && !usual.has(name)),
    'writes',
  );
}

/** A refused request that has committed to an area twice has undone or marked its first write. */
function undoneAreas({ steps }: Outcome, side: Side): readonly string[] {
  const commits = new Map<string, number>();
  for (const step of steps) if (step.owner === side) for (const area of step.commits) countAt(commits, area);
  return [...commits].flatMap(([area, count]) => (count > 1 ? [area] : []));
}

/** A request may write although it is refused, as it does when it keeps a rejected order. */
function areasOfRefusals(orders: readonly Run[]): readonly string[] {
  const steps = orders.flatMap(({ outcome }) =>
    outcome.steps.filter(({ owner }) => typeof owner === 'number' && !hasSucceeded(outcome, owner)),
  );
  return areasIn(steps, 'commits');
}

/** A retry, or a request that counts as not made, may have taken a further number. */
function countersOf(
  together: Run,
  reference: Run,
): { readonly identities: readonly string[]; readonly issued: readonly number[] } {
  const theirs = risingIn(reference.items);
  const counters = risingIn(together.items).filter((own) => {
    const other = theirs.find(({ identity }) => identity === own.identity);
    return other !== undefined && own.to >= other.to && numbersItems(other, reference.items);
  });
  return { identities: counters.map(({ identity }) => identity), issued: counters.flatMap(numbersOf) };
}

/** The areas that the run together has written more often than the reference. */
function rewrittenAreas(together: Outcome, reference: Outcome): readonly string[] {
  const writesIn = ({ steps }: Outcome, area: string): number =>
    steps.filter(({ hasResult, writes, commits }) => hasResult && [...writes, ...commits].includes(area))
      .length;
  return areasIn(together.steps, 'commits').filter(
    (area) => writesIn(together, area) > writesIn(reference, area),
  );
}

/** A version that a further write has raised hides no write. So it takes the value of the order. */
function withVersionsOf(
  reference: readonly Item[],
  items: readonly Item[],
  rewritten: readonly string[],
): readonly Item[] {
  return items.map((item) => {
    if (!rewritten.includes(item.area)) return item;
    const other = reference.find((one) => one.action === 'changed' && identityOf(one) === identityOf(item));
    const fields = item.fields.map((field) => {
      const theirs = other?.fields.find(({ path }) => path === field.path);
      return theirs !== undefined && VERSION.test(field.path) && Number(field.after) > Number(theirs.after)
        ? theirs
        : field;
    });
    return { ...item, fields };
  });
}

/** The items that requests read, and the new ones that those refer to. */
export function readAmong(items: readonly Item[], view: View, { read }: Roles): readonly Item[] {
  const isRead = ({ kind, area }: Item): boolean =>
    kind === 'request' || kind === 'response' || (kind !== 'mail' && isAmong(area, read));
  const referred = new Set(items.filter(isRead).flatMap((item) => [...view.idsIn(item)]));
  const isReferredTo = (item: Item): boolean =>
    item.key !== undefined && [...view.idsIn({ ...item, fields: [] })].some((id) => referred.has(id));
  return items.filter((item) => isRead(item) || isReferredTo(item));
}

/**
 * Whether a cache holds a wrong value. An absent entry is never wrong. A present one must equal that of the
 * reference or, if the reference has none, that of some order.
 */
function hasStaleEntry(
  { runs, roles, together, orders }: Comparison,
  reference: Run,
  counts: (item: Item) => boolean,
): boolean {
  const entries = [together, reference].flatMap(({ items }) =>
    items.filter((item) => roles.caches.includes(item.area) && counts(item)),
  );
  return entries.some(({ name, change }) => {
    const valueIn = (run: Run): string | undefined => {
      const own = run.outcome.changes.find((one) => one.kind === 'key' && one.name === name);
      const value = own === undefined ? change.before : own.after;
      return value === undefined ? undefined : runs.viewOf(run).render(value, null);
    };
    const value = valueIn(together);
    const expected = valueIn(reference);
    const hasNewKey = runs.viewOf(together).render(name, null) !== name;
    if (value === undefined || hasNewKey) return false;
    return expected === undefined ? !orders.some((order) => valueIn(order) === value) : value !== expected;
  });
}
