/** Compares the data that two requests have left together with the data of one order. */
import { firstOfEach } from '../../map-entries.ts';
import { common, isAmong } from './areas.ts';
import { countsWrites, isUnusedCount, mayBeVersion, mayCountWrites } from './bookkeeping.ts';
import { identityOf, numbersItems, numbersOf, risingIn } from './counters.ts';
import { isShortLived, type Field, type Item } from './items.ts';
import { longerDurationsOf, type Run, type Runs } from './noise.ts';
import { causedSteps, hasSucceeded, nameIn, type Outcome, type Side } from './outcome.ts';
import type { Roles } from './roles.ts';
import { areasIn, isInsert, namesOfSteps, withAll, type Step } from './steps.ts';
import { isTime } from './tokens.ts';
import { fieldName, type View } from './view.ts';

/**
 * `unread`: only data differs that no request reads. `bookkeeping`: or what may be a version or a duration.
 */
export type Difference = 'none' | 'unread' | 'bookkeeping' | 'read';

export interface Comparison {
  readonly runs: Runs;
  readonly roles: Roles;
  readonly together: Run;
  /** A then B, and B then A. */
  readonly orders: readonly Run[];
  /** Only the number of requests to outside services counts, and not what they say. */
  readonly ignoresPayloads?: boolean;
  /** The names of steps that no order has, and whose writes count all the same. */
  readonly onTrial?: readonly string[] | undefined;
}

/** @param notMade the requests that `reference` lacks, because they were refused together */
export function differenceOf(comparison: Comparison, reference: Run, notMade: readonly Side[]): Difference {
  const { runs, roles, together, ignoresPayloads = false } = comparison;
  const counts = countsIn(comparison, reference, notMade);
  if (hasStaleEntry(comparison, reference, counts)) return 'read';
  const { identities, issued } = countersOf(together, reference, runs.requests);
  const middleware = middlewareOf(together, notMade, roles);
  const compared = ({ items, outcome }: Run): readonly Item[] =>
    withoutFieldsOf(middleware, ignoresPayloads ? withoutPayloads(items) : items, outcome).filter(
      (item) => counts(item) && !identities.includes(identityOf(item)) && !roles.caches.includes(item.area),
    );
  const own = compared(together);
  const theirs = compared(reference);
  if (runs.viewOf(together, issued).canonical(own) === runs.viewOf(reference, issued).canonical(theirs))
    return 'none';
  const readIn = (run: Run, items: readonly Item[], ignored: readonly string[] = []): string => {
    const view = runs.viewOf(run, issued, ignored);
    return view.canonical(
      readAmong(
        items.filter((item) => !isUnusedCount(item, run.outcome, roles)),
        view,
        roles,
      ),
    );
  };
  if (readIn(together, own) === readIn(reference, theirs)) return 'unread';
  const guessed = [...longerDurationsOf(together, reference), ...raisedVersionsOf(together, reference)];
  if (readIn(together, own, guessed) !== readIn(reference, theirs, guessed)) return 'read';
  return 'bookkeeping';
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
function withoutFieldsOf(steps: readonly Step[], items: readonly Item[], outcome: Outcome): readonly Item[] {
  return items.flatMap((item) => {
    const words = steps.flatMap(({ name, commits }) =>
      commits.includes(item.area) ? name.split(/\W+/) : [],
    );
    if (words.length === 0 || item.action !== 'changed') return [item];
    const fields = item.fields.filter(
      (field) =>
        !words.includes(field.path.replace(/\..*/, '')) &&
        !countsWrites(item, field, outcome) &&
        !isTime(String(field.after)),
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
  { roles, together, orders, onTrial = [] }: Comparison,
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
  const amounts = together.items.filter((item) => hasOtherAmount(item, together, reference)).map(identityOf);
  const isNoAmount = (item: Item): boolean => !amounts.includes(identityOf(item));
  const usual = [...onTrial, ...[reference, ...orders].flatMap(({ outcome }) => namesOfSteps(outcome.steps))];
  const answers = causedSteps(together.outcome).filter(
    ({ name, hasResult }) => hasResult && !usual.includes(name),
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
      'it was written by a statement that neither sequential order runs, such as a refund',
      areasIn(answers, 'writes'),
      isNoAmount,
    ),
  ];
  if (notMade.length === 0) return always;
  const undone = notMade.flatMap((side) => undoneAreas(together.outcome, side, orders));
  const inserts = middlewareOf(together, notMade, roles).filter(({ facts }) => !/^update/i.test(facts.name));
  return [
    ...always,
    inAreas('middleware adds to it for a refused request, too', areasIn(inserts, 'commits'), isNew),
    inAreas('requests write it whether they succeed or fail', roles.incidental),
    inAreas('a refused request has undone or marked its write', undone, isNoAmount),
    inAreas(
      'a refused request also adds to it when the requests run one after the other',
      areasOfRefusals(orders),
      isNew,
    ),
    {
      why: 'it is a temporary key of a refused request',
      covers: ({ area, isTemporary }) => isTemporary && !roles.caches.includes(area),
    },
  ];
}

/** Whether both runs have changed one amount of this row or key, but to different values. */
function hasOtherAmount(item: Item, together: Run, reference: Run): boolean {
  const isAmount = ({ after }: Field): boolean => /^-?[\d.]+$/.test(String(after)) && !isTime(String(after));
  return item.fields.some((field) => {
    const theirs = sameFieldIn(reference, item, field);
    if (theirs === undefined || field.after === theirs.after || !isAmount(field) || !isAmount(theirs))
      return false;
    return !countsWrites(item, field, together.outcome) || !countsWrites(item, theirs, reference.outcome);
  });
}

/** Undefined: not both runs have changed it. */
function sameFieldIn({ items }: Run, item: Item, { path }: Field): Field | undefined {
  const other = items.find(
    (theirs) => theirs.action === 'changed' && identityOf(theirs) === identityOf(item),
  );
  return item.action === 'changed' ? other?.fields.find((field) => field.path === path) : undefined;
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
    areas.filter((listed) => listed === area).length;
  return withAll(some, others).filter(
    (area) => !caused.includes(area) || countIn(some, area) !== countIn(others, area),
  );
}

/**
 * A refused request has undone or marked a write if it changes that area again, and with another statement
 * or other words than a request that succeeds.
 */
function undoneAreas({ steps }: Outcome, side: Side, orders: readonly Run[]): readonly string[] {
  const gistOf = ({ text, values }: Step): string =>
    [text, ...values].join(' ').replace(/[\w.:+@-]*\d[\w.:+@-]*/g, '');
  const ofSuccess = orders.flatMap(({ outcome }) =>
    outcome.steps
      .filter(({ owner }) => typeof owner === 'number' && hasSucceeded(outcome, owner))
      .map(gistOf),
  );
  const own = steps.filter(({ owner }) => owner === side);
  return own.flatMap((step, i) => {
    const mayUndo =
      step.hasResult && (step.keys.length > 0 || !isInsert(step)) && !ofSuccess.includes(gistOf(step));
    // A refund may be the statement of the charge, with the opposite amount.
    const repeatsMore =
      own.slice(0, i).some(({ name }) => name === step.name) &&
      !isInsert(step) &&
      orders.every(
        ({ outcome }) =>
          nameIn(own, step).nth >
          outcome.steps.filter(({ owner, name }) => owner === side && name === step.name).length,
      );
    return mayUndo || repeatsMore ? common(step.writes, areasIn(own.slice(0, i), 'commits')) : [];
  });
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
  requests: readonly string[],
): { readonly identities: readonly string[]; readonly issued: readonly number[] } {
  const theirs = risingIn(reference.items);
  const counters = risingIn(together.items).filter((own) => {
    const other = theirs.find(({ identity }) => identity === own.identity);
    return other !== undefined && own.to >= other.to && numbersItems(other, reference.items, requests);
  });
  return { identities: counters.map(({ identity }) => identity), issued: counters.flatMap(numbersOf) };
}

/** A version that a further write has raised hides no write. @returns fields by `fieldName` */
function raisedVersionsOf({ items, outcome }: Run, reference: Run): readonly string[] {
  return items.flatMap((item) =>
    item.fields.flatMap((field) => {
      const theirs = sameFieldIn(reference, item, field);
      const isRaised =
        theirs !== undefined &&
        Number(field.after) > Number(theirs.after) &&
        mayCountWrites(item, theirs, reference.outcome);
      return isRaised && mayBeVersion(item, field, outcome) ? fieldName(item, field) : [];
    }),
  );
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
      const own = run.outcome.changes.find(
        (candidate) => candidate.kind === 'key' && candidate.name === name,
      );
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
