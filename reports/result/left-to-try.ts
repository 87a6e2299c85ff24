/** Decides whether a campaign has tried all that its scenarios offer, and what is left. */
import { sum } from 'd3-array';
import { callsByFunction, wasCalled } from './counts/call-counts.ts';
import type { Counters } from './counts/counters.ts';
import { isPartial, skippedSeedsOf } from './selection.ts';
import type { CampaignTally, ScenarioTally } from './tally.ts';

export interface LeftToTry {
  /** The pairs of the fault sweep, and the pairs and single requests of `atomicCalls()`. */
  readonly pairs: number;
  /** Their seeds have not run. */
  readonly pairsLeft: readonly string[];
  /** Their seeds have run, and could not try them. */
  readonly pairsNotTried: readonly string[];
  /** The kinds of experiments that have had no seed. `storms`: random faults have had some, but too few. */
  readonly kindsLeft: readonly string[];
  readonly functions: number;
  /** They were called, and no call has succeeded. */
  readonly neverSucceeded: readonly string[];
  readonly notCalled: readonly string[];
  /** The operations of recordings of which a write was dropped. They are in no function. */
  readonly dropped: readonly string[];
  /** The runs that would give each pair and each kind its seed. 0 also if that is not known yet. */
  readonly runsLeft: number;
}

const PAIR_SECTIONS = ['pairs', 'atomic-pairs', 'atomic-singles'];

export function leftToTry(campaign: CampaignTally): LeftToTry {
  const each = campaign.scenarios.map((tally) => leftIn(tally, campaign));
  return {
    pairs: sum(each, (one) => one.pairs),
    pairsLeft: each.flatMap((one) => one.pairsLeft),
    pairsNotTried: each.flatMap((one) => one.pairsNotTried),
    kindsLeft: [...new Set(each.flatMap((one) => one.kindsLeft))],
    functions: sum(each, (one) => one.functions),
    neverSucceeded: each.flatMap((one) => one.neverSucceeded),
    notCalled: each.flatMap((one) => one.notCalled),
    dropped: each.flatMap((one) => one.dropped),
    runsLeft: sum(each, (one) => one.runsLeft),
  };
}

/** Whether each scenario ran, all its experiments were tried, and no function or recorded write was lost. */
export function isCovered(campaign: CampaignTally): boolean {
  // A scenario without a run has no counters, which would otherwise look as if nothing were left.
  return campaign.scenarios.every((one) => one.seeds > 0 && !isPartial(one)) && isSelectionCovered(campaign);
}

/** The same for the experiments that `--changed` has selected. */
export function isSelectionCovered(campaign: CampaignTally): boolean {
  const { pairsLeft, pairsNotTried, kindsLeft, neverSucceeded, notCalled, dropped } = leftToTry(campaign);
  return [pairsLeft, pairsNotTried, kindsLeft, neverSucceeded, notCalled, dropped].every(
    ({ length }) => length === 0,
  );
}

function leftIn(tally: ScenarioTally, campaign: CampaignTally): LeftToTry {
  const { counters = {} } = tally;
  const pairs = PAIR_SECTIONS.flatMap((section) => Object.entries(counters[section] ?? {}));
  const untried = pairs.filter(([, times]) => times === 0).map(([name]) => name);
  const functions = callsByFunction(counters);
  const kindsLeft = kindsLeftIn(counters);
  const runsLeft = untried.length + kindsLeft.length === 0 ? 0 : seedsLeftIn(tally, campaign);
  // A seed that was cut off counts as a run. Seed 1 does not know how many there are.
  const hasSeedsLeft =
    runsLeft > 0 || campaign.interrupted || (tally.lastSeed === undefined && kindsLeft.length > 0);
  return {
    pairs: pairs.length,
    pairsLeft: hasSeedsLeft ? untried : [],
    pairsNotTried: hasSeedsLeft ? [] : untried,
    kindsLeft,
    functions: functions.length,
    neverSucceeded: functions.filter((one) => wasCalled(one) && one.ok === 0).map(({ name }) => name),
    notCalled: functions.filter((one) => !wasCalled(one)).map(({ name }) => name),
    dropped: Object.keys(counters['recorded-dropped'] ?? {}),
    runsLeft,
  };
}

function kindsLeftIn({ experiments = {}, storms = {} }: Counters): readonly string[] {
  const kinds = Object.keys(experiments).filter((kind) => experiments[kind] === 0);
  const lacksStorm = !kinds.includes('faults') && Object.values(storms).includes(0);
  return lacksStorm ? [...kinds, 'storms'] : kinds;
}

function seedsLeftIn(tally: ScenarioTally, { shard }: CampaignTally): number {
  const { lastSeed: last = 0, firstSeed, seeds } = tally;
  const upToLast = Math.max(0, Math.floor((last - firstSeed) / shard.of) + 1);
  return last - Math.min(seeds + skippedSeedsOf(tally), upToLast);
}
