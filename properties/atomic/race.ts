/**
 * The rule for two requests: together they must do what they do one after the other, in some order. This is
 * linearizability with the application as its own model (Burckhardt et al., Line-Up, PLDI 2010).
 *
 * The rule asks for the runs that it needs, so trials on restored data and fresh runs are judged by the same
 * code.
 */
import { common, isAmong, isLog } from './areas.ts';
import { countsIn, differenceOf, readAmong, type Comparison, type Difference } from './compare.ts';
import type { IsExcepted } from './items.ts';
import { leftOutOf, type LeftOut } from './left-out.ts';
import { Runs, shapeOf, type Run } from './noise.ts';
import { causedSteps, hasSucceeded, responseIn, type Outcome, type Response, type Side } from './outcome.ts';
import { givesNewValue } from './repeats.ts';
import type { Roles } from './roles.ts';
import { areasIn, withAll } from './steps.ts';
import { differingIn, linksIn, rowsOf, type Row } from './table.ts';

/** Requests one after the other. */
export interface Order {
  readonly sides: readonly Side[];
  /** The job of the first waits in its queue while the second runs. Default: it runs in between. */
  readonly isJobLate?: true;
}

/** A run that the rule needs. */
export interface Wanted {
  /** Null: the run together. */
  readonly order: Order | null;
  /** From 1: a repeat, with other random numbers and another clock. */
  readonly repeat: number;
}

export interface RaceFacts {
  readonly roles: Roles;
  readonly isExcepted: IsExcepted;
  /** The texts of A and B. */
  readonly requests: readonly string[];
  /** B only asks again for the state that A asks for, as a repeated PUT or DELETE does. */
  readonly isIdempotent: boolean;
  /** One user sends the same request twice. */
  readonly isRepeat?: boolean;
  /** Both replace the same thing. That is a repeat, too, unless an order refuses one of them. */
  readonly isOverwrite?: boolean;
  readonly hasJobs: boolean;
  /** How often an order is repeated before its values count. One repeat may draw the same values. */
  readonly repeats: number;
  /** Data that no request reads does not count. That saves the repeats which it would need. */
  readonly ignoresUnread?: boolean;
  /** Told of the differences that did not count, if an order explains the outcome. */
  readonly onLeftOut?: ((leftOut: LeftOut) => void) | undefined;
}

export interface Race {
  /**
   * - `responses`: no order gives these responses.
   * - `read`, `unread`: data differs that requests read, or only other data.
   * - `repeat`: B only repeats A, and only a status differs.
   */
  readonly differs: 'responses' | 'read' | 'unread' | 'repeat';
  /** Their columns are the run together, A then B, and B then A. */
  readonly rows: readonly Row[];
  /** Those in which the nearest order differs. */
  readonly differing: readonly Row[];
  /** Without rows: a sentence about the rows that refer to each other. */
  readonly links: readonly string[];
  /** The runs in which B follows A, and A follows B. */
  readonly orders: readonly [Outcome, Outcome];
  /** If only such data differs: the areas that some run has changed, and that no request reads. */
  readonly unread?: readonly string[];
}

const SIDES: readonly Side[] = [0, 1];
export const A_THEN_B: Order = { sides: [0, 1] };
export const B_THEN_A: Order = { sides: [1, 0] };

const NOTHING: Outcome = { responses: [null, null], changes: [], steps: [], hit: null, hitUntilUs: 0 };

interface Reference {
  readonly order: Order;
  readonly run: Run;
  readonly notMade: readonly Side[];
}

export function isHarmful({ differs }: Race): boolean {
  return differs === 'responses' || differs === 'read';
}

function isNone(difference: Difference, { ignoresUnread = false }: RaceFacts): boolean {
  return difference === 'none' || (difference === 'unread' && ignoresUnread);
}

/** Whether this one order plainly explains the outcome. If not, `judgeRace` must decide. */
export function fitsOrder(outcome: Outcome, order: Outcome, facts: RaceFacts): boolean {
  // The comparison leaves out what a step writes that no order has. The other order may have it.
  const usual = new Set(order.steps.map(({ name }) => name));
  const hasOwnWrite = causedSteps(outcome).some(({ name, writes }) => writes.length > 0 && !usual.has(name));
  if (hasOwnWrite || !responsesFit(outcome, order)) return false;
  const runs = new Runs(facts.requests, facts.isExcepted);
  runs.trustsNames = false;
  const together = runs.add(outcome);
  const reference = runs.add(order);
  return isNone(
    differenceOf({ runs, roles: facts.roles, together, orders: [reference] }, reference, []),
    facts,
  );
}

/**
 * @returns null if an order explains the outcome; `unsure` if repeats of one run differ in more than values
 */
export function* judgeRace(
  given: Outcome,
  facts: RaceFacts,
): Generator<Wanted, Race | 'unsure' | null, Outcome> {
  const serial = [yield { order: A_THEN_B, repeat: 0 }, yield { order: B_THEN_A, repeat: 0 }] as const;
  const outcome = withRefusals(given, serial);
  const runs = new Runs(facts.requests, facts.isExcepted);
  runs.trustsNames = false;
  const together = runs.add(outcome);
  const orders: readonly Reference[] = [
    { order: A_THEN_B, run: runs.add(serial[0]), notMade: [] },
    { order: B_THEN_A, run: runs.add(serial[1]), notMade: [] },
  ];
  const references = [...orders];
  function* referenceOf(order: Order): Generator<Wanted, Reference, Outcome> {
    const run = runs.add(order.sides.length === 0 ? NOTHING : yield { order, repeat: 0 });
    return { order, run, notMade: SIDES.filter((side) => !order.sides.includes(side)) };
  }
  const comparison: Comparison = { runs, roles: facts.roles, together, orders: orders.map(({ run }) => run) };
  const fitting = (): readonly Reference[] =>
    references.filter(({ run }) => responsesFit(outcome, run.outcome));
  const differences = (some: readonly Reference[]): readonly Difference[] =>
    some.map(({ run, notMade }) => differenceOf(comparison, run, notMade));
  const isExplained = (): boolean => {
    const found = fitting().find(({ run, notMade }) => isNone(differenceOf(comparison, run, notMade), facts));
    if (found !== undefined && facts.onLeftOut !== undefined)
      leftOutOf(comparison, found.run, found.notMade).forEach(facts.onLeftOut);
    return found !== undefined;
  };

  if (isExplained()) return null;
  // A request that was refused or has failed may count as not made.
  const made = SIDES.filter((side) => hasSucceeded(outcome, side));
  if (made.length < SIDES.length) references.push(yield* referenceOf({ sides: made }));
  if (isExplained()) return null;
  if (facts.hasJobs) {
    const late: Reference[] = [];
    for (const { sides } of [A_THEN_B, B_THEN_A]) late.push(yield* referenceOf({ sides, isJobLate: true }));
    const mayExplain = (one: Reference): boolean =>
      responsesFit(outcome, one.run.outcome) && mayDifferInNoise(comparison, one);
    if (late.some(mayExplain) && (yield* hasJobReacted(comparison, fitting()))) references.push(...late);
    if (isExplained()) return null;
  }
  const isNeverRefused = serial.every((order) => SIDES.every((side) => hasSucceeded(order, side)));
  const asksAgain = facts.isIdempotent || (facts.isOverwrite === true && isNeverRefused);
  const isResent =
    facts.isRepeat === true && made.length === SIDES.length && !givesNewValue(outcome, facts.requests);
  const isRepeatable = (asksAgain || isResent) && fitting().length === 0;
  const candidates = (isRepeatable ? orders : fitting()).filter((one) => mayDifferInNoise(comparison, one));
  const [first] = candidates;
  for (let repeat = 1; repeat <= facts.repeats && first !== undefined; repeat += 1) {
    const counts = countsIn(comparison, first.run, first.notMade);
    for (const { order, run } of repeat === 1
      ? [{ order: null, run: together }, ...candidates]
      : candidates) {
      const again = order?.sides.length === 0 ? NOTHING : yield { order, repeat };
      if (!runs.addRepeat(run, again, counts)) return 'unsure';
    }
    if (isExplained()) return null;
  }
  runs.trustsNames = true;
  if (isExplained()) return null;
  const shown = { ...tableOf(comparison), orders: serial };
  if (differences(fitting()).includes('unread')) {
    const areas = withAll(
      [],
      [together, ...comparison.orders].flatMap(({ items }) => items.map(({ area }) => area)),
    );
    return { differs: 'unread', ...shown, unread: areas.filter((area) => !isAmong(area, facts.roles.read)) };
  }
  if (fitting().length > 0) return { differs: 'read', ...shown };
  // A second payment is no harmless repeat, even if no request of the workload reads payments.
  const isHarmless = (one: Difference): boolean =>
    one === 'none' || (one === 'unread' && (asksAgain || shown.differing.every(({ area }) => isLog(area))));
  return { differs: isRepeatable && differences(orders).some(isHarmless) ? 'repeat' : 'responses', ...shown };
}

function tableOf(comparison: Comparison): Pick<Race, 'rows' | 'differing' | 'links'> {
  const rows = rowsOf(comparison);
  const links =
    rows.length > 0
      ? []
      : [
          `Each order has the same rows, but not these references between them: ${linksIn(comparison).join(', ')}`,
        ];
  return { rows, differing: differingIn(rows, comparison.roles), links };
}

/** A success counts as a refusal if it wrote nothing, and in both orders it writes and has another body. */
function withRefusals(together: Outcome, orders: readonly Outcome[]): Outcome {
  const gistOf = (body: string): string => body.replace(/[\w+/=.-]*\d[\w+/=.-]*/g, '');
  const writesIn = ({ steps }: Outcome, side: number): boolean =>
    steps.some(({ owner, commits }) => owner === side && commits.length > 0);
  const responses = together.responses.map((response, side): Response | null => {
    if (response?.result !== 'succeeded' || writesIn(together, side)) return response;
    const isOwn = orders.every(
      (order) => writesIn(order, side) && gistOf(responseIn(order, side).body) !== gistOf(response.body),
    );
    return isOwn ? { ...response, result: 'refused' } : response;
  });
  return { ...together, responses };
}

/** A late job is an excuse only if it has reacted to the request that overtook it. */
function* hasJobReacted(
  comparison: Comparison,
  fitting: readonly Reference[],
): Generator<Wanted, boolean, Outcome> {
  const {
    together: { outcome },
    roles,
  } = comparison;
  const differsOnlyInPayloads = fitting.some(
    ({ run, notMade }) => differenceOf({ ...comparison, ignoresPayloads: true }, run, notMade) === 'none',
  );
  if (differsOnlyInPayloads || (fitting.length > 0 && readsAfterHold(outcome))) return true;
  const alone: Outcome[] = [];
  for (const side of SIDES) alone.push(yield { order: { sides: [side] }, repeat: 0 });
  return jobWrites([outcome], roles) !== jobWrites(alone, roles);
}

/** Whether a held job has gone on to look up what a request wrote meanwhile. */
function readsAfterHold({ steps, hit, hitUntilUs }: Outcome): boolean {
  if (hit?.owner !== 'job') return false;
  const written = areasIn(
    steps.filter(({ owner, takenUs }) => typeof owner === 'number' && takenUs > hit.answeredUs),
    'commits',
  );
  const later = steps.filter(
    ({ owner, isLookup, takenUs }) => owner === 'job' && isLookup && takenUs >= hitUntilUs,
  );
  return common(areasIn(later, 'reads'), written).length > 0;
}

function jobWrites(outcomes: readonly Outcome[], { queues }: Roles): string {
  const writes = outcomes.flatMap(({ steps }) =>
    steps.filter(({ owner, commits }) => owner === 'job' && commits.some((area) => !queues.includes(area))),
  );
  return writes
    .map(({ name }) => name)
    .sort()
    .join('\n');
}

function responsesFit(together: Outcome, reference: Outcome): boolean {
  const fits = (own: Response, other: Response | null): boolean => {
    if (own.result === 'failed') return true;
    if (own.result === 'refused' && other?.result !== 'succeeded') return true;
    return own.status === other?.status;
  };
  return together.responses.every((_, side) =>
    fits(responseIn(together, side), reference.responses[side] ?? null),
  );
}

/** A repeat can explain other values, but no further row. */
function mayDifferInNoise(comparison: Comparison, { run, notMade }: Reference): boolean {
  const { runs, roles, together } = comparison;
  const counts = countsIn(comparison, run, notMade);
  const [own, other] = [together, run].map((one) =>
    shapeOf(
      readAmong(one.items, runs.viewOf(one), roles).filter(
        (item) => counts(item) && !roles.caches.includes(item.area),
      ),
    ),
  );
  return own === other;
}
