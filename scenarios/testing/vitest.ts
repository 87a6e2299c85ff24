/**
 * Scenarios as tests: `await expectHolds(scenario, { seeds: 200 })`. Runs in the test's own thread, so that
 * breakpoints work; an event that never ends is therefore not stopped here (the command line does that).
 */
import { badOption, isBlank, shown } from '../../core/text/bad-option.ts';
import { formatError } from '../../core/text/errors.ts';
import { unquoted } from '../../sim/faults/nemesis/option-numbers.ts';
import type { CampaignTally, ScenarioTally } from '../../reports/result/tally.ts';
import { addSeed } from '../../reports/result/tally.ts';
import { hasNoWorkingCall } from '../../reports/result/idle-baseline.ts';
import { inWords, missedIn, whyRunsWereIdle } from '../../reports/result/untested.ts';
import { verdictOf } from '../../reports/result/verdict.ts';
import { formatUntested } from '../../reports/terminal/terminal.ts';
import { logLines } from '../../reports/words/visible-text.ts';
import { warningLines } from '../../reports/terminal/counter-lines.ts';
import { formatWarnings } from '../../reports/terminal/warnings.ts';
import { formatPartlyChecked, formatUnchecked, notesToAdd } from '../../reports/terminal/unchecked-lines.ts';
import type { ScenarioTest } from '../../reports/words/commands.ts';
import { counted, hanging, label } from '../../reports/words/figures.ts';
import { style } from '../../reports/words/style.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { buildIdentity } from '../engine/project/build-identity.ts';
import { testLine } from '../engine/project/definition-line.ts';
import { describeScenario } from '../engine/project/load-scenario.ts';
import { emptyTallyOf } from '../engine/project/scenario-tally.ts';
import { ignoring } from '../engine/run/ignoring.ts';
import { inMacrotask } from '../engine/run/macrotask.ts';
import { masked, maskedError, takeSecretWarnings } from '../engine/secrets/mask.ts';
import { currentTest, testDeadline } from './current-test.ts';
import { noteSecretsOfCaller } from './test-secrets.ts';
import { HandingOver, handOverFolder } from './vitest-hand-over.ts';
import { caveatsOf } from '../../reports/terminal/no-failure.ts';
import { testParts } from './parts.ts';

/** Which seeds `expectHolds` runs, and how long it examines a failure. */
export interface ExpectHoldsOptions {
  /** The number of seeds to run. */
  readonly seeds: number;
  /** The first seed. Default: 1. */
  readonly first?: number;
  /**
   * Most wall time, in milliseconds, for shrinking a failing run and for the experiments that find its
   * cause; 0: none. It may exceed the test's timeout. Default: most of the time that the test has left,
   * and at most two seconds for a protocol.
   */
  readonly shrinkMs?: number;
  /** Runs go on past findings whose message or property contains one of these texts. */
  readonly ignore?: readonly string[];
}

/**
 * Runs the seeds of a scenario in a test, and rejects at the first that fails or is undecided. It also
 * rejects if the runs have tested too little. `STORMGLASS_SEED=31` in the environment runs only that seed.
 * The reporter `stormglass/vitest-reporter` writes reports of all such calls.
 * @throws Error with the property, the seed, what happened and what led to it, for services its cause,
 *   and the command that replays it
 */
export async function expectHolds(given: Scenario, options: ExpectHoldsOptions): Promise<void> {
  noteSecretsOfCaller(expectHolds);
  const current = currentTest();
  const folder = handOverFolder();
  const handing = folder === null || current === null ? null : new HandingOver(folder, current);
  try {
    await runSeeds(given, options, current?.test ?? null, handing);
  } catch (error) {
    const thrown = maskedError(error);
    handing?.rejects(formatError(thrown).message);
    throw thrown;
  } finally {
    for (const warning of takeSecretWarnings())
      process.stderr.write(`${hanging(label('warning'), warning).join('\n')}\n`);
  }
}

async function runSeeds(
  given: Scenario,
  options: ExpectHoldsOptions,
  test: ScenarioTest | null,
  handing: HandingOver | null,
): Promise<void> {
  // A call whose options are refused counts, too.
  handing?.report(campaignOf(tallyOf(given, 1, 1, test), 1, 1));
  const { ignore = [] } = options;
  const shrinkMs = unquoted(options.shrinkMs);
  if (!Array.isArray(ignore) || ignore.some((text) => typeof text !== 'string' || text.trim() === ''))
    throw badOption(`ignore takes a list of texts that are not empty; got ${JSON.stringify(ignore)}`);
  const scenario = ignoring(given, ignore);
  if (shrinkMs !== undefined && (isBlank(shrinkMs) || !(shrinkMs >= 0)))
    throw badOption(`shrinkMs takes a number of milliseconds from 0; got ${shown(shrinkMs)}`);
  const deadline = testDeadline();
  const { first, seeds } = seedsToRun(options, process.env['STORMGLASS_SEED']);
  const tally = tallyOf(scenario, first, seeds, test);
  if (seeds === 1 && (options.first !== undefined || process.env['STORMGLASS_SEED'])) tally.part = 'one-seed';
  const campaign = (): CampaignTally => campaignOf(tally, first, seeds);
  handing?.report(campaign());
  for (let seed = first; seed < first + seeds && !hasNoWorkingCall(tally); seed += 1) {
    const result = masked(await inMacrotask(() => testParts.runSeed(scenario, seed)));
    const failed = result.findings.length + result.undecided.length > 0;
    const isReported = failed || result.warnings !== undefined;
    addSeed(tally, result, isReported ? scenario.plan(seed).world : { servers: 0 }, null);
    if (failed) {
      // Loaded only here: a test that passes needs none of it.
      const { failureOf } = await import('./vitest-failure.ts');
      const call = { scenario, tally, first, test, deadline, shrinkMs, wantsPage: handing !== null };
      // No timer fires between this macrotask and the rejection, so a timeout cannot take the message.
      const ended = await inMacrotask(() => failureOf(result, call));
      handing?.report(campaign(), ended);
      throw new Error(ended.failure);
    }
    // A runner that was stopped leaves its processes to themselves: seeds that nobody waits for are not run.
    if (process.connected === false) throw new Error('the test runner has gone');
  }
  const failure = verdictOf(campaign()) === 'held' ? null : formatCoverage(tally);
  const warnings = [
    ...formatWarnings(tally, style(false)),
    ...warningLines(tally),
    ...formatUnchecked(tally, `${scenario.name}: `),
    ...formatPartlyChecked([tally]),
    ...(failure === null ? formatUntested(tally) : []),
    ...[whyRunsWereIdle(tally), ...caveatsOf([tally]).map(({ sentence }) => sentence)].flatMap((text) =>
      text === null || failure !== null ? [] : hanging(label('warning'), `${scenario.name}: ${text}`),
    ),
    ...(await testParts.warnings(scenario, tally)).flatMap((text) => hanging(label('warning'), text)),
  ];
  if (warnings.length > 0) process.stderr.write(`${logLines(warnings.join('\n'))}\n`);
  handing?.report(campaign(), { failure, hash: null, page: null, pageProblem: null });
  if (failure !== null) throw new Error(failure);
}

function tallyOf(scenario: Scenario, first: number, seeds: number, test: ScenarioTest | null): ScenarioTally {
  const place = test === null ? undefined : { file: test.file, line: testLine(test), test };
  return emptyTallyOf(describeScenario(scenario), { first, seeds }, place);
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
  throw badOption(`${name} takes a whole number from 1 to 9,007,199,254,740,991; got ${value}`);
}

function formatCoverage(tally: ScenarioTally): string {
  const missed = `Coverage not met after ${counted(tally.seeds, 'seed')} of ${tally.about.name}: ${missedIn(tally).map(inWords).join(', ')}`;
  return [missed, ...testParts.whyUntested(tally), ...notesToAdd(tally)].join('\n');
}
