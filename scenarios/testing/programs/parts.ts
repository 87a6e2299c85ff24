/** Lets tests run scenarios of programs. Import this module for its effect. */
import { runsPrograms } from '../../../properties/programs/traits.ts';
import { cellsLeft } from '../../../reports/programs/card/cells.ts';
import { lacksChoiceOfDurability, syncSentences } from '../../../reports/programs/sync/counts.ts';
import type { ScenarioTally } from '../../../reports/result/tally.ts';
import { traitsOf } from '../../engine/author/system-kind.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { printAsText } from '../../engine/run/print-as-text.ts';
import { runAloud } from '../../engine/run/run-aloud.ts';
import { runPlan } from '../../engine/run/run-seed.ts';
import { following } from '../../engine/run/second-runs/follow-up.ts';
import { explainRun } from '../../programs/explain/explain-run.ts';
import { pageOfAnyRun } from '../../programs/jobs/page-of-any-run.ts';
import { guardingAllRuns, orSayWhere } from '../../programs/runtime/endless.ts';
import { shownPlan } from '../../programs/runtime/run-programs.ts';
import { tryingWithoutFaults } from '../../programs/start/calm-run.ts';
import { testParts, type TestParts } from '../parts.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { Scenario, SeedResult } from '../../programs/types.ts';

const runFollowed = following([tryingWithoutFaults], runPlan);

Object.assign(testParts, {
  runSeed: runGuarded,
  guard: ({ system }, work) => (runsPrograms(traitsOf(system)) ? guardingAllRuns(work) : work()),
  shownPlan,
  pageOfRun: pageOfAnyRun,
  explain: explainRun,
  warnings: cardWarning,
  whyUntested: syncSentences,
  lacksChoice: ({ counters }) => lacksChoiceOfDurability(counters),
} satisfies TestParts);

/** Programs may loop for ever, and a test's own thread has nobody else who stops them. */
function runGuarded(scenario: Scenario, seed: number): SeedResult {
  if (!runsPrograms(traitsOf(scenario.system))) return runAloud(scenario, seed);
  try {
    return orSayWhere((eachSecond) => {
      const options = { eachSecond, secondRuns: true, onPrint: printAsText };
      return runFollowed({ scenario, seed, plan: scenario.plan(seed), options });
    });
  } catch (error) {
    if (!(error instanceof CannotRun)) throw error;
    // Test runners show only the message.
    throw new CannotRun(
      error.code,
      `No verdict for seed ${seed}. ${error.message} ${error.next}`,
      error.next,
    );
  }
}

/** A test prints no card, so it must say if its seeds have left scripts or samples out. */
async function cardWarning(scenario: Scenario, tally: ScenarioTally): Promise<readonly string[]> {
  if (tally.seeds < 2 || cellsLeft(tally) === 0) return [];
  const needed = await inMacrotask(() => scenario.lastSeed?.() ?? 0);
  if (tally.seeds >= needed) return [];
  const text = `${scenario.name}: ${tally.seeds} seeds do not fill the report card. To try all its scripts and samples, write seeds: ${needed}.`;
  return [text];
}
