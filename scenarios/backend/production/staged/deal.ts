/** Deals the pairs and the recoveries of a large system to runs whose load has stages. */
import { group } from 'd3-array';
import type { CalmCalls } from '../calm-calls.ts';
import { faultTimeOf, type Pair } from '../pairs.ts';
import type { Recovery } from '../recoveries.ts';
import { leadTo } from './needed-calls.ts';

/** What one run tries, in the order of these fields. */
export interface StagedRun {
  /** Pairs at steps of the start. They all wait from the beginning. */
  readonly atStart: readonly Pair[];
  /** Pairs at steps that the data may allow only once. */
  readonly rare: readonly Pair[];
  readonly usual: readonly Pair[];
  /** Each with its position in the list of the survey. */
  readonly recoveries: readonly (readonly [number, Recovery])[];
}

/** A finding is replayed from the start of its run, so a run must not be too long. */
const FAULT_TIME_MAX_US = 60_000_000;
/** A fault at the start mostly makes the program start again. */
const AT_START_MAX = 12;
const RARE_MAX = 12;

const empty: StagedRun = { atStart: [], rare: [], usual: [], recoveries: [] };

/** The pairs keep their order, so those that find most come first. */
export function dealtToStages(
  pairs: readonly Pair[],
  recoveries: readonly Recovery[],
  calm: CalmCalls,
): readonly StagedRun[] {
  const once = pairs.filter(({ step }) => step.gapUs === null);
  const rare = once.filter(({ step }) => !step.isRoutine && leadTo(step, calm) !== undefined);
  const usual = pairs.filter((pair) => !once.includes(pair));
  const atStart = once.filter((pair) => !rare.includes(pair));
  const runs = [
    ...inRuns(usual, kindOf, (run) => fits(run.map(faultTimeOf))).map((run) => ({ ...empty, usual: run })),
    ...inRuns(
      [...recoveries.entries()],
      ([, { second }]) => kindOf(second),
      (run) => fits(run.map(([, { first, second }]) => faultTimeOf(first) + faultTimeOf(second))),
    ).map((run) => ({ ...empty, recoveries: run })),
  ];
  const openings = openingsOf(rare);
  return [
    ...Array.from({ length: Math.max(runs.length, openings.length) }, (_, i) => ({
      ...(runs[i] ?? empty),
      rare: openings[i] ?? [],
    })),
    ...inRuns(
      atStart,
      () => '',
      (run) => run.length <= AT_START_MAX,
    ).map((run) => ({ ...empty, atStart: run })),
  ];
}

/** A restart would hide what other faults have left behind. After an answer that stops, a call may hang. */
function kindOf({ how }: Pair): string {
  return how === 'crash' || how === 'stop' ? how : 'answer';
}

function fits(timesUs: readonly number[]): boolean {
  return timesUs.reduce((sum, us) => sum + us) <= FAULT_TIME_MAX_US;
}

function inRuns<T>(items: readonly T[], kind: (item: T) => string, hasRoom: (run: T[]) => boolean): T[][] {
  const runs: T[][] = [];
  const open = new Map<string, T[]>();
  for (const item of items) {
    const run = open.get(kind(item));
    if (run !== undefined && hasRoom([...run, item])) run.push(item);
    else {
      runs.push([item]);
      open.set(kind(item), runs.at(-1)!);
    }
  }
  return runs;
}

/** A rare step has at most one pair in each run. So has its call, because a fault may cut that short. */
function openingsOf(rare: readonly Pair[]): readonly (readonly Pair[])[] {
  const openings: Pair[][] = [];
  for (const pairs of group(rare, ({ step }) => step.fullCalls[0]).values()) {
    let at = 0;
    for (const pair of pairs) {
      while (openings[at]?.length === RARE_MAX) at += 1;
      (openings[at++] ??= []).push(pair);
    }
  }
  return openings;
}
