/** Decides from what programs hold after rounds of calls whether something grows without a limit. */
import type { OpenResources, ObservationOf } from '../../../core/observe.ts';

export type Rest = Pick<ObservationOf<'rested'>, 'calls' | 'held'>;

/** The calls of each function in each round. Rounds double, so that they soon outgrow a pool. */
export const ROUNDS = [8, 12, 24, 48, 96];
/** A trend needs the counts of this many rests. */
const RESTS_LEAST = 3;
/** So much growth needs no further round. */
const PLENTY = 30;
/** After the last round, less is enough. */
const ENOUGH = 12;
/** Fewer suffice for open transactions: no pool should hold any, and its size limits their number. */
const ENOUGH_TRANSACTIONS = 3;
/** A bounded store, such as a timer for each of 50 keys, grows slower and slower. A leak keeps its rate. */
const RATE_KEPT = 0.75;

/** Less than this share is left of something that ends by itself. */
const LEFT = 0.9;

/** A series counts the resources of one kind that a host held at each rest. */
export interface Series {
  readonly held: OpenResources;
  readonly counts: readonly number[];
}

export function resourceKey({ host, resource, what, place, within }: OpenResources): string {
  return JSON.stringify([host, resource, what, place, within]);
}

/** @param rests the first is before any round */
export function seriesOf(rests: readonly Rest[]): readonly Series[] {
  const counts = rests.map(({ held }) => new Map(held.map((one) => [resourceKey(one), one.count])));
  return (rests.at(-1)?.held ?? []).map((held) => ({
    held,
    counts: counts.map((at) => at.get(resourceKey(held)) ?? 0),
  }));
}

/** Whether another round may show a leak. */
export function mayGrow({ counts }: Series): boolean {
  return counts.length < RESTS_LEAST || (counts.at(-1)! > counts.at(-2)! && counts.at(-1)! - counts[0]! >= 2);
}

export function growsSteadily({ held, counts }: Series, rests: readonly Rest[]): boolean {
  const first = counts[0]!;
  const before = counts.at(-2) ?? 0;
  const last = counts.at(-1)!;
  if (counts.length < RESTS_LEAST || before <= first || last <= before) return false;
  if (held.resource === 'transactions') return last - first >= ENOUGH_TRANSACTIONS;
  const earlierCalls = rests.at(-2)!.calls;
  const allCalls = rests.at(-1)!.calls;
  const keepsRate =
    (last - before) * earlierCalls >= RATE_KEPT * (before - first) * (allCalls - earlierCalls);
  return (
    counts.length > RESTS_LEAST &&
    keepsRate &&
    last - first >= (counts.length > ROUNDS.length ? ENOUGH : PLENTY)
  );
}

/** Whether it is still there after a longer rest. */
export function isLeft({ held, counts }: Series, later: Rest): boolean {
  const left = later.held.find((one) => resourceKey(one) === resourceKey(held))?.count ?? 0;
  return left >= LEFT * counts.at(-1)!;
}
