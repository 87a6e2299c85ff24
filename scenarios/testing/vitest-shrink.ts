/** Shrinks the violation that a test found, in the test's own thread. */
import type { ExplainedViolation } from '../../reports/result/tally.ts';
import type { Scenario } from '../author/scenario.ts';
import { shrunkViolation } from '../replay/shrunk-repro.ts';
import { runSeed } from '../run/run-seed.ts';
import { shrinkRepro, type SmallerRun } from '../shrink/shrink-repro.ts';
import { watching } from '../shrink/try-run.ts';

/** Most events of all runs together. */
const eventsMax = 2_000_000;
/** Most time beyond that of the campaign. */
const extraMs = 2_000;
/**
 * Most time from the start of the call: Vitest's standard limit is 5 s, and a test that exceeds it loses its
 * message.
 */
const untilMs = 3_000;

class TimeIsUp extends Error {}

/** How long a search may take after a campaign of `elapsedMs`; 0: not at all. */
export function shrinkTimeMs(elapsedMs: number): number {
  return Math.max(0, Math.min(extraMs, untilMs - elapsedMs));
}

/**
 * Returns the smallest run with the violation that was found in time; null if there is none.
 * @param violation the violation as it was found
 */
export function shrinkInTest(
  scenario: Scenario,
  violation: ExplainedViolation,
  timeMs: number,
): ExplainedViolation | null {
  const { seed, finding } = violation;
  const run = { plan: scenario.plan(seed), decisions: [], resolutions: [] };
  const endsAt = performance.now() + timeMs;
  let smaller: SmallerRun | null = null;
  const found = { seed, repro: null };
  try {
    const answer = shrinkRepro(scenario, run, finding, {
      eventsMax,
      isNew: true,
      calls: violation.calls,
      onSmaller: (one) => (smaller = one),
      onProgress: () => {
        if (performance.now() > endsAt) throw new TimeIsUp();
      },
    });
    return answer.answer === 'shrunk' ? shrunkViolation(violation, answer, found, null) : null;
  } catch (error) {
    if (!(error instanceof TimeIsUp)) throw error;
  }
  const smallest = smaller as SmallerRun | null;
  if (smallest === null) return null;
  const result = runSeed(watching(scenario, finding.property), smallest.run.plan.world.seed, smallest.run);
  return shrunkViolation(violation, { smallest, result, isSmallest: false }, found, null);
}
