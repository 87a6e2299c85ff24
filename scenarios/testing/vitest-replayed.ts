/**
 * Makes pages of failing tests again after all tests are done. If the package or a file that the test imports
 * exports the scenario, workers can run the seed again. Such a page contains its repro and a what-if. Other
 * pages stay as the thread of the test made them. A passing test gets its page only here, so that it takes
 * no longer.
 */
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { embeddedRepro } from '../../reports/page/embedded-repro.ts';
import type { Finding } from '../../properties/finding.ts';
import { testCommand } from '../../reports/words/commands.ts';
import { describeSources } from '../engine/campaign/describe-sources.ts';
import { defaultWatchdogMs } from '../engine/campaign/replies.ts';
import { passingPage } from '../engine/page/passing-pages.ts';
import { importedFiles } from '../engine/project/build-identity.ts';
import { maxWorkers } from '../engine/campaign/worker-count.ts';
import { acquireWorker } from '../engine/campaign/worker-thread.ts';
import { reportName } from '../engine/page/page-names.ts';
import { withWhatIf } from '../engine/campaign/what-if-runs.ts';
import { runPageText } from '../engine/page/write-page.ts';
import { replayRun } from '../engine/campaign/replay-run.ts';
import { makeRepro } from '../engine/replay/repro-file.ts';
import { shrunkRepro } from '../engine/replay/shrunk-repro.ts';
import { vitestText } from '../engine/replay/vitest-text.ts';
import { aboutTest, requestOfTest } from './vitest-page.ts';
import { pagesMax } from './vitest-campaign.ts';
import type { HandOver } from './vitest-hand-over.ts';
import type { ScenarioRef, Source } from '../engine/project/scenario-ref.ts';

/** Only this many pages get a what-if, because each costs some hundred runs. */
const whatIfsMax = 3;
/** Most files of a test that are searched for its scenario. */
const filesMax = 5;
/** A call of `scenario()`, or of a function such as `raftScenario()` or `lockScenario()`. */
const makesScenario = /(\bs|S)cenario\s*\(/;

/** Returns the same calls, with new pages where possible. @param whatIf whether pages get a what-if */
export async function replayedPages(
  handOvers: readonly HandOver[],
  whatIf: boolean,
): Promise<readonly HandOver[]> {
  const all: HandOver[] = [];
  let pages = 0;
  let asked = 0;
  // Failing tests come first.
  let room = pagesMax - handOvers.filter(({ page }) => page !== null).length;
  for (const handOver of handOvers) {
    if (handOver.failure === null) {
      const passing = room > 0 ? await pageOfPassing(handOver) : null;
      if (passing !== null) room -= 1;
      all.push({ ...handOver, page: passing });
      continue;
    }
    const page = handOver.page === null || pages >= pagesMax ? null : handOver.page;
    const anew = page === null ? null : await pageAnew(handOver, whatIf && asked < whatIfsMax);
    if (page !== null) pages += 1;
    if (anew !== null) asked += 1;
    all.push(anew === null ? handOver : { ...handOver, page: anew });
  }
  return all;
}

async function pageAnew(handOver: HandOver, whatIf: boolean): Promise<string | null> {
  const violation = handOver.campaign.scenarios[0]?.kinds[0]?.example;
  if (violation === undefined) return null;
  return firstPage(handOver.test.file, violation.scenario, (ref) =>
    pageFrom(ref, handOver, violation, whatIf),
  );
}

async function pageOfPassing({ test, campaign }: HandOver): Promise<string | null> {
  const { about, sample } = campaign.scenarios[0]!;
  if (sample === undefined) return null;
  const { seed, hash } = sample;
  return firstPage(test.file, about.name, async (ref) => {
    const page = await passingPage(
      { ref, seed, command: testCommand(test, seed), watchdogMs: defaultWatchdogMs },
      acquireWorker,
    );
    return page.about.hash === hash ? runPageText(page, { repro: null, campaign: `../${reportName}` }) : null;
  });
}

/** Tries each source that exports a scenario of this name. */
async function firstPage(
  testFile: string,
  scenario: string,
  make: (ref: ScenarioRef) => Promise<string | null>,
): Promise<string | null> {
  for (const source of sourcesOf(testFile, scenario)) {
    try {
      const known = await describeSources([source], acquireWorker, defaultWatchdogMs);
      const found = known.find(({ name }) => name === scenario);
      if (found === undefined) continue;
      const page = await make(found.ref);
      if (page !== null) return page;
    } catch {
      // The file does not load outside Vitest, or the run differs there: keep the existing page.
    }
  }
  return null;
}

/**
 * @forTests Sources that may export the scenario: files that the test imports and that define scenarios,
 * those with its name first; then the package.
 */
export function sourcesOf(testFile: string, name: string): readonly Source[] {
  const file = resolve(testFile);
  const texts = importedFiles(file)
    .filter((one) => one !== file)
    .map((one) => ({ file: one, text: readFileSync(one, 'utf8') }))
    .filter(({ text }) => makesScenario.test(text));
  const naming = texts.filter(({ text }) => text.includes(name));
  const others = texts.filter(({ text }) => !text.includes(name));
  const files = [...naming, ...others].slice(0, filesMax);
  return [
    ...files.map((one): Source => ({ from: 'file', file: one.file })),
    { from: 'catalogue', names: [name] },
  ];
}

/** Null if that scenario runs differently: a test may modify what it imports. */
async function pageFrom(
  ref: ScenarioRef,
  { test, hash, shrunk }: HandOver,
  { seed, finding: found }: { readonly seed: number; readonly finding: Finding },
  whatIf: boolean,
): Promise<string | null> {
  const watchdogMs = defaultWatchdogMs;
  const was = shrunk?.result.findings[0] ?? found;
  const known = shrunk === undefined ? null : shrunkRepro(ref, shrunk, { seed, repro: null });
  const request = { ...requestOfTest(test, seed, was.property, shrunk), whatIf };
  const run = { ref, seed: known?.seed ?? seed, repro: known, watchdogMs, page: request };
  const replayed = await replayRun(run, acquireWorker);
  const { result, drawn, ended, page: made } = replayed;
  const finding = result.findings.find(
    (one) => one.property === was.property && one.message === was.message && one.seq === was.seq,
  );
  const isSame = result.hash === (known?.hash ?? hash);
  if (finding === undefined || drawn === null || made === undefined || !isSame) return null;
  // The repro is made again, because only the replay has shown this process which secrets to mask.
  const repro =
    shrunk === undefined
      ? makeRepro(ref, { ...result, findings: [finding] }, drawn.plan, drawn.seedEpoch, ended)
      : shrunkRepro(ref, shrunk, { seed, repro: null });
  const page = {
    ...made,
    about: { ...aboutTest(made, seed, shrunk), vitestTest: vitestText(ref, seed, true) },
  };
  const workers = Math.min(maxWorkers, availableParallelism());
  const answered = await withWhatIf(page, replayed, { ref, workers, watchdogMs }, acquireWorker);
  const leftOut = `only the first ${whatIfsMax} failing tests get one, unless the reporter's option whatIf is false.`;
  return runPageText(whatIf ? answered : { ...answered, whatIfLeftOut: leftOut }, {
    repro: embeddedRepro(repro),
    campaign: `../${reportName}`,
  });
}
