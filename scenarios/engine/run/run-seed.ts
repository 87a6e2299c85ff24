/**
 * Runs one seed from its plan to its result. Start here to see how a run works:
 *
 *     seed ──► plan ──► world ──► observations ──► checkers ──► result
 */
import type { Finding } from '../../../properties/finding.ts';
import { checkNumbers, checkSeed } from '../author/check-numbers.ts';
import type { Scenario } from '../author/scenario.ts';
import { Checkers } from './checkers.ts';
import { withConsole } from './console-lines.ts';
import { explainFinding } from './explain-finding.ts';
import { isolated } from './leak-detector.ts';
import { makeWorld } from './make-world.ts';
import { propertiesFor } from './properties-for.ts';
import type { RunOptions, SeedResult } from './run-contract.ts';
import { runToEnd } from './run-to-end.ts';
import { askingAgain } from './second-runs/ask-again.ts';
import { withFirstBreach } from './second-runs/first-breach.ts';
import { following, type FollowUp } from './second-runs/follow-up.ts';
import { finishingNearMisses } from './second-runs/near-misses.ts';
import type { Run } from './system-runtime.ts';
import type { LedTo } from './what-led-to.ts';
import { kindOf } from '../author/system-kind.ts';

/** Prints nothing, unless the options have `onPrint`. Users call `runAloud` under this name. */
export function runSeed(scenario: Scenario, seed: number, options: RunOptions = {}): SeedResult {
  seed = checkSeed('runSeed()', seed);
  // Shrinking and reports compute these, so they may be fractions, or lie before the first event.
  const endOfRun = { takes: 'a number', example: 1_000, accepts: () => true };
  options = checkNumbers('runSeed()', options, {
    untilUs: endOfRun,
    until: endOfRun,
    checksAllFromUs: endOfRun,
  });
  const plan = options.plan ?? scenario.plan(seed);
  const run = { scenario, seed, plan, options };
  const { secondRuns = asksOnlyForVerdict(options) } = options;
  // Most seeds take one `runOnce`.
  return following(followUpsOf(scenario), runOnce, secondRuns)(run);
}

/** `runSeed` in the form that a caller with follow-ups of its own needs. */
export function runPlan({ scenario, seed, plan, options }: Run): SeedResult {
  return runSeed(scenario, seed, { ...options, plan });
}

/** One run from its start to its result. */
function runOnce(run: Run): SeedResult {
  // A run that another one causes may get the same options, and must not print.
  const { onPrint, ...options } = run.options;
  return withConsole(onPrint, () => runAndCheck({ ...run, options }));
}

function runAndCheck(run: Run): SeedResult {
  const { scenario, options } = run;
  // Ordinary Node programs bring a runtime. Synchronous processes, such as the Raft core, need none.
  const runtime = kindOf(scenario.system).runtime;
  if (runtime !== undefined) return runtime.run(run);

  // In `isolated`, the time zone is UTC, and a process that leaves a real timer or a promise behind fails.
  return isolated(() => {
    const result = withFirstBreach(run, simulate(run), simulate);

    // A campaign asks for timelines later, and only for the violations that it shows.
    const [violation] = result.findings;
    if (violation === undefined || options.withTimeline === false) return result;
    return { ...result, ...explainFinding(run, violation) };
  });
}

function simulate(run: Run): SeedResult {
  const checkers = new Checkers(run, propertiesFor(run));
  const simulation = makeWorld(run, checkers.observe);
  runToEnd(run, simulation, checkers);
  return checkers.resultOf(simulation.world);
}

/** Each of these runs the seed again if the first run leaves its question open. */
export function followUpsOf({ system }: Scenario): readonly FollowUp[] {
  return [finishingNearMisses, askingAgain, ...(kindOf(system).followUps ?? [])];
}

/**
 * Any other option, such as a plan or a recorder, asks for one particular run. Its caller could make no sense
 * of a finding from a second run.
 */
function asksOnlyForVerdict(options: RunOptions): boolean {
  const ofVerdict = ['withTimeline', 'findIsolation', 'onProgress', 'eachSecond', 'onPrint'];
  return Object.entries(options).every(([name, value]) => value === undefined || ofVerdict.includes(name));
}

/**
 * Runs a seed again, and returns what led to its violation.
 * @param finding the first one of `runSeed`
 */
export function explainSeed(
  scenario: Scenario,
  seed: number,
  finding: Finding,
  options: RunOptions = {},
): LedTo {
  return explainFinding({ scenario, seed, plan: options.plan ?? scenario.plan(seed), options }, finding);
}
