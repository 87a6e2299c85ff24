/**
 * Decides whether two overlapping requests, A and B, have raced. The rule is that their responses, and the
 * data that they leave, must equal those of A followed by B, or of B followed by A. For example, two
 * overlapping bookings of the last seat must not both succeed, because the second one is refused in either
 * serial order. This is linearizability with the application as its own model (Burckhardt et al., Line-Up,
 * PLDI 2010).
 *
 * In this file, the run in which A and B overlap is called `together`, and a run that it is compared with is
 * a *reference*. A *side* is the number of a request (0 for A, 1 for B), and an *area* is a table, a
 * collection, a group of keys or an outside service.
 *
 * `checkRace` runs nothing itself. It is a generator that yields each run that it needs, and receives that
 * run's outcome. The caller can therefore make those runs on restored data or in fresh simulations.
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

/** A serial run, which sends the requests in `sides` one after the other. It may leave out A, B or both. */
export interface Order {
  readonly sides: readonly Side[];
  /**
   * The background job of the first request stays in its queue until the second request has run. By default,
   * the job runs between the two requests.
   */
  readonly isJobLate?: true;
}

/** A run that `checkRace` asks its caller to make. */
export interface Wanted {
  /** The serial order to run, or null to run the overlapping requests again. */
  readonly order: Order | null;
  /** 0 for the first run of this order. Later ones use other random numbers and another clock. */
  readonly repeat: number;
}

/** What the caller knows about the two requests, and how strict the comparison should be. */
export interface RaceFacts {
  readonly roles: Roles;
  readonly isExcepted: IsExcepted;
  /** The texts of A and B, which show what values came from the requests and were not generated. */
  readonly requests: readonly string[];
  /** B asks for the same final state as A, as a repeated PUT or DELETE does. Both may then succeed. */
  readonly isIdempotent: boolean;
  /** A and B are the same request from the same user, as after a double click. */
  readonly isRepeat?: boolean;
  /**
   * The repeated request only ends something, as a logout does. Plain words in its response, such as
   * "Goodbye", then do not count as a value that was handed out twice.
   */
  readonly isEnding?: boolean;
  /**
   * A and B overwrite the same resource. They are then treated as idempotent, unless a serial order refuses
   * one of them, which shows that the application means to allow only one.
   */
  readonly isOverwrite?: boolean;
  /** A request starts a background job, so a job that runs late may explain the outcome. */
  readonly hasJobs: boolean;
  /**
   * How often a reference is repeated, at most, to find out which of its values are random. A single repeat
   * may produce the same random value by chance.
   */
  readonly repeats: number;
  /**
   * Ignore differences that would only be warnings, such as those in a table that no request reads. This
   * saves the repeats that would be needed to confirm them.
   */
  readonly ignoresUnread?: boolean;
  /** Do not report a server error as such. The data that the failed request leaves is still compared. */
  readonly allowsErrors?: boolean | undefined;
  readonly onTrial?: Comparison['onTrial'];
  /** If a reference explains the outcome, this is called for each difference that the comparison ignored. */
  readonly onLeftOut?: ((leftOut: LeftOut) => void) | undefined;
}

/** How the overlapping run differs from the serial orders. */
export interface Race {
  /**
   * The kind of difference. Only `responses` and `read` are violations; the others are warnings.
   * - `responses`: no serial order gives these responses.
   * - `read`: data differs that some request reads, or a failed request has left a lasting write.
   * - `unread`: only data differs that no request reads.
   * - `bookkeeping`: only numbers differ that may be version numbers or durations.
   * - `repeat`: B only repeats A, and a status differs without harm to the data, as when two DELETEs of one
   *   row both return 200.
   * - `error`: a request gets a server error that it gets in no serial order, but leaves no wrong data.
   */
  readonly differs: 'responses' | 'read' | 'unread' | 'bookkeeping' | 'repeat' | 'error';
  /** The request that got a server error which it gets in neither serial order. */
  readonly failed?: Side | undefined;
  /** The rows of the report's table. Each has three cells: overlapping, A then B, and B then A. */
  readonly rows: readonly Row[];
  /** The rows in which the overlapping run differs from the serial order that is most like it. */
  readonly differing: readonly Row[];
  /** If `rows` is empty, a sentence which says that only the references between stored rows differ. */
  readonly links: readonly string[];
  /** The outcomes of A followed by B, and of B followed by A. */
  readonly orders: readonly [Outcome, Outcome];
  /** Set if `differs` is `unread`: the areas that one of the runs changed, and that no request reads. */
  readonly unread?: readonly string[];
}

const SIDES: readonly Side[] = [0, 1];
export const A_THEN_B: Order = { sides: [0, 1] };
export const B_THEN_A: Order = { sides: [1, 0] };

/** The outcome of a serial run without any request. It needs no simulation. */
const NOTHING: Outcome = { responses: [null, null], changes: [], steps: [], hit: null, hitUntilUs: 0 };

/** A serial run that may explain the overlapping one. `notMade` lists the requests that it leaves out. */
interface Reference {
  readonly order: Order;
  readonly run: Run;
  readonly notMade: readonly Side[];
}

/** The state that all attempts to explain one overlapping run share. */
interface RaceCheck extends Pick<Race, 'failed'> {
  readonly comparison: Comparison;
  readonly facts: RaceFacts;
  readonly orders: readonly Reference[];
}

/** A computation that yields the runs that it needs, and is resumed with the outcome of each. */
type Asking<Result> = Generator<Wanted, Result, Outcome>;
/**
 * One attempt to explain the overlapping run without a bug.
 * @param fitting the references so far whose responses match those of the overlapping run
 * @returns further references to compare with
 */
type Explanation = (
  race: RaceCheck,
  fitting: readonly Reference[],
) => Asking<readonly Reference[] | 'unsure'>;

/**
 * Ranks a race by its harm, so that the worst of several can be reported:
 * - 0: it is only a warning.
 * - 1: only timestamps differ.
 * - 2: other values differ.
 * - 3: an amount or a list differs, as after a lost update.
 * - 4: the responses or the number of rows differ, or a request got a server error.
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

/**
 * A cheap test of whether one serial run explains the overlapping run, without any further runs. False does
 * not prove a race: `checkRace` must then decide.
 */
export function fitsOrder(outcome: Outcome, order: Outcome, facts: RaceFacts): boolean {
  const { roles, onTrial = [] } = facts;
  // The comparison excuses the writes of a statement that no serial order sends, such as a refund. Here only
  // one order is known, and the other one may send that statement, so such a write cannot be excused yet.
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
 * Compares the outcome of two overlapping requests with serial runs, until one of them explains it.
 * @returns null if a serial run explains the outcome, and otherwise the race. `unsure` means that a run and
 *   its repeat differ in their statuses or in which data they change, so that no comparison can be trusted.
 */
export function* checkRace(given: Outcome, facts: RaceFacts): Asking<Race | 'unsure' | null> {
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
  const race: RaceCheck = { comparison, facts, orders, failed };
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

/** Whether a difference is too small to report. */
function isNone(
  difference: Difference,
  { ignoresUnread = false }: Pick<RaceFacts, 'ignoresUnread'>,
): boolean {
  return difference === 'none' || (difference !== 'read' && ignoresUnread);
}

/**
 * Finds a request that got a server error in the overlapping run, and not that status in any serial order. A
 * 503 does not count, because it asks the caller to try again. Errors in a run with a deadlock do not count
 * either, because the deadlock is reported as a finding of its own.
 */
function failedOnlyIn({ responses, steps }: Outcome, orders: readonly Outcome[]): Side | undefined {
  return SIDES.find((side) => {
    const status = responses[side]?.status ?? '';
    const isError = /^(5\d\d|gRPC (2|13))$/.test(status) && status !== '503' && !steps.some(isDeadlock);
    return isError && orders.every((order) => order.responses[side]?.status !== status);
  });
}

/** The first explanation: the overlapping run equals A followed by B, or B followed by A. */
function* byOrders({ orders }: RaceCheck): ReturnType<Explanation> {
  return orders;
}

/**
 * An application may refuse a request because of a conflict, for example with 409 after an optimistic lock
 * has failed. The outcome is then correct if it equals a run without the requests that did not succeed.
 */
function* withoutRefused({ comparison }: RaceCheck): ReturnType<Explanation> {
  const sides = SIDES.filter((side) => hasSucceeded(comparison.together.outcome, side));
  return sides.length < SIDES.length ? [yield* referenceOf(comparison, { sides })] : [];
}

/** Explains the outcome by a background job that ran only after the other request. See `hasJobReacted`. */
function* byLateJobs(
  { comparison, facts }: RaceCheck,
  fitting: readonly Reference[],
): ReturnType<Explanation> {
  if (!facts.hasJobs) return [];
  const late: Reference[] = [];
  for (const { sides } of [A_THEN_B, B_THEN_A])
    late.push(yield* referenceOf(comparison, { sides, isJobLate: true }));
  const mayExplain = (reference: Reference): boolean =>
    responsesFit(comparison.together.outcome, reference.run.outcome) &&
    mayDifferInNoise(comparison, reference);
  return late.some(mayExplain) && (yield* hasJobReacted(comparison, fitting)) ? late : [];
}

/**
 * Repeats the references that differ from the overlapping run only in values, with other random numbers and
 * another clock. This adds no reference, but a value that changes in a repeat, such as a generated code, is
 * random, and the next comparison ignores it. The first round also repeats the overlapping run.
 */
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

/**
 * Classifies a race, after no reference has explained it.
 * @param fitting the references whose responses match those of the overlapping run, although their data does
 *   not
 */
function kindOfDifference(
  race: RaceCheck,
  fitting: readonly Reference[],
  differing: readonly Row[],
): Race['differs'] {
  const { comparison, facts, orders, failed } = race;
  const { roles, together } = comparison;
  const differencesTo = (references: readonly Reference[]): readonly Difference[] =>
    references.map(({ run, notMade }) => differenceOf(comparison, run, notMade));
  // Data that no request reads can still matter: a second row in `payments` is a double charge. Such data is
  // harmless only if it merely describes other data, as a log does. Data that requests read is compared
  // below.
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
  // The data that requests read is correct here. The race is still a violation if the failed request has left
  // a lasting write elsewhere, such as a payment row for an order that it never created.
  return together.items.every(({ area, isTemporary }) => !left.includes(area) || isTemporary || isBook(area))
    ? 'error'
    : 'read';
}

/** Whether B only asks for the state that A asks for. See `isIdempotent` and `isOverwrite` in `RaceFacts`. */
function asksAgain({ facts, orders }: RaceCheck): boolean {
  const isNeverRefused = orders.every(({ run }) => SIDES.every((side) => hasSucceeded(run.outcome, side)));
  return facts.isIdempotent || (facts.isOverwrite === true && isNeverRefused);
}

/**
 * Whether both requests may succeed even if a serial order refuses the second, as long as the data is right.
 * That is so for idempotent requests. It is also so for a double click, unless a response hands out a new
 * value, such as a token. A 401 in a serial order suggests a logout, so plain words are then allowed in the
 * responses.
 */
function mayOnlyRepeat(race: RaceCheck): boolean {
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

/**
 * Some applications refuse a request with status 200 and a body such as `{"error":"busy"}`. This function
 * marks such a response as refused. It recognises one by two signs: the request committed nothing, although
 * it commits in both serial orders, and its body differs from both of theirs in more than numbers and ids.
 */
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

/**
 * Request A's background job may legally run after request B. Accept that order as an explanation only if B
 * affected the job: the job read B's write, or the jobs made other writes than they do when each request runs
 * alone. A job that ignores B, for example by shipping an order that B has cancelled, is a bug. The order is
 * also accepted if only the contents of requests to outside services differ.
 */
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

/** Whether a job that the trial paused went on to look up an area that a request wrote during the pause. */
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

/** The names of the jobs' writes, as one text that can be compared. Writes to their queues are left out. */
function jobWrites(outcomes: readonly Outcome[], { queues }: Roles): string {
  const writes = outcomes.flatMap(({ steps }) =>
    steps.filter(({ owner, commits }) => owner === 'job' && commits.some((area) => !queues.includes(area))),
  );
  return writes
    .map(({ name }) => name)
    .sort()
    .join('\n');
}

/**
 * Whether each request got the same status in both runs, or succeeded in neither. A request that failed, for
 * example with a timeout, matches any reference, because its caller cannot know what was done.
 * @param failed the request with a server error that no serial order has. It is the exception, and matches
 *   only a reference in which it does not succeed
 */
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

/**
 * Whether random values could account for the difference between the overlapping run and a reference. That
 * needs the same shape of changes in both: chance can explain another id, but not an additional row.
 */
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
