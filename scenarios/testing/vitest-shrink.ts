/** Shrinks the violation that a test found, and explains it by experiments, in the test's own thread. */
import type { ExplainedViolation } from '../../reports/result/tally.ts';
import type { Explained } from '../../reports/timeline/explanation.ts';
import { planOf } from '../engine/author/plan-parts.ts';
import { traitsOf } from '../engine/author/system-kind.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import type { ShrunkRun } from '../engine/replay/shrunk-repro.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { standardEventsMax, thoroughEventsMax } from '../engine/shrink/limits.ts';
import { shrinkRepro, type SmallerRun } from '../engine/shrink/shrink-repro.ts';
import { watching } from '../engine/shrink/try-run.ts';
import type { ShrinkTime } from './shrink-time.ts';
import { testParts } from './parts.ts';

/** Most events of all runs of a protocol together. */
const protocolEventsMax = 2_000_000;
/** If the user has set a time, that ends the experiments long before. */
const askedRunsMax = 10_000;

class TimeIsUp extends Error {}

export interface ShrunkInTest {
  /** Null: no smaller run was found in time. */
  readonly shrunk: ShrunkRun | null;
  /** The error that ended the search, unless the time did. It must not hide what the test found. */
  readonly problem: string | null;
}

/** The results of the search so far. */
interface Known {
  smaller?: SmallerRun;
  shrunk?: ShrunkRun;
  explained?: Explained;
}

/** Call it outside of any promise. @param violation as it was found */
export function shrinkInTest(
  scenario: Scenario,
  violation: ExplainedViolation,
  time: ShrinkTime,
): ShrunkInTest {
  const known: Known = {};
  let problem: string | null = null;
  const work = (): void => search(scenario, violation, time, known);
  try {
    testParts.guard(scenario, work);
  } catch (error) {
    if (!(error instanceof TimeIsUp)) problem = error instanceof Error ? error.message : String(error);
  }
  const { smaller, shrunk, explained } = known;
  if (shrunk !== undefined) return { shrunk: { ...shrunk, explained }, problem };
  if (smaller === undefined) return { shrunk: null, problem };
  const { run } = smaller;
  const result = runSeed(watching(scenario, violation.finding.property), run.plan.world.seed, run);
  return { shrunk: { smallest: smaller, result, isSmallest: false }, problem };
}

/** @throws TimeIsUp */
function search(
  scenario: Scenario,
  violation: ExplainedViolation,
  { ms, isAsked }: ShrinkTime,
  known: Known,
): void {
  const { finding, calls } = violation;
  const began = performance.now();
  const spentMs = (): number => performance.now() - began;
  const onProgress = (): void => {
    if (spentMs() > ms) throw new TimeIsUp();
  };
  const { isSlow, tracesRequests = false } = traitsOf(scenario.system);
  const run = { plan: planOf(scenario, violation), decisions: [], resolutions: [] };
  const answer = shrinkRepro(scenario, run, finding, {
    eventsMax: isAsked ? thoroughEventsMax : isSlow ? standardEventsMax : protocolEventsMax,
    isNew: true,
    calls,
    // The other half is for the experiments.
    isLate: () => tracesRequests && spentMs() > ms / 2,
    onSmaller: (smaller) => (known.smaller = smaller),
    onProgress,
  });
  if (answer.answer !== 'shrunk') return;
  known.shrunk = answer;
  const explained = testParts.explain(scenario, answer.smallest.run, answer.result.findings[0]!, {
    runsMax: isAsked ? askedRunsMax : undefined,
    onProgress,
    onKnown: (soFar) => (known.explained = soFar),
  });
  if (explained !== null) known.explained = explained;
}
