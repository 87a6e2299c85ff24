/**
 * The rule for two requests: together they must do what they do one after the other, in some order. This is
 * linearizability with the application as its own model (Burckhardt et al., Line-Up, PLDI 2010).
 *
 * The rule asks for the runs that it needs, so trials on restored data and fresh runs are judged by the same
 * code.
 */
import { common, isAmong } from './areas.ts';
import { isLog, onlyTells } from './bookkeeping.ts';
import { countsIn, differenceOf, readAmong, type Comparison, type Difference } from './compare.ts';
import type { IsExcepted, Item } from './items.ts';
import { leftOutOf, type LeftOut } from './left-out.ts';
import { Runs, shapeOf, type Run } from './noise.ts';
import { causedSteps, hasSucceeded, responseIn, type Outcome, type Response, type Side } from './outcome.ts';
import { givesNewValue } from './repeats.ts';
import type { Roles } from './roles.ts';
import { areasIn, isDeadlock, namesOfSteps } from './steps.ts';
import { differingIn, isLoss, linksIn, rowsOf, type Row } from './table.ts';
import { tokensOf } from './tokens.ts';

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
  /**
   * That request only ends something, such as a login. Plain words in its response then give nothing away.
   */
  readonly isEnding?: boolean;
  /** Both replace the same thing. That is a repeat, too, unless an order refuses one of them. */
  readonly isOverwrite?: boolean;
  readonly hasJobs: boolean;
  /** How often an order is repeated before its values count. One repeat may draw the same values. */
  readonly repeats: number;
  /** Data that no request reads does not count. That saves the repeats which it would need. */
  readonly ignoresUnread?: boolean;
  /** A server error counts only by the data that it leaves. */
  readonly allowsErrors?: boolean | undefined;
  readonly onTrial?: Comparison['onTrial'];
  /** Told of the differences that did not count, if an order explains the outcome. */
  readonly onLeftOut?: ((leftOut: LeftOut) => void) | undefined;
}

export interface Race {
  /**
   * - `responses`: no order gives these responses.
   * - `read`, `unread`: data differs that requests read, or only other data.
   * - `bookkeeping`: only numbers differ that may be versions or durations.
   * - `repeat`: B only repeats A, and only a status differs.
   * - `error`: a request fails as it does in no order, and leaves nothing behind.
   */
  readonly differs: 'responses' | 'read' | 'unread' | 'bookkeeping' | 'repeat' | 'error';
  /** The request that fails as it does in no order. */
  readonly failed?: Side | undefined;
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

/** All that the explanations of one run together share. */
interface Judged extends Pick<Race, 'failed'> {
  readonly comparison: Comparison;
  readonly facts: RaceFacts;
  readonly orders: readonly Reference[];
}

type Asking<Result> = Generator<Wanted, Result, Outcome>;
/** @param fitting the references so far whose responses fit. @returns further ones */
type Explanation = (race: Judged, fitting: readonly Reference[]) => Asking<readonly Reference[] | 'unsure'>;

/**
 * How much harm a race shows, from 0 for a warning. Then come other times, other values, other amounts, and
 * other rows or responses.
 */
export function weightOf(race: Race): number {
  const { differs, differing, failed } = race;
  if (!isHarmful(race)) return 0;
  if (differs === 'responses' || failed !== undefined || differing.some(({ counts }) => counts)) return 4;
  const others = differing.filter(
    ({ cells }) =>
      !cells.every((cell) => cell.includes('<time>') || tokensOf(cell).some(({ type }) => type === 'time')),
  );
  return others.some(isLoss) ? 3 : others.length > 0 ? 2 : 1;
}

export function isHarmful({ differs }: Race): boolean {
  return differs === 'responses' || differs === 'read';
}

/** Whether this one order plainly explains the outcome. If not, `judgeRace` must decide. */
export function fitsOrder(outcome: Outcome, order: Outcome, facts: RaceFacts): boolean {
  const { roles, onTrial = [] } = facts;
  // The comparison leaves out what a step writes that no order has. The other order may have it.
  const usual = [...onTrial, ...namesOfSteps(order.steps)];
  const hasOwnWrite = causedSteps(outcome).some(
    ({ name, writes }) => writes.length > 0 && !usual.includes(name),
  );
  if (hasOwnWrite || failedOnlyIn(outcome, [order]) !== undefined || !responsesFit(outcome, order))
    return false;
  const runs = new Runs(facts.requests, facts.isExcepted);
  const together = runs.add(outcome);
  const reference = runs.add(order);
  return isNone(differenceOf({ runs, roles, together, orders: [reference], onTrial }, reference, []), facts);
}

/**
 * @returns null if an order explains the outcome; `unsure` if repeats of one run differ in more than values
 */
export function* judgeRace(given: Outcome, facts: RaceFacts): Asking<Race | 'unsure' | null> {
  const serial = [yield { order: A_THEN_B, repeat: 0 }, yield { order: B_THEN_A, repeat: 0 }] as const;
  const outcome = withRefusals(given, serial);
  const { roles, onTrial } = facts;
  const runs = new Runs(facts.requests, facts.isExcepted);
  const together = runs.add(outcome);
  const orders = serial.map((order, first): Reference => ({
    order: first === 0 ? A_THEN_B : B_THEN_A,
    run: runs.add(order),
    notMade: [],
  }));
  const comparison: Comparison = { runs, roles, together, orders: orders.map(({ run }) => run), onTrial };
  const failed = facts.allowsErrors === true ? undefined : failedOnlyIn(outcome, serial);
  const race: Judged = { comparison, facts, orders, failed };
  // The explanations that need the fewest runs come first.
  const repeats = Array.from({ length: facts.repeats }, (_, i) => repeated(1 + i));
  let fitting: readonly Reference[] = [];
  for (const explain of [byOrders, withoutRefused, byLateJobs, ...repeats]) {
    const further = yield* explain(race, fitting);
    if (further === 'unsure') return further;
    fitting = [...fitting, ...further.filter(({ run }) => responsesFit(outcome, run.outcome, failed))];
    const found = fitting.find(({ run, notMade }) =>
      isNone(differenceOf(comparison, run, notMade), failed === undefined ? facts : {}),
    );
    if (found === undefined) continue;
    if (facts.onLeftOut !== undefined)
      leftOutOf(comparison, found.run, found.notMade).forEach(facts.onLeftOut);
    return failed === undefined ? null : { differs: 'error', failed, ...tableOf(comparison), orders: serial };
  }
  const table = tableOf(comparison);
  const areas = [together, ...comparison.orders].flatMap(({ items }) => items.map(({ area }) => area));
  const differs = kindOfDifference(race, fitting, table.differing);
  const unread = [...new Set(areas)].filter((area) => !isAmong(area, roles.read));
  return { differs, failed, ...table, orders: serial, ...(differs === 'unread' && { unread }) };
}

function isNone(
  difference: Difference,
  { ignoresUnread = false }: Pick<RaceFacts, 'ignoresUnread'>,
): boolean {
  return difference === 'none' || (difference !== 'read' && ignoresUnread);
}

/** A status 503 tells its caller to try again, and a deadlock is a finding of its own. */
function failedOnlyIn({ responses, steps }: Outcome, orders: readonly Outcome[]): Side | undefined {
  return SIDES.find((side) => {
    const status = responses[side]?.status ?? '';
    const isError = /^(5\d\d|gRPC (2|13))$/.test(status) && status !== '503' && !steps.some(isDeadlock);
    return isError && orders.every((order) => order.responses[side]?.status !== status);
  });
}

function* byOrders({ orders }: Judged): ReturnType<Explanation> {
  return orders;
}

/** A request that was refused or has failed may count as not made. */
function* withoutRefused({ comparison }: Judged): ReturnType<Explanation> {
  const sides = SIDES.filter((side) => hasSucceeded(comparison.together.outcome, side));
  return sides.length < SIDES.length ? [yield* referenceOf(comparison, { sides })] : [];
}

function* byLateJobs({ comparison, facts }: Judged, fitting: readonly Reference[]): ReturnType<Explanation> {
  if (!facts.hasJobs) return [];
  const late: Reference[] = [];
  for (const { sides } of [A_THEN_B, B_THEN_A])
    late.push(yield* referenceOf(comparison, { sides, isJobLate: true }));
  const mayExplain = (reference: Reference): boolean =>
    responsesFit(comparison.together.outcome, reference.run.outcome) &&
    mayDifferInNoise(comparison, reference);
  return late.some(mayExplain) && (yield* hasJobReacted(comparison, fitting)) ? late : [];
}

/** A repeat adds no reference. It tells the comparison which values are chance. */
function repeated(repeat: number): Explanation {
  return function* (race, fitting) {
    const { comparison } = race;
    const references = fitting.length === 0 && mayOnlyRepeat(race) ? race.orders : fitting;
    const candidates = references.filter((reference) => mayDifferInNoise(comparison, reference));
    const [first] = candidates;
    if (first === undefined) return [];
    const counts = countsIn(comparison, first.run, first.notMade);
    const trial = repeat === 1 ? [{ order: null, run: comparison.together }] : [];
    for (const { order, run } of [...trial, ...candidates]) {
      const again = order?.sides.length === 0 ? NOTHING : yield { order, repeat };
      if (!comparison.runs.addRepeat(run, again, counts)) return 'unsure';
    }
    return [];
  };
}

function* referenceOf({ runs }: Comparison, order: Order): Asking<Reference> {
  const run = runs.add(order.sides.length === 0 ? NOTHING : yield { order, repeat: 0 });
  return { order, run, notMade: SIDES.filter((side) => !order.sides.includes(side)) };
}

/** @param fitting the references with the responses of the run together. None has its data */
function kindOfDifference(
  race: Judged,
  fitting: readonly Reference[],
  differing: readonly Row[],
): Race['differs'] {
  const { comparison, facts, orders, failed } = race;
  const { roles, together } = comparison;
  const differencesTo = (references: readonly Reference[]): readonly Difference[] =>
    references.map(({ run, notMade }) => differenceOf(comparison, run, notMade));
  // A second payment does harm, even if no request of the workload reads payments.
  const isHarmless = (item: Item): boolean =>
    differing.every(({ area }) => area !== item.area) ||
    isAmong(item.area, roles.read) ||
    onlyTells(item, together, facts.requests, roles);
  if (fitting.length === 0) {
    const differences = mayOnlyRepeat(race) ? differencesTo(orders) : [];
    const isExcused =
      differences.some((difference) => difference !== 'read') &&
      (asksAgain(race) || together.items.every(isHarmless));
    return differences.includes('none') || isExcused ? 'repeat' : 'responses';
  }
  const least = differencesTo(fitting).find(
    (difference) => difference === 'unread' || difference === 'bookkeeping',
  );
  if (least === undefined || failed === undefined) return least ?? 'read';
  const left = areasIn(
    together.outcome.steps.filter(({ owner }) => owner === failed),
    'commits',
  );
  const isBook = (area: string): boolean =>
    isLog(area, roles) ||
    isAmong(area, [...roles.read, ...roles.incidental, ...roles.queues, ...roles.caches]);
  // Data that requests read does not differ here.
  return together.items.every(({ area, isTemporary }) => !left.includes(area) || isTemporary || isBook(area))
    ? 'error'
    : 'read';
}

function asksAgain({ facts, orders }: Judged): boolean {
  const isNeverRefused = orders.every(({ run }) => SIDES.every((side) => hasSucceeded(run.outcome, side)));
  return facts.isIdempotent || (facts.isOverwrite === true && isNeverRefused);
}

/** Whether it does no harm that both succeed, as long as the data is that of one order. */
function mayOnlyRepeat(race: Judged): boolean {
  const { comparison, facts, orders } = race;
  const { outcome } = comparison.together;
  const logsOut = orders.some(({ run }) =>
    run.outcome.responses.some((response) => response?.status === '401'),
  );
  const isResent = facts.isRepeat === true && SIDES.every((side) => hasSucceeded(outcome, side));
  return (
    asksAgain(race) ||
    (isResent && !givesNewValue(outcome, facts.requests, facts.isEnding === true || logsOut))
  );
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
function* hasJobReacted(comparison: Comparison, fitting: readonly Reference[]): Asking<boolean> {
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

/** @param failed it fits only a reference in which it does nothing. Any other failed request fits each */
function responsesFit(together: Outcome, reference: Outcome, failed?: Side): boolean {
  return together.responses.every((_, side) => {
    const { result, status } = responseIn(together, side);
    if (result === 'failed' && side !== failed) return true;
    return (
      status === reference.responses[side]?.status ||
      (result !== 'succeeded' && !hasSucceeded(reference, side))
    );
  });
}

/** A repeat can explain other values, but no further row. */
function mayDifferInNoise(comparison: Comparison, { run, notMade }: Reference): boolean {
  const { runs, roles, together } = comparison;
  const counts = countsIn(comparison, run, notMade);
  const [own, other] = [together, run].map((compared) =>
    shapeOf(
      readAmong(compared.items, runs.viewOf(compared), roles).filter(
        (item) => counts(item) && !roles.caches.includes(item.area),
      ),
    ),
  );
  return own === other;
}
