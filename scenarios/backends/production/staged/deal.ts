/** Splits a large fault sweep into runs of *stages*. A stage makes only the calls that its fault needs. */
import { group, sum } from 'd3-array';
import type { BaselineCalls } from '../baseline/baseline-calls.ts';
import type { BaselineStep } from '../baseline/baseline-steps.ts';
import { inRuns, kindOf, START_US } from '../in-runs.ts';
import { faultTimeOf, type Pair } from '../pairs.ts';
import type { Recovery } from '../recoveries.ts';
import { baselineCallsUpTo, leadTo } from './needed-calls.ts';
import type { BaselineFacts } from '../baseline/baseline-facts.ts';
import { SEED_EVENTS } from '../../../programs/schedule/deal.ts';

/** What one run tries, in the order of these fields. */
export interface StagedRun {
  /** Pairs at steps of the start. They all wait from the beginning. */
  readonly atStart: readonly Pair[];
  /** Pairs at steps that the data may allow only once. */
  readonly rare: readonly Pair[];
  readonly usual: readonly Pair[];
  /** Pairs that come many times in a row, to use up what each leaks. */
  readonly repeated: readonly Pair[];
  /** Each with its position in the list of the facts. */
  readonly recoveries: readonly (readonly [number, Recovery])[];
}

/** A finding is replayed from the start of its run, so a run must not be too long. */
const FAULT_TIME_MAX_US = 60_000_000;
/** A stage and its check make about so many calls. */
const CALLS_PER_PAIR = 10;
/** With fewer pairs, the start and the later calls would take most of a run. */
const PAIRS_LEAST = 20;
/** The most pairs of a run at steps that come once. A fault at the start mostly costs another start. */
const ONCE_MAX = 12;
/** The most pairs of a run that are repeated. */
const REPEATED_MAX = 6;

const empty: StagedRun = { atStart: [], rare: [], usual: [], repeated: [], recoveries: [] };

/** The pairs keep their order, so those that find most come first. */
export function dealtToStages(
  pairs: readonly Pair[],
  recoveries: readonly Recovery[],
  { calls: baseline, eventsPerCall }: Pick<BaselineFacts, 'calls' | 'eventsPerCall'>,
): readonly StagedRun[] {
  const pairsMax = Math.max(PAIRS_LEAST, SEED_EVENTS / (CALLS_PER_PAIR * eventsPerCall));
  const fits = (timesUs: readonly number[]): boolean =>
    timesUs.length <= pairsMax && sum(timesUs) <= FAULT_TIME_MAX_US;
  const byTime = group(pairs, ({ step }) => whenOf(step, baseline));
  const [atStart = [], rare = [], usual = []] = (['start', 'rare', 'usual'] as const).map((one) =>
    byTime.get(one),
  );
  const runs = [
    ...inRuns(usual, kindOf, (run) => fits(run.map(faultTimeOf))).map((run) => ({
      ...empty,
      usual: run,
      repeated: mayLeak(run),
    })),
    ...inRuns(
      [...recoveries.entries()],
      ([, { second }]) => kindOf(second),
      (run) => fits(run.map(([, { first, second }]) => faultTimeOf(first) + faultTimeOf(second))),
    ).map((run) => ({ ...empty, recoveries: run })),
  ];
  // A fault may cut its call short, and so spoil the later steps of that call.
  const openings = apart(rare, ({ step }) => baselineCallsUpTo(step, baseline).at(-1));
  return [
    ...Array.from({ length: Math.max(runs.length, openings.length) }, (_, i) => ({
      ...(runs[i] ?? empty),
      rare: openings[i] ?? [],
    })),
    ...apart(atStart, ({ step }) => step).map((run) => ({ ...empty, atStart: run })),
  ];
}

/** A program with several connections repeats the steps of its start, and a handshake needs a new one. */
function whenOf(step: BaselineStep, baseline: BaselineCalls): 'start' | 'rare' | 'usual' {
  if (step.isRoutine) return 'start';
  if (leadTo(step, baseline) !== undefined) return step.gapUs === null ? 'rare' : 'usual';
  return step.gapUs === null || step.lastUs < START_US ? 'start' : 'usual';
}

/** The steps that most calls share come first, such as `BEGIN`. */
function mayLeak(pairs: readonly Pair[]): readonly Pair[] {
  return pairs
    .filter(({ how, step }) => (how === 'lose' || how === 'leave') && step.fullCalls.length > 0)
    .sort((a, b) => b.step.fullCalls.length - a.step.fullCalls.length)
    .slice(0, REPEATED_MAX);
}

/** Pairs with the same key go to different runs. */
function apart(all: readonly Pair[], keyOf: (pair: Pair) => unknown): readonly (readonly Pair[])[] {
  const runs: Pair[][] = [];
  for (const pairs of group(all, keyOf).values()) {
    let at = 0;
    for (const pair of pairs) {
      while (runs[at]?.length === ONCE_MAX) at += 1;
      (runs[at++] ??= []).push(pair);
    }
  }
  return runs;
}
