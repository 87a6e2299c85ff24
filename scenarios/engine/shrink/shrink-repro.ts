/** Shrinks the run of a repro, after checking that it still shows its violation. */
import type { TimelineCalls } from '../../../reports/timeline/step.ts';
import { traitsOf } from '../author/system-kind.ts';
import type { Scenario } from '../author/scenario.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import type { ShrunkRun } from '../replay/shrunk-repro.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { explainSeed, runSeed } from '../run/run-seed.ts';
import { recordedSought, soughtOf, type FoundViolation } from '../run/same-violation.ts';
import { verifyRun } from '../run/verify-run.ts';
import { needsTimeline } from './excerpts.ts';
import { runSize, sizeWithOptions } from './run-size.ts';
import type { ShrinkLimit, ShrinkOptions, Smaller } from './search.ts';
import { shrinkRun } from './shrink-run.ts';
import { checkedRun, isShown, watching } from './try-run.ts';

/** A smaller run with the same violation. */
export type SmallerRun = ShrunkRun['smallest'];

export type ShrinkAnswer =
  | {
      readonly answer: 'shrunk';
      readonly smallest: SmallerRun;
      /** The result of the smallest run, with its timeline. */
      readonly result: SeedResult;
      /** Nothing more can be removed; else a limit ended the search. */
      readonly isSmallest: boolean;
      readonly limit: ShrinkLimit | null;
      readonly runs: number;
    }
  /** The violation no longer occurs: the run holds, or it violates something else first. */
  | { readonly answer: 'not-shown'; readonly result: SeedResult }
  /** Two runs of the same plan differ; `message` names the first event. */
  | { readonly answer: 'nondeterministic'; readonly message: string };

export interface ShrinkReproOptions extends Pick<ShrinkOptions, 'isLate' | 'otherSeeds' | 'onStep'> {
  readonly eventsMax: number;
  /**
   * The run has just been found, and need not be compared with itself first: for programs, that takes long.
   */
  readonly isNew?: boolean;
  /** The operations of clients that the timeline of the violation is about; undefined: not known yet. */
  readonly calls?: TimelineCalls | undefined;
  readonly onSmaller: (smaller: SmallerRun) => void;
  readonly onProgress: () => void;
}

/** @param found the violation to keep */
export function shrinkRepro(
  scenario: Scenario,
  run: Pinned,
  found: FoundViolation,
  { eventsMax, isNew, calls, otherSeeds, isLate, onStep, onSmaller, onProgress }: ShrinkReproOptions,
): ShrinkAnswer {
  const { seed } = run.plan.world;
  const traits = traitsOf(scenario.system);
  const isTrusted = isNew === true && traits.isSlow;
  const difference = (one: Pinned): ShrinkAnswer | null => {
    const same = isTrusted ? ({ same: true } as const) : verifyRun(scenario, one, onProgress);
    return same.same ? null : { answer: 'nondeterministic', message: same.message };
  };
  const shown = checkedRun(scenario, recordedSought(found), run, onProgress);
  if (!isShown(shown))
    return (
      difference(run) ?? { answer: 'not-shown', result: runSeed(scenario, seed, { ...run, onProgress }) }
    );
  const sought = soughtOf(shown.finding);
  const before = runSize(shown);
  const needed = (): TimelineCalls | undefined =>
    traits.tracesRequests && eventsMax > 0 && needsTimeline(scenario, shown)
      ? explainSeed(scenario, seed, shown.finding, { ...run, findIsolation: false, onProgress }).calls
      : undefined;
  const described = ({ shown: one, otherSeed }: Smaller): SmallerRun => ({
    run: one.run,
    before,
    after: sizeWithOptions(scenario, one),
    otherSeed: otherSeed === undefined ? undefined : { seed: otherSeed, original: shown.finding.message },
  });
  const shrunk = shrinkRun(scenario, sought, shown, {
    eventsMax,
    calls: calls ?? needed(),
    otherSeeds,
    ...(isLate !== undefined && { isLate }),
    ...(onStep !== undefined && { onStep }),
    onProgress,
    onSmaller: (smaller) => onSmaller(described(smaller)),
  });
  // Two more runs of the original could take longer than the whole search.
  const late = difference(shrunk.shown.run);
  if (late !== null) return late;
  const smallest = described(shrunk);
  const { isSmallest, limit, runs } = shrunk;
  // One event may break several properties, and a run tells the timeline of the first. But if another
  // property has ended the run, that one must watch, too, or a replay would not have the hash of this run.
  const isEndedByAnother = shrunk.shown.finding.isBesideAnother === true;
  const watched = isEndedByAnother ? scenario : watching(scenario, sought.property);
  const result = runSeed(watched, smallest.run.plan.world.seed, {
    ...smallest.run,
    listsAllFaults: true,
    onProgress,
  });
  if (result.findings.length === 0) {
    return {
      answer: 'nondeterministic',
      message: 'A smaller run showed the violation once, and then passed.',
    };
  }
  return { answer: 'shrunk', smallest, result, isSmallest, limit, runs };
}
