/**
 * Distributes the tests of the fault sweep over runs with the usual load. Each fault gets a fixed period, in
 * which its step is likely to occur. A run has many in a row, so that it pays for its start only once.
 */
import type { Random } from '../../../core/ports.ts';
import { oneOf } from '../../../sim/random/distributions.ts';
import { inRuns, kindOf, START_US } from './in-runs.ts';
import { episodeOf, timeOf, type Draft, type Pair } from './pairs.ts';
import { secondEpisodeOf, type Recovery } from './recoveries.ts';

/** The last pair still has calls to meet. */
const END_US = 1_000_000;
/** A run has at most this many pairs that may restart a program, because a start costs most. */
const RESTARTS_MAX = 6;
/** A pair is repeated in time that is left over: a pool that loses a connection each time has about ten. */
const REPEATS_MAX = 12;
/** A combined pair hits one of the first requests of its step, up to this one. */
const COMBINED_NTH_MAX = 2;
/** The most pairs that are combined with a first one. */
const COMPANIONS_MAX = 2;

export function dealt(pairs: readonly Pair[], faultPhaseUs: number): readonly (readonly Pair[])[] {
  const kind = (pair: Pair): string => (pair.step.gapUs === null ? 'start' : kindOf(pair));
  const hasRoom = (run: readonly Pair[]): boolean =>
    (run.every((pair) => kind(pair) === 'answer') || run.length <= RESTARTS_MAX) &&
    run.reduce((us, each) => us + timeOf(each), START_US + END_US) <= faultPhaseUs;
  return inRuns(pairs, kind, hasRoom);
}

/** The episodes of each run that tries recoveries. Crashes come in runs of their own, as in `dealt`. */
export function recoveryRuns(recoveries: readonly Recovery[], faultPhaseUs: number): readonly Draft[][] {
  const runs: Draft[][] = [];
  const open = new Map<Pair['how'], { readonly drafts: Draft[]; atUs: number }>();
  for (const [i, recovery] of recoveries.entries()) {
    const { first, second } = recovery;
    const takesUs = timeOf(first) + timeOf(second);
    let run = open.get(second.how);
    if (run === undefined || run.atUs + takesUs > faultPhaseUs) {
      open.set(second.how, (run = { drafts: [], atUs: firstPairUs(faultPhaseUs) }));
      runs.push(run.drafts);
    }
    // The step of the second fault does not come before the first, so both wait from the same time on.
    run.drafts.push(episodeOf(first, run.atUs), secondEpisodeOf(i, recovery, run.atUs));
    run.atUs += takesUs;
  }
  return runs;
}

/** A short run spends only a quarter of its time on the start. */
function firstPairUs(faultPhaseUs: number): number {
  return Math.min(START_US, faultPhaseUs >> 2);
}

export function inTurn(pairs: readonly Pair[], faultPhaseUs: number, drawNth: () => number): Draft[] {
  // The pairs of a run are of one kind, so all their steps recur, or none does.
  if (pairs.some(({ step }) => step.gapUs === null)) return pairs.map((pair) => episodeOf(pair, 0));
  const rarestFirst = pairs.toSorted((a, b) => (b.step.gapUs ?? 0) - (a.step.gapUs ?? 0));
  const again = Array.from({ length: REPEATS_MAX - 1 }, () =>
    rarestFirst.filter(({ how }) => how === 'lose' || how === 'leave'),
  );
  const drafts: Draft[] = [];
  let atUs = firstPairUs(faultPhaseUs);
  for (const pair of [...rarestFirst, ...again.flat()]) {
    if (drafts.length >= pairs.length && atUs > faultPhaseUs - END_US) break;
    drafts.push(episodeOf(pair, atUs, drawNth()));
    atUs += timeOf(pair);
  }
  return drafts;
}

/** Two or three pairs at a time: the later ones meet the retries and the recovery from the first. */
export function combined(pairs: readonly Pair[], faultPhaseUs: number, random: Random): Draft[] {
  const usual = pairs.filter(({ step }) => step.gapUs !== null);
  const drafts: Draft[] = [];
  let restarts = 0;
  let atUs = firstPairUs(faultPhaseUs);
  do {
    const first = oneOf(usual.length > 0 ? usual : pairs, random);
    // The start comes again after a crash.
    const next = first.how === 'crash' || usual.length === 0 ? pairs : usual;
    const companions = Array.from({ length: random.between(1, COMPANIONS_MAX) }, () => oneOf(next, random));
    const allowed = [first, ...companions].filter(({ how }) => {
      if (how !== 'crash') return true;
      restarts += 1;
      return restarts <= RESTARTS_MAX;
    });
    drafts.push(
      ...allowed.map((pair) =>
        episodeOf(pair, atUs, pair.step.gapUs === null ? 1 : random.between(1, COMBINED_NTH_MAX)),
      ),
    );
    atUs += Math.max(START_US, ...allowed.map(timeOf));
  } while (atUs < faultPhaseUs - END_US);
  return drafts;
}
