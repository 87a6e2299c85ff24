/** Shared by race tests with two participants: overlapped and serial schedules, and their comparison. */
import type { Outcome, Side } from '../../../../properties/backends/atomic/outcome.ts';
import {
  checkRace,
  type Order,
  type Race,
  type RaceFacts,
} from '../../../../properties/backends/atomic/race.ts';
import type { Case, Hold, Request, Trial } from '../plan/trial.ts';
import type { Hosts } from '../world/hosts.ts';
import { afterLoss, type Move } from '../world/moves.ts';
import { requestOf, sentTo } from './cases.ts';
import type { Asking, TrialChecker } from './kind.ts';

export type PairSchedule =
  /** The references. `loses`: as in an overlap, the first participant loses the race of its case. */
  | { readonly type: 'order'; readonly order: Order; readonly loses?: true }
  /** One participant is held while the other runs. Without a hold, both start at the same moment. */
  | { readonly type: 'overlap'; readonly first: Side; readonly hold: Hold | null };

export type PairTrial<C extends Case = Case<Request>> = Trial<C, PairSchedule>;

/**
 * Repeats tell random values from others. One may draw the same values again, and in fresh worlds it is
 * expensive.
 */
const REPEATS = { restoring: 3, fresh: 1 };
/** Variants that are so far apart have the same clock, but other ids. */
const SAME_CLOCK = 100;

/** @param between the move between the participants of an order */
export function pairMoves(
  schedule: PairSchedule,
  start: (side: Side) => Move,
  between: Move = { type: 'settle' },
): readonly Move[] {
  const held = (first: Side, at: Hold | 'job'): readonly Move[] => [
    { type: 'hold', at },
    start(first),
    { type: 'await-hold' },
    start(1 - first),
    { type: 'await-overtaking' },
    { type: 'release' },
  ];
  if (schedule.type === 'overlap') {
    const { first, hold } = schedule;
    return hold === null ? [start(first), start(1 - first)] : held(first, hold);
  }
  const [first, second] = schedule.order.sides;
  if (first === undefined) return [];
  if (schedule.order.isJobLate === true) return held(first, 'job');
  return second === undefined ? [start(first)] : [start(first), between, start(second)];
}

export function movesOfRequests(trial: PairTrial, hosts: Hosts): readonly Move[] {
  const { case: given, schedule } = trial;
  const moves = pairMoves(schedule, (side) => ({ type: 'send', side, request: placed(trial, side, hosts) }));
  return afterLoss(moves, given, schedule.type === 'overlap' || schedule.loses === true);
}

/** Orders that begin alike must still draw other ids, or those would seem to mean something. */
export function variantOfPair(schedule: PairSchedule): number {
  if (schedule.type === 'overlap') return 0;
  const { sides, isJobLate } = schedule.order;
  const clock = sides[0] === 1 ? 2 : 1;
  if (isJobLate === true) return clock + 2 * SAME_CLOCK;
  return sides.length === 1 ? clock + SAME_CLOCK : clock;
}

export function aimOfPair(schedule: PairSchedule): Hold | null {
  return schedule.type === 'overlap' ? schedule.hold : null;
}

/** @param first is held, while the other runs */
export function overlap(hold: Hold | null, first: Side = 0): PairSchedule & { readonly type: 'overlap' } {
  return { type: 'overlap', first, hold };
}

export function ordered(...sides: readonly Side[]): PairSchedule {
  return { type: 'order', order: { sides } };
}

export function hasTwoReplicas({ parties: [a, b] }: Case<Request>, hosts: Hosts): boolean {
  if (a?.http === undefined || b?.http === undefined) return false;
  const replicas = hosts.replicasOf(a.http.host);
  return replicas.length > 1 && replicas.includes(b.http.host);
}

/** The request of one side, for the client and the replica that the trial wants. */
export function placed({ case: given, isOnOne }: PairTrial, side: Side, hosts: Hosts): Request {
  const a = requestOf(given, 0);
  const b = requestOf(given, 1);
  if (side === 0) return a;
  // A client's module may rely on making one call at a time.
  if (b.http === undefined)
    return b.client === a.client ? { ...b, client: (b.client + 1) % hosts.clients } : b;
  if (a.http === undefined || !hasTwoReplicas(given, hosts)) return b;
  const { host } = a.http;
  const other = isOnOne ? undefined : hosts.replicasOf(host).find((replica) => replica !== host);
  return sentTo(b, other ?? host);
}

/** The facts of the rule that do not depend on the participants. */
export function plainFacts({
  roles,
  settings,
  isRestoring,
  allowsErrors,
}: TrialChecker): Omit<RaceFacts, 'requests'> {
  const repeats = isRestoring ? REPEATS.restoring : REPEATS.fresh;
  return {
    roles,
    isExcepted: settings.exceptsData,
    isIdempotent: false,
    hasJobs: false,
    repeats,
    allowsErrors,
  };
}

/**
 * Asks for the references that the rule wants.
 * @param run asks for one of them. Without a schedule, it is a repeat of the trial
 */
export function* compareWithOrders<T extends Trial>(
  outcome: Outcome,
  facts: RaceFacts,
  run: (schedule: (PairSchedule & { readonly type: 'order' }) | null, repeat: number) => Asking<T, Outcome>,
): Asking<T, Race | 'unsure' | null> {
  const checking = checkRace(outcome, facts);
  let next = checking.next();
  while (next.done !== true) {
    const { order, repeat } = next.value;
    next = checking.next(yield* run(order && { type: 'order', order }, repeat));
  }
  return next.value;
}

export const UNSURE = {
  state: 'undecided',
  why: 'repeats of one run leave different rows, so runs cannot be compared',
} as const;
