/**
 * Scenarios as tests: `await expectHolds(scenario, { seeds: 200 })`. Runs in the test's own thread, so that
 * breakpoints work; an event that never ends is therefore not stopped here (the command line does that).
 */
import type { CampaignTally, ExplainedViolation, ScenarioTally } from '../../reports/result/tally.ts';
import { addSeed, coverageMissed, emptyTally, missedIn } from '../../reports/result/tally.ts';
import { formatViolation } from '../../reports/terminal/why.ts';
import { testCommand, type ScenarioTest } from '../../reports/words/commands.ts';
import { counted, label } from '../../reports/words/figures.ts';
import { style } from '../../reports/words/style.ts';
import { logLines } from '../../reports/words/visible-text.ts';
import { CannotRun } from '../../sim/cannot-run.ts';
import type { Scenario } from '../author/scenario.ts';
import { buildIdentity } from '../project/build-identity.ts';
import { testLine } from '../project/definition-line.ts';
import { describeScenario } from '../project/load-scenario.ts';
import { orSayWhere } from '../run/endless.ts';
import { inMacrotask } from '../run/macrotask.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { runSeed } from '../run/run-seed.ts';
import { runtimeOf } from '../runtimes/runtime-of.ts';
import { currentTest } from './current-test.ts';
import { HandingOver, handOverFolder } from './vitest-hand-over.ts';

/** Which seeds `expectHolds` runs. */
export interface ExpectHoldsOptions {
  readonly seeds: number;
  /** The first of them; default 1. */
  readonly first?: number;
}

/**
 * Runs a scenario's seeds one after the other and rejects at the first that violates a property, that leaves
 * one undecided, or, from the scenario's `minSeeds` on, where a fault class never fired or a reach was never
 * reached; also where, from two seeds on, no operation of a client succeeded, or no model of `linearizable()`
 * knows what was asked. `STORMGLASS_SEED=31` in the environment runs that one seed instead. The reporter
 * `stormglass/vitest-reporter` writes reports of all such calls of a test run.
 * @throws Error with the property, the seed, what happened and what led to it, and the command that replays
 *   it
 */
export async function expectHolds(scenario: Scenario, options: ExpectHoldsOptions): Promise<void> {
  const startedAt = performance.now();
  const { first, seeds } = seedsToRun(options, process.env['STORMGLASS_SEED']);
  const current = currentTest();
  const test = current?.test ?? null;
  const folder = handOverFolder();
  const handing =
    folder === null || current === null ? null : new HandingOver(folder, current.test, current.fullName);
  const tally = tallyOf(scenario, first, seeds, test);
  const campaign = (): CampaignTally => campaignOf(tally, first, seeds);
  handing?.report(campaign());
  for (let seed = first; seed < first + seeds; seed += 1) {
    const result = await inMacrotask(() => runGuarded(scenario, seed));
    const failed = result.findings.length + result.undecided.length > 0;
    addSeed(tally, result, failed ? scenario.plan(seed).world : { servers: 0 }, null);
    if (failed) {
      const smallest = await smallestRun(scenario, tally, performance.now() - startedAt);
      const failure = formatFailure(result, first, test, smallest ?? tally.kinds[0]?.told);
      if (test !== null && handing !== null) {
        const page = await pageOf(scenario, seed, test);
        handing.report(campaign(), { failure, hash: result.hash, ...page });
      }
      throw new Error(failure);
    }
    // A runner that was stopped leaves its processes to themselves: seeds that nobody waits for are not run.
    if (process.connected === false) throw new Error('the test runner has gone');
  }
  const failure = coverageMissed(tally) ? formatCoverage(tally) : null;
  handing?.report(campaign(), { failure, hash: null, page: null, pageProblem: null });
  if (failure !== null) throw new Error(failure);
}

/**
 * Adds the smallest run with the violation to the tally, and returns it. Null if there was no time, or if
 * nobody wants it: `STORMGLASS_SEED` asks for the whole run, and `STORMGLASS_SHRINK=0` turns it off. Programs
 * run too slowly for the time limit of a test.
 */
async function smallestRun(
  scenario: Scenario,
  { kinds }: ScenarioTally,
  elapsedMs: number,
): Promise<ExplainedViolation | null> {
  const [kind] = kinds;
  const { STORMGLASS_SEED: asked, STORMGLASS_SHRINK: shrink } = process.env;
  if (kind === undefined || Boolean(asked) || shrink === '0' || runtimeOf(scenario.system).isSlow)
    return null;
  // Loaded only here: a test that passes needs none of it.
  const { shrinkInTest, shrinkTimeMs } = await import('./vitest-shrink.ts');
  const timeMs = shrinkTimeMs(elapsedMs);
  if (timeMs === 0) return null;
  const smallest = await inMacrotask(() => shrinkInTest(scenario, kind.told, timeMs));
  if (smallest !== null) kind.smallest = smallest;
  return smallest;
}

/** Programs may loop for ever, and a test's own thread has nobody else who stops them. */
function runGuarded(scenario: Scenario, seed: number): SeedResult {
  if (!runtimeOf(scenario.system).isAsynchronous) return runSeed(scenario, seed);
  try {
    return orSayWhere((eachSecond) => runSeed(scenario, seed, { eachSecond }));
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

function tallyOf(scenario: Scenario, first: number, seeds: number, test: ScenarioTest | null): ScenarioTally {
  const description = describeScenario(scenario);
  const about = {
    ...description,
    progressBoundUs: null,
    digest: null,
    file: test?.file ?? null,
    line: test === null ? null : testLine(test),
    reach: description.reach.map(({ name }) => name),
    reachSentences: description.reach,
    ...(test !== null && { test }),
  };
  return emptyTally(about, first, seeds);
}

/** The call as a campaign of one scenario. */
function campaignOf(tally: ScenarioTally, first: number, seeds: number): CampaignTally {
  return {
    ...buildIdentity(),
    workers: 1,
    first,
    seeds,
    shard: { index: 1, of: 1 },
    scenarios: [tally],
    complete: tally.seeds === seeds,
    interrupted: false,
    nondeterminism: [],
    failures: [],
    reproLost: null,
    wallMs: 0,
  };
}

/**
 * The page of a failing seed, or why there is none: a page that cannot be made must not hide what the test
 * found.
 */
async function pageOf(
  scenario: Scenario,
  seed: number,
  test: ScenarioTest,
): Promise<{ readonly page: string | null; readonly pageProblem: string | null }> {
  try {
    // Loaded only here: a test that passes needs none of it.
    const { testPage } = await import('./vitest-page.ts');
    const page = await inMacrotask(() => testPage(scenario, seed, test));
    return { page, pageProblem: page === null ? 'the run held when it was run again for its page' : null };
  } catch (error) {
    return { page: null, pageProblem: error instanceof Error ? error.message : String(error) };
  }
}

/**
 * Which seeds to run: those of the options, or the one that the environment names.
 * @throws RangeError for anything but whole numbers from 1 to 2^53 − 1
 */
export function seedsToRun(
  options: ExpectHoldsOptions,
  environment: string | undefined,
): { readonly first: number; readonly seeds: number } {
  if (environment !== undefined && environment !== '') {
    return { first: wholeSeed('STORMGLASS_SEED', Number(environment)), seeds: 1 };
  }
  const first = wholeSeed('first', options.first ?? 1);
  const seeds = wholeSeed('seeds', options.seeds);
  wholeSeed('first + seeds − 1', first + seeds - 1);
  return { first, seeds };
}

function wholeSeed(name: string, value: number): number {
  if (Number.isSafeInteger(value) && value >= 1) return value;
  throw new RangeError(`${name} takes a whole number from 1 to 9,007,199,254,740,991; got ${value}`);
}

/**
 * The message of a failing seed: what the terminal tells of it, with the command that runs the test again.
 * @param violation the run to tell; undefined: a property was left undecided
 */
function formatFailure(
  { seed, hash, scenario, undecided }: SeedResult,
  first: number,
  test: ScenarioTest | null,
  violation: ExplainedViolation | undefined,
): string {
  const [open] = undecided;
  const after = `after ${counted(seed - first + 1, 'seed')}`;
  const run = `{ seed: ${seed}, first: ${first}, hash: "${hash}" }`;
  const command = testCommand(test, seed);
  if (violation === undefined) {
    const what = `Property undecided ${after}: ${open?.property ?? ''} in ${scenario}`;
    return logLines([what, run, open?.message ?? '', `Replay:  ${command}`].join('\n'));
  }
  const next = `${label(violation.shrunkFrom === undefined ? 'Replay:' : 'Whole run:')}${command}`;
  const [, ...lines] = formatViolation(violation, style(false), () => [next]);
  return logLines(
    [`Property failed ${after}: ${violation.finding.property} in ${scenario}`, run, ...lines].join('\n'),
  );
}

function formatCoverage(tally: ScenarioTally): string {
  return `Coverage not met after ${counted(tally.seeds, 'seed')} of ${tally.about.name}: ${missedIn(tally).join(', ')}`;
}
