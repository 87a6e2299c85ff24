/** Decides whether a proposed fix removes a race and still lets the requests succeed. */
import {
  causedSteps,
  hasSucceeded,
  responseIn,
  stepsOfFirst,
  type Outcome,
  type Side,
} from '../../../../properties/backends/atomic/outcome.ts';
import { A_THEN_B, B_THEN_A } from '../../../../properties/backends/atomic/race.ts';
import type { Loser } from '../../../../properties/programs/data/fixes.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { race } from '../kinds/race/race.ts';
import { holdsOf } from '../search/holds.ts';
import type { Asking, TrialChecker } from '../search/kind.ts';
import { hasTwoReplicas, type PairSchedule, type PairTrial } from '../search/pairs.ts';
import { effectsOf, firstDifference, type Effects } from './effects.ts';

/** The race without a fix. */
export interface Unfixed {
  readonly orders: readonly Effects[];
  readonly isHarmful: boolean;
}

export type FixVerdict =
  /** `loser.error` is the message of the database. */
  | { readonly verdict: 'helps'; readonly loser: Loser | null; readonly caution?: string }
  | { readonly verdict: 'in-vain' | 'undecided'; readonly why: string };

const SIDES: readonly Side[] = [0, 1];
const NAMES = 'AB';

/** @returns null if the race does not show. A trial with a fix would then say nothing */
export function* observeUnfixed(trial: PairTrial, checker: TrialChecker): Asking<PairTrial, Unfixed | null> {
  const orders = effectsOfOrders(yield* runOrders(trial, 0));
  const verdict = yield* race.verdict(trial, yield trial, checker);
  return verdict.state === 'found' ? { orders, isHarmful: verdict.isHarmful } : null;
}

export function* checkFix(
  trial: PairTrial,
  unfixed: Unfixed,
  checker: TrialChecker,
): Asking<PairTrial, FixVerdict> {
  const changed = firstDifference(unfixed.orders, effectsOfOrders(yield* runOrders(trial, 0)));
  if (changed !== null) return { verdict: 'in-vain', why: changed };
  const outcomes: Outcome[] = [];
  // The first orders may have steps that never come again, such as a read that fills a cache.
  for (const overlap of overlapsOf(trial, yield* runOrders(trial, 1), checker)) {
    const outcome = yield overlap;
    const verdict = yield* race.verdict(overlap, outcome, checker);
    const when = whenOf(overlap.schedule, outcome);
    if (verdict.state === 'found' && (verdict.isHarmful || !unfixed.isHarmful))
      return { verdict: 'in-vain', why: `the race remains ${when}` };
    const flaw = flawOf(outcome);
    if (flaw !== null) return { verdict: 'in-vain', why: `${flaw} ${when}` };
    if (verdict.state === 'undecided') return { verdict: 'undecided', why: verdict.why };
    if (hasMissedHold(overlap.schedule, outcome))
      return { verdict: 'undecided', why: 'a request did not reach a step at which it must be held' };
    outcomes.push(outcome);
  }
  if (!outcomes.some(hasOverlapped)) return { verdict: 'undecided', why: 'the requests did not overlap' };
  return { verdict: 'helps', loser: loserOf(outcomes) };
}

function* runOrders(trial: PairTrial, repeat: number): Asking<PairTrial, readonly Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const order of [A_THEN_B, B_THEN_A])
    outcomes.push(yield { ...trial, repeat, schedule: { type: 'order', order } });
  return outcomes;
}

function effectsOfOrders(orders: readonly Outcome[]): readonly Effects[] {
  return orders.flatMap((outcome, first) =>
    [first, 1 - first].map((side) =>
      effectsOf(
        `in the order ${NAMES[first]} then ${NAMES[1 - first]}, ${NAMES[side]}`,
        responseIn(outcome, side).status,
        outcome.steps.filter(({ owner }) => owner === side || owner === 'job'),
      ),
    ),
  );
}

/** The trial of the finding, then each hold of each request, and both at once. */
function overlapsOf(
  trial: PairTrial,
  orders: readonly Outcome[],
  checker: TrialChecker,
): readonly PairTrial[] {
  const held = orders.flatMap((order, first) => {
    const own = stepsOfFirst(order, first);
    const others = orders.flatMap(causedSteps).filter(({ owner }) => owner !== first);
    const beforeWrites = holdsOf(own, others, checker.roles, false);
    const afterData = holdsOf(own, others, checker.roles, true).filter(({ meetsData }) => meetsData);
    return [...beforeWrites, ...afterData].map(({ hold }): PairSchedule => ({
      type: 'overlap',
      first,
      hold,
    }));
  });
  const schedules: readonly PairSchedule[] = [
    trial.schedule,
    ...held,
    { type: 'overlap', first: 0, hold: null },
  ];
  // On one replica, a lock in its memory may hide what the fix leaves open.
  const placements = hasTwoReplicas(trial.case, checker.hosts) ? [trial.isOnOne, false] : [trial.isOnOne];
  return [...new Set(placements)].flatMap((isOnOne) =>
    firstOfEach(schedules, (schedule) => JSON.stringify(schedule)).map((schedule) => ({
      ...trial,
      schedule,
      isOnOne,
    })),
  );
}

function whenOf(schedule: PairSchedule, { hit }: Outcome): string {
  if (schedule.type !== 'overlap' || hit === null) return 'when both start at once';
  const where = schedule.hold?.isInside === true ? 'inside' : 'after';
  return `when ${NAMES[schedule.first]} is held ${where} ${hit.facts.shape}`;
}

/** A race is also gone if nothing works any more. */
function flawOf(outcome: Outcome): string | null {
  if (!SIDES.some((side) => hasSucceeded(outcome, side))) return 'neither request succeeds';
  const silent = SIDES.find((side) => responseIn(outcome, side).status === 'no response');
  if (silent === undefined) return null;
  const error = errorOf(outcome, silent);
  return `${NAMES[silent]} gets no response${error === undefined ? '' : ` after the error "${error}"`}`;
}

function errorOf({ steps }: Outcome, side: Side): string | undefined {
  return steps.find(({ owner, error }) => owner === side && error !== undefined)?.error;
}

/** A statement that changes no row has no place to stop inside. */
function hasMissedHold(schedule: PairSchedule, { hit }: Outcome): boolean {
  return (
    schedule.type === 'overlap' && schedule.hold !== null && schedule.hold.isInside !== true && hit === null
  );
}

/** Whether the other request has reached a server during the hold. */
function hasOverlapped({ hit, hitUntilUs, steps }: Outcome): boolean {
  return (
    hit !== null &&
    steps.some(
      ({ owner, takenUs }) =>
        typeof owner === 'number' && owner !== hit.owner && takenUs >= hit.takenUs && takenUs < hitUntilUs,
    )
  );
}

/** The worst that a request gets at any hold. */
function loserOf(outcomes: readonly Outcome[]): Loser | null {
  const all = outcomes.flatMap((outcome) =>
    SIDES.map((side) => ({ outcome, side, ...responseIn(outcome, side) })),
  );
  const worst =
    all.find(({ result }) => result === 'failed') ?? all.find(({ result }) => result === 'refused');
  if (worst === undefined) return null;
  const { outcome, side, status, result } = worst;
  const error = errorOf(outcome, side);
  return {
    request: NAMES.charAt(side),
    status,
    ...(result === 'failed' && error !== undefined && { error }),
  };
}
