/** Makes the page of a failed seed in the thread of the test, which has the scenario. */
import { testCommand, type ScenarioTest } from '../../reports/words/commands.ts';
import { pageOfRun } from '../replay/page-of-run.ts';
import { reportName } from '../page/page-names.ts';
import { runPageText } from '../page/write-page.ts';
import { runSeed } from '../run/run-seed.ts';
import { recorderOf } from '../run/what-led-to.ts';
import type { Scenario } from '../author/scenario.ts';

/**
 * Runs the seed again with a recorder. The page has no what-if, because some hundred runs would exceed the
 * time limit of a test. It has no repro, because a repro needs a scenario that others can load. If there is
 * one, the reporter makes the page again after the tests (`vitest-replayed.ts`).
 * @returns the HTML file; null if the seed holds when it runs again
 */
export function testPage(scenario: Scenario, seed: number, test: ScenarioTest): string | null {
  const plan = scenario.plan(seed);
  const recorder = recorderOf(scenario, plan);
  const result = runSeed(scenario, seed, { plan, recorder });
  const property = result.findings[0]?.property ?? result.undecided[0]?.property;
  if (property === undefined) return null;
  const record = recorder.record(scenario.name, seed, plan.world);
  const ref = { from: 'catalogue', name: scenario.name, file: '', exportName: 'default' } as const;
  const { page } = pageOfRun(
    { scenario, ref, seed, pinned: null, plan, result, record, onProgress: () => {} },
    { property, whatIf: false, finding: null, failingSeeds: null, command: testCommand(test, seed) },
  );
  const about = { ...page.about, vitestTest: testText(scenario.name, seed, test) };
  return runPageText({ ...page, about, whatIfLeftOut }, { repro: null, campaign: `../${reportName}` });
}

/** Why the page has no what-if. */
const whatIfLeftOut = 'it needs a scenario that is exported by a file which the test imports.';

/** For the test file that defines the scenario. */
function testText(name: string, seed: number, { file }: ScenarioTest): string {
  return [
    `// Beside the test in ${file.replace(/[\r\n\u2028\u2029]+/g, ' ')}, which has the scenario.`,
    `test(${JSON.stringify(`${name} holds with seed ${seed}`)}, async () => {`,
    `  await expectHolds(scenario, { seeds: 1, first: ${seed} });`,
    '});',
    '',
  ].join('\n');
}
