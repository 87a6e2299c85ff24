/** Makes the page of a failed seed in the thread of the test, which has the scenario. */
import type { RunAbout, RunPage } from '../../reports/page/run-page.ts';
import { shrunkSentence } from '../../reports/words/shrunk-words.ts';
import { longerTestCommand, testCommand, type ScenarioTest } from '../../reports/words/commands.ts';
import { type PageRequest } from '../engine/replay/page-of-run.ts';
import { shrunkFrom, type ShrunkRun } from '../engine/replay/shrunk-repro.ts';
import { watching } from '../engine/shrink/try-run.ts';
import { reportName } from '../engine/page/page-names.ts';
import { runPageText } from '../engine/page/write-page.ts';
import type { SeedResult } from '../engine/run/run-contract.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { recordAgain } from '../engine/run/record-again.ts';
import { recorderOf } from '../engine/run/what-led-to.ts';
import { masked } from '../engine/secrets/mask.ts';
import { traitsOf } from '../engine/author/system-kind.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { testParts } from './parts.ts';

/**
 * Runs the seed again with a recorder. The page has no what-if, because some hundred runs would exceed the
 * time limit of a test. It has no repro, because a repro needs a scenario that others can load. If there is
 * one, the reporter makes the page again after the tests (`vitest-replayed.ts`).
 * @param shrunk the run to show instead of the seed's own
 * @returns the HTML file; null if the seed holds when it runs again
 */
export function testPage(
  scenario: Scenario,
  { seed, secondRun }: Pick<SeedResult, 'seed' | 'secondRun'>,
  test: ScenarioTest,
  shrunk?: ShrunkRun,
): string | null {
  const second = secondRun && { plan: secondRun.plan, decisions: [], resolutions: [] };
  const pinned = shrunk?.smallest.run ?? second ?? null;
  const plan = pinned?.plan ?? testParts.shownPlan(scenario, seed);
  // Only the result says where the page needs the states of a user's protocol.
  const recorder = traitsOf(scenario.system).showsStates === true ? undefined : recorderOf(scenario, plan);
  const checked = shrunk === undefined ? scenario : watching(scenario, shrunk.result.findings[0]!.property);
  const result = {
    ...runSeed(checked, plan.world.seed, { ...pinned, plan, ...(recorder && { recorder }) }),
    ...shrunk?.explained,
  };
  const property = result.findings[0]?.property ?? result.undecided[0]?.property;
  if (property === undefined) return null;
  const record =
    recorder?.record(scenario.name, plan.world.seed, plan.world) ??
    recordAgain({ scenario: checked, seed: plan.world.seed, plan, options: { ...pinned } }, result);
  const ref = { from: 'catalogue', name: scenario.name, file: '', exportName: 'default' } as const;
  const { page } = testParts.pageOfRun(
    { scenario, ref, seed: plan.world.seed, pinned, plan, result, record, onProgress: () => {} },
    requestOfTest(test, seed, property, shrunk),
  );
  const about = { ...aboutTest(page, seed, shrunk), vitestTest: testText(scenario.name, seed, test) };
  return runPageText(masked({ ...page, about, whatIfLeftOut }), {
    repro: null,
    campaign: `../${reportName}`,
  });
}

/** A test's page has no what-if. */
export function requestOfTest(
  test: ScenarioTest,
  seed: number,
  property: string,
  shrunk: ShrunkRun | undefined,
): PageRequest {
  const goOn = shrunk?.explained?.explanation.isComplete === false ? longerTestCommand(test, seed) : null;
  return {
    property,
    whatIf: false,
    finding: null,
    failingSeeds: null,
    command: testCommand(test, seed),
    goOn,
  };
}

/** A shrunk run may have another seed, which draws another plan. Its page names the seed of the test. */
export function aboutTest({ about }: RunPage, seed: number, shrunk: ShrunkRun | undefined): RunAbout {
  if (shrunk === undefined) return about;
  const sentence = shrunkSentence(shrunkFrom(shrunk, { seed, repro: null }));
  return { ...about, seed, shrunk: { sentence, command: about.command } };
}

/** Why the page has no what-if. */
const whatIfLeftOut = 'it needs a scenario that is exported by a file which the test imports.';

/** For the test file that defines the scenario. */
function testText(name: string, seed: number, { file }: ScenarioTest): string {
  return [
    `// Beside the test in ${file.replace(/[\r\n\u2028\u2029]+/g, ' ')}, which has the scenario.`,
    `test(${JSON.stringify(`${name} passes with seed ${seed}`)}, async () => {`,
    `  await expectHolds(scenario, { seeds: 1, first: ${seed} });`,
    '});',
    '',
  ].join('\n');
}
