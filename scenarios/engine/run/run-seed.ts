/**
 * Runs one seed from its plan to a verdict: builds the world, checks the scenario's properties, stops at the
 * first violation, and counts.
 */
import assert from 'node:assert';
import type { Counter } from '../../../properties/counters.ts';
import { withEditLine } from '../../../properties/data/edit-line.ts';
import type { Finding } from '../../../properties/finding.ts';
import { perGroup, routed } from '../../../properties/per-group.ts';
import type { Handlers } from '../../../properties/property.ts';
import { Watchers } from '../../../properties/watchers.ts';
import { addCounters } from '../../../reports/result/counters.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import { planLengthUs } from '../../../sim/plan.ts';
import { streamOf } from '../../../sim/random.ts';
import type { World, WorldStats } from '../../../sim/world.ts';
import { selectorOf } from '../../../sim/targets.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { settlesFromUs } from '../author/settle-plan.ts';
import { runtimeOf } from '../runtimes/runtime-of.ts';
import { aroundPlan } from './around-plan.ts';
import { findData } from './dump-data.ts';
import { withoutIgnored } from './ignoring.ts';
import { countLongComputations } from './long-computations.ts';
import { makeWorldAndLoad } from './make-world.ts';
import { noteCounter } from './note-counter.ts';
import { programsPlanOf } from './programs-plan.ts';
import { propertiesFor } from './properties-for.ts';
import { checkRefusals } from './refusals.ts';
import type { RunOptions, SeedResult } from './run-contract.ts';
import { RunMeasures } from './run-measures.ts';
import { countsOf, faultsAround, Tally } from './run-tally.ts';
import { serviceCounters } from './service-counters.ts';
import { Settling } from './settling.ts';
import type { StoppedPlan } from './start/stopped-plan.ts';
import { steererOf, type SteeredRun, type SteeredWorld } from './steerer.ts';
import { describeThrown } from './thrown.ts';
import { happenedAtUs, STEPS_PER_SIGN, whatLedTo, type LedTo } from './what-led-to.ts';
import { AllFindings, endingOf, seeking, withId } from './going-on.ts';
import type { FaultData } from '../../../reports/result/tally.ts';

/** Most states that a linearizability search visits: about two seconds. */
export const STATES_MAX = 8_000_000;
/** About one in this many seeds searches although it has a witness, which tests the checker itself. */
const SEARCH_EVERY = 16;
/** The default of the option `eachSecond`, for runs that report their progress. */
export const eachSecondOfAllRuns: { guard?: RunOptions['eachSecond'] } = {};

/**
 * Runs one seed of a scenario and judges it.
 * @param seed 1 … 2^53−1; with `options.plan`, the seed of the random streams
 * @throws GuestError (`GUEST_IN_PROMISE`) if the system runs programs and the call is inside a promise: use
 *   `await inMacrotask(() => runSeed(…))`. CannotRun if a program needs what is not simulated
 *   (`UNSUPPORTED`), if this Node is not supported (`UNSUPPORTED_NODE`), or if Stormglass fails
 *   (`CANNOT_RUN`). Errors of the scenario while it draws its plan are thrown too; errors of its processes
 *   are violations of `process-alive`
 */
export function runSeed(scenario: Scenario, seed: number, options: RunOptions = {}): SeedResult {
  // Drawing a plan may take a run of its own.
  const plan: StoppedPlan = options.plan ?? scenario.plan(seed);
  const result =
    plan.trials === undefined
      ? aroundPlan(scenario, plan, () => runAndJudge(scenario, seed, plan, options))
      : runTrials(scenario, seed, plan, options);
  if (plan.isUnjudged !== true) checkRefusalsOf(scenario, plan, result, options);
  return plan.unserved === undefined ? result : { ...result, unserved: plan.unserved };
}

function checkRefusalsOf(
  scenario: Scenario,
  { harmlessRefusals = [] }: ScenarioPlan,
  result: SeedResult,
  options: RunOptions,
): void {
  const isWhole = options.until === undefined && options.untilUs === undefined;
  const own = { ...signsOfLife(options), tellStory: false };
  checkRefusals(scenario, result, isWhole, harmlessRefusals, (plan) =>
    aroundPlan(scenario, plan, () => runAndJudge(scenario, plan.world.seed, plan, own)),
  );
}

function signsOfLife({ onProgress, eachSecond }: RunOptions): RunOptions {
  return { ...(onProgress && { onProgress }), ...(eachSecond && { eachSecond }) };
}

/** Runs a plan with `trials` once, and leaves the judging to the caller. */
export function runSteered(
  scenario: Scenario,
  seed: number,
  plan: ScenarioPlan,
  options: RunOptions,
): SteeredRun {
  const made: SteeredWorld[] = [];
  const own = { ...options, tellStory: false, onSteered: (one: SteeredWorld) => made.push(one) };
  const result = aroundPlan(scenario, plan, () => runAndJudge(scenario, seed, plan, own));
  const [steered] = made;
  assert(steered !== undefined, 'a plan with trials has a steered world');
  return { result, steered };
}

function runTrials(scenario: Scenario, seed: number, plan: ScenarioPlan, options: RunOptions): SeedResult {
  const startedAt = performance.now();
  const first = runSteered(scenario, seed, plan, options);
  if (options.until !== undefined) return first.result;
  const refusals = [...(first.result.refusals ?? [])];
  const completed = (judged: SeedResult): SeedResult => ({
    ...withoutIgnored(judged, plan.ignore),
    elapsedMs: performance.now() - startedAt,
    ...(refusals.length > 0 && { refusals }),
  });
  const steerer = steererOf(scenario);
  assert(steerer !== undefined, 'its world was steered');
  const result = completed(
    steerer.judge(scenario, plan, first, {
      run(other) {
        const run = runSteered(scenario, seed, other, signsOfLife(options));
        refusals.push(...(run.result.refusals ?? []));
        return run;
      },
      onFinding(judged) {
        const soFar = completed(judged);
        // A finding that may follow from a refusal must not be shown, not even for a moment.
        checkRefusalsOf(scenario, plan, soFar, options);
        options.onFinding?.(soFar);
      },
    }),
  );
  const [finding] = result.findings;
  if (finding === undefined || result.runs !== undefined || options.tellStory === false) return result;
  return { ...result, ...explainSeed(scenario, seed, finding, { ...options, plan, findIsolation: false }) };
}

/**
 * The plan that a replay of a seed shows. If its findings have runs of their own, that is the first of these.
 */
export function shownPlan(scenario: Scenario, seed: number, options: RunOptions = {}): ScenarioPlan {
  const plan = scenario.plan(seed);
  if (plan.trials === undefined) return plan;
  return runSeed(scenario, seed, { ...options, plan }).runs?.[0]?.plan ?? plan;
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
  const plan = options.plan ?? scenario.plan(seed);
  return aroundPlan(scenario, plan, () => ledTo(scenario, plan, options, finding));
}

function ledTo(scenario: Scenario, plan: ScenarioPlan, options: RunOptions, finding: Finding): LedTo {
  const { decisions = [], resolutions, reseedAt, untilUs = Infinity, eachSecond, onProgress } = options;
  const { heldBack } = options;
  const same: RunOptions = {
    plan,
    decisions,
    untilUs,
    ...(resolutions && { resolutions }),
    ...(heldBack && { heldBack }),
    ...(reseedAt && { reseedAt }),
    ...(eachSecond && { eachSecond }),
    ...(onProgress && { onProgress }),
    tellStory: false,
  };
  return whatLedTo(scenario, plan, options, finding, (recorder) => {
    const { findings, undecided } = runAndJudge(scenario, plan.world.seed, plan, { ...same, recorder });
    return [...findings, ...undecided].map(({ message }) => message);
  });
}

function runAndJudge(scenario: Scenario, seed: number, plan: ScenarioPlan, options: RunOptions): SeedResult {
  const startedAt = performance.now();
  const { world: worldPlan } = plan;
  const hosts = worldPlan.servers + worldPlan.clients;
  const { on, off } = propertiesFor(scenario, plan, options);
  const tally = new Tally(worldPlan.clients > 0 ? worldPlan.servers : 0);
  const measured = new RunMeasures();
  const review = runtimeOf(scenario.system).beginWorld(options.listener);
  const listeners: Handlers[] = [tally.on, measured.on(plan.groups)];
  if (review.listener !== undefined) listeners.push(review.listener);
  // A property may fail before there is a world to stop.
  let running: World | null = null;
  const { reach, handlers } = countReaches(scenario, plan, () => (running as World).stats);
  listeners.push(...handlers);
  const inForceAt = (finding: Finding): FaultData[] => faultsAround(tally.inForce, happenedAtUs(finding));
  const all =
    options.goesOn === true ? new AllFindings(scenario, (one) => endingOf(world, inForceAt(one))) : null;
  if (all !== null) listeners.push(all.on);
  const wentPast = new Set<string>();
  const watchers = new Watchers(
    plan.groups === undefined ? on : on.map(perGroup),
    {
      servers: [...Array(worldPlan.servers).keys()],
      hosts,
      firstClient: worldPlan.servers,
      hostNames: worldPlan.hostNames,
      ...(plan.groups === undefined ? {} : { groups: plan.groups }),
      progressBoundUs: scenario.progressBoundUs,
      rhoPpm: scenario.rhoPpm,
      maxStates: STATES_MAX,
      searchAnyway: streamOf(seed, 'judge/search').below(SEARCH_EVERY) === 0,
      onProgress: () => options.onProgress?.(running?.nowUs ?? 0),
      thrown: () => describeThrown(running?.thrown),
      programs: programsPlanOf(scenario.system, plan, scenario.faults),
      ignore: plan.ignore,
      goesPast:
        all?.add ?? (plan.seeks && seeking(scenario, plan.seeks, (one) => wentPast.add(one.property))),
    },
    () => running?.stop(),
  );
  const { count } = watchers.counters;
  for (const name of scenario.system.addons ?? []) count('addons', name);
  for (const text of runtimeOf(scenario.system).warningsBefore?.() ?? []) count('set-up-warnings', text);
  // reports/result/unjudged.ts compares these roles with the notes.
  if (scenario.system.services !== undefined)
    for (const role of worldPlan.episodes.flatMap(({ target }) => selectorOf(target) ?? []))
      count('aimed-at', role);
  const counting: readonly Counter[] = [
    ...(plan.trials === undefined ? (scenario.mixed?.mixes ?? []) : []).map((mix) =>
      mix.counter(scenario, plan, count),
    ),
    ...serviceCounters(scenario.system.services, count, plan.trials !== undefined),
    noteCounter(count),
  ];
  watchers.alsoShow([...listeners, ...counting.map((one) => one.on)]);
  const made = makeWorldAndLoad(scenario, plan, options, (observation, envelope, kind) =>
    watchers.observe(observation, envelope, kind),
  );
  const { world } = made;
  running = world;
  world.betweenEvents = all?.look ?? null;
  if (watchers.findings.length > 0) world.stop();
  const stopTiming = countLongComputations(worldPlan, watchers.counters.count);
  const runner = settlesFromUs(plan) === null ? world : new Settling(made, plan, watchers, on);
  advance(world, runner, Math.min(planLengthUs(worldPlan), options.untilUs ?? Infinity), options);
  stopTiming();
  const judgedFrom = performance.now();
  options.onEntering?.(0, world.nowUs, 0);
  if (watchers.findings.length === 0 && options.until === undefined) {
    watchers.end({ at: world.nowUs, node: 0, group: 0, boot: 0, seq: world.events });
  }
  const judgeMs = performance.now() - judgedFrom;
  all?.look();
  for (const property of all?.unchecked ?? []) count('unchecked', property);
  const found =
    all?.findings ?? watchers.findings.map((one) => (plan.seeks === undefined ? one : withId(scenario, one)));
  for (const one of counting) one.end?.(world.nowUs, found.length > 0);
  const succeeded = tally.counts.ok;
  const {
    findings: reviewed,
    undecided,
    unserved,
    refusals = [],
  } = review.end({
    world,
    plan,
    findings: found,
    succeeded,
    count,
  });
  const withEdits = (one: Finding): Finding =>
    withEditLine(one, scenario.workload?.editsFor?.(one, plan) ?? []);
  const findings = reviewed.map(withEdits);
  const suspicions = [...watchers.suspicions.values()].map((one) => ({
    ...one,
    finding: withEdits(one.finding),
  }));
  const own = watchers.counters.taken();
  const counters = plan.counters === undefined ? own : addCounters(own, plan.counters);
  const [first] = findings;
  const led =
    first === undefined || options.tellStory === false ? null : ledTo(scenario, plan, options, first);
  const faults = Object.create(null) as Record<string, number>;
  const touched = Object.create(null) as Record<string, number>;
  for (const { id } of scenario.faults) {
    faults[id] = world.fired[id] ?? 0;
    touched[id] = world.touched[id] ?? 0;
  }
  // A trial gets its finding later, and a replay is compared with its repro.
  const mayHaveRepro = first !== undefined || plan.trials !== undefined || options.resolutions !== undefined;
  const files = mayHaveRepro ? runtimeOf(scenario.system).digestsOfFiles?.() : undefined;
  const result: SeedResult = {
    scenario: scenario.name,
    seed,
    hash: world.hash,
    checkpoints: world.checkpoints,
    events: world.events,
    virtualUs: world.nowUs,
    elapsedMs: performance.now() - startedAt,
    judgeMs,
    findings,
    ...(suspicions.length > 0 && { suspicions }),
    ...(counters !== undefined && { counters }),
    ...(plan.lastSeed !== undefined && { lastSeed: plan.lastSeed }),
    ...(plan.isBaselineIdle && { isBaselineIdle: true }),
    undecided: [...watchers.undecided, ...undecided],
    switchedOff: off,
    faults,
    touched,
    reach,
    counts: countsOf(world, watchers, tally, faults),
    measures: measured.taken(),
    resolutions: world.resolutions,
    ...(files !== undefined && { files }),
    ...(unserved !== null && { unserved }),
    ...(refusals.length > 0 && { refusals }),
    ...(wentPast.size > 0 && { wentPast: [...wentPast] }),
    inForce: first === undefined ? [] : inForceAt(first),
    lastEvents: led?.lastEvents ?? [],
    ...(led !== null && { story: led.story, calls: led.calls }),
    ...(led?.isolation !== undefined && { isolation: led.isolation }),
    ...(options.dump !== undefined && { views: options.dump.map((host) => world.inspect(host)) }),
    ...(options.dumpData !== undefined && { data: options.dumpData.map((one) => findData(one, world)) }),
  };
  return all === null || first === undefined ? result : { ...result, runs: all.runsOf(plan, result) };
}

/** @returns how often each reach has happened so far, and the handlers that count it */
function countReaches(
  scenario: Scenario,
  { groups }: ScenarioPlan,
  stats: () => WorldStats,
): { readonly reach: Record<string, number>; readonly handlers: readonly Handlers[] } {
  // No prototype, so that `__proto__` is an ordinary name.
  const reach = Object.create(null) as Record<string, number>;
  const handlers = scenario.reach.map((item) => {
    reach[item.name] = 0;
    const watch = (): Handlers => item.watch(() => void (reach[item.name]! += 1), stats).on as Handlers;
    return groups !== undefined && item.acrossGroups !== true ? routed(groups, watch) : watch();
  });
  return { reach, handlers };
}

/** Runs the world until `lengthUs`, the first violation, or until it has settled. */
function advance(world: World, runner: Pick<Settling, 'run'>, lengthUs: number, options: RunOptions): void {
  if (options.until !== undefined) runUntil(world, options.until, options);
  else if (options.onProgress === undefined && options.eachSecond === undefined) runner.run(lengthUs);
  else {
    const { eachSecond = eachSecondOfAllRuns.guard ?? ((run) => run()) } = options;
    for (let untilUs = 1_000_000; ; untilUs += 1_000_000) {
      eachSecond(() => runner.run(Math.min(untilUs, lengthUs)));
      options.onProgress?.(world.nowUs);
      if (untilUs >= lengthUs || world.isStopped) break;
    }
  }
}

/** Steps to event `until` or to the end of the run. A violation ends the run. */
function runUntil(world: World, until: number, { onProgress, onBeforeLast }: RunOptions): void {
  while (world.events < until - 1 && world.step()) {
    heartbeat();
    if (world.events % STEPS_PER_SIGN === 0) onProgress?.(world.nowUs);
  }
  if (world.isStopped || world.events >= until) return;
  onBeforeLast?.();
  world.step();
}
