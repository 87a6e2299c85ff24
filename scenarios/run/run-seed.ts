/** Runs one seed from its plan to a verdict: builds the world, checks the scenario's properties, stops at the first violation, and counts. */
import type { Finding } from '../../properties/finding.ts';
import { perGroup, routed } from '../../properties/per-group.ts';
import type { Assumption, Handlers, Property } from '../../properties/property.ts';
import { Watchers } from '../../properties/watchers.ts';
import type { FaultData } from '../../reports/result/tally.ts';
import { inUtc, takeSimulatorError, undoLatePatches, withPrograms } from '../../sim/guest/index.ts';
import { heartbeat } from '../../sim/heartbeat.ts';
import { lockstep, type Divergence } from '../../sim/lockstep.ts';
import { driftOf } from '../../sim/nemesis/clocks.ts';
import { partitionFaults } from '../../sim/nemesis/partitions.ts';
import { planLengthUs, type Episode, type WorldPlan } from '../../sim/plan.ts';
import { streamOf } from '../../sim/random.ts';
import type { World, WorldStats } from '../../sim/world.ts';
import { isAtEnd } from '../author/at-end.ts';
import { isMinority } from '../author/draw-plan.ts';
import { startOf } from '../author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { checkBlame } from '../runtimes/blame.ts';
import { checkNode } from '../runtimes/check-node.ts';
import { doubtsOf } from '../runtimes/doubts.ts';
import { LaterListener } from '../runtimes/later-listener.ts';
import { leftBehind } from '../runtimes/leak-detector.ts';
import { whyUnserved, withReason } from '../runtimes/unserved.ts';
import { withValueInSentence } from '../runtimes/value-in-sentence.ts';
import { makeWorld } from './make-world.ts';
import type { RunCounts, RunOptions, SeedResult } from './run-contract.ts';
import { RunMeasures } from './run-measures.ts';
import { describeThrown } from './thrown.ts';
import { happenedAtUs, STEPS_PER_SIGN, whatLedTo, type LedTo } from './what-led-to.ts';

/** Most states that a linearizability search visits: about two seconds. */
export const STATES_MAX = 8_000_000;
/** An upper bound for the number of hosts. */
const HOSTS_BOUND = 1_024;

/** Whether the plan keeps every clock within ρ. */
function driftStaysWithin(plan: WorldPlan, rhoPpm: number): boolean {
  const drifts = plan.episodes.filter((episode) => driftOf(episode) !== 0);
  return plan.clocks.every((clock, host) => {
    // A selector may choose any server, and a trigger may fire at any time after it is armed.
    const mine = drifts.filter(({ target }) =>
      'hosts' in target ? target.hosts.includes(host) : host < plan.servers,
    );
    return [null, ...mine].every((start) => {
      let up = clock.driftPpm;
      let down = clock.driftPpm;
      for (const episode of mine) {
        if (start === null || !overlaps(episode, startOf(start))) continue;
        up += Math.max(0, driftOf(episode));
        down += Math.min(0, driftOf(episode));
      }
      return up <= rhoPpm && down >= -rhoPpm;
    });
  });
}

function overlaps(episode: Episode, instant: number): boolean {
  const from = startOf(episode);
  const to = 'atUs' in episode.when ? from + episode.durationUs : Infinity;
  return from <= instant && instant < to;
}

/** Whether damage hits only a minority of each group. Plans edited by hand may violate that. */
function damageStaysWithin(scenario: Scenario, { world: plan, groups }: ScenarioPlan): boolean {
  const damaging = scenario.faults.filter((fault) => fault.damages === true).map((fault) => fault.id);
  const episodes = plan.episodes.filter((episode) => damaging.includes(episode.fault));
  const all = [...Array(plan.servers).keys()];
  const hit = new Set(episodes.flatMap(({ target }) => ('hosts' in target ? target.hosts : all)));
  return isMinority(
    [...hit].filter((host) => plan.atlas?.includes(host)),
    plan.servers,
    groups,
  );
}

/** Separates the properties that apply to this plan from those whose assumptions it violates. */
function propertiesFor(
  scenario: Scenario,
  plan: ScenarioPlan,
  options: RunOptions,
): { readonly on: readonly Property[]; readonly off: readonly string[] } {
  const broken = new Set<Assumption>();
  if (!driftStaysWithin(plan.world, scenario.rhoPpm)) broken.add('drift<=rho');
  if (!damageStaysWithin(scenario, plan)) broken.add('damage<=f');
  const on: Property[] = [];
  const off: string[] = [];
  for (const property of scenario.properties) {
    // Plans of old repros may not name the function.
    const isAsked = !isAtEnd(property) || plan.atEnd?.includes(property.calls) === true;
    const judgesHistory = property.id.startsWith('linearizable-');
    if (!isAsked || property.assumes.some((assumption) => broken.has(assumption))) off.push(property.id);
    else if (options.judgeHistory !== false || !judgesHistory)
      on.push(plan.world.schedule === undefined || judgesHistory ? property : withoutEnd(property, off));
  }
  return { on, off };
}

/**
 * A run that follows a schedule is cut off after some events. What must hold in the end need not hold yet.
 * @param off receives the property's id if it says something of the end
 */
function withoutEnd(property: Property, off: string[]): Property {
  return {
    ...property,
    watch(context) {
      const { on, end } = property.watch(context);
      if (end !== undefined) off.push(property.id);
      return { on };
    },
  };
}

/** Counts what happens in a run. */
class Tally {
  readonly counts = { open: 0, ok: 0, fail: 0, info: 0, snapshotsInstalled: 0 };
  readonly #terms = new Map<number, number>();
  readonly inForce: { fault: string; hosts: readonly number[]; fromUs: number; toUs: number }[] = [];
  readonly #active = new Map<number, number>();
  readonly #firstAsker: number;

  /** @param firstAsker first host whose operations count: a client, or server 0 if there are no clients */
  constructor(firstAsker: number) {
    this.#firstAsker = firstAsker;
  }

  readonly on: Handlers = {
    // Servers may emit these observations for their own purposes; only operations of clients count.
    invoked: (_, { node }) => {
      if (node >= this.#firstAsker) this.counts.open += 1;
    },
    completed: ({ outcome }, { node }) => {
      if (node < this.#firstAsker) return;
      // A system may report an end without a beginning.
      if (this.counts.open > 0) this.counts.open -= 1;
      this.counts[outcome] += 1;
    },
    termChanged: (o, e) => {
      this.#terms.set(e.group * HOSTS_BOUND + e.node, o.term);
    },
    recovered: (o, e) => {
      this.#terms.set(e.group * HOSTS_BOUND + e.node, o.term);
    },
    snapshotRestored: (o) => {
      if (o.from === 'leader') this.counts.snapshotsInstalled += 1;
    },
    faultStarted: (o, e) => {
      this.#active.set(o.episode, this.inForce.length);
      this.inForce.push({ fault: o.fault, hosts: [...o.targets], fromUs: e.at, toUs: Infinity });
    },
    faultEnded: (o, e) => {
      const at = this.#active.get(o.episode);
      const ended = at === undefined ? undefined : this.inForce[at];
      if (ended !== undefined) ended.toUs = e.at;
    },
  };

  finalTerms(): number {
    let sum = 0;
    for (const term of this.#terms.values()) sum += term;
    return sum;
  }
}

/** Faults active at this time or in the two seconds before. */
function forceAround(faults: readonly FaultData[], atUs: number): FaultData[] {
  return faults.filter((fault) => fault.fromUs <= atUs && fault.toUs >= atUs - 2_000_000);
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

/**
 * Runs one seed of a scenario and judges it.
 * @param seed 1 … 2^53−1; with `options.plan`, the seed of the random streams
 * @throws GuestError (`GUEST_IN_PROMISE`) if the system runs programs and the call is inside a promise: use `await inMacrotask(() => runSeed(…))`. CannotRun if a
 *   program needs what is not simulated (`UNSUPPORTED`), if this Node is not supported (`UNSUPPORTED_NODE`), or if Stormglass fails (`CANNOT_RUN`). Errors of
 *   the scenario while it draws its plan are thrown too; errors of its processes are violations of `process-alive`
 */
export function runSeed(scenario: Scenario, seed: number, options: RunOptions = {}): SeedResult {
  return watched(scenario, () => runAndJudge(scenario, seed, options));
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
  return watched(scenario, () => ledTo(scenario, options.plan ?? scenario.plan(seed), options, finding));
}

function ledTo(scenario: Scenario, plan: ScenarioPlan, options: RunOptions, finding: Finding): LedTo {
  const { decisions = [], resolutions, reseedAt, untilUs = Infinity, eachSecond, onProgress } = options;
  const same: RunOptions = {
    plan,
    decisions,
    untilUs,
    ...(resolutions && { resolutions }),
    ...(reseedAt && { reseedAt }),
    ...(eachSecond && { eachSecond }),
    ...(onProgress && { onProgress }),
    tellStory: false,
  };
  return whatLedTo(scenario, plan, options, finding, (recorder) => {
    const { findings, undecided } = runAndJudge(scenario, plan.world.seed, { ...same, recorder });
    return [...findings, ...undecided].map(({ message }) => message);
  });
}

function watched<T>({ system }: Scenario, work: () => T): T {
  return inUtc(() => (system.runsPrograms === true ? checkedRun(work) : leftBehind.during(work)));
}

/** Programs may leave timers and promises when they return, because their kernels run them later. */
function checkedRun<T>(work: () => T): T {
  checkNode();
  return withPrograms(work);
}

function runAndJudge(scenario: Scenario, seed: number, options: RunOptions): SeedResult {
  const startedAt = performance.now();
  takeSimulatorError();
  const plan = options.plan ?? scenario.plan(seed);
  const { world: worldPlan } = plan;
  const hosts = worldPlan.servers + worldPlan.clients;
  const { on, off } = propertiesFor(scenario, plan, options);
  const tally = new Tally(worldPlan.clients > 0 ? worldPlan.servers : 0);
  const measured = new RunMeasures();
  const { listener } = options;
  const later =
    scenario.system.runsPrograms === true && listener !== undefined ? new LaterListener(listener) : null;
  const heard = later?.on ?? listener;
  const listeners: Handlers[] = [tally.on, measured.on(plan.groups), ...(heard === undefined ? [] : [heard])];
  // No prototype, so that `__proto__` is an ordinary name.
  const reach = Object.create(null) as Record<string, number>;
  // A property may fail before there is a world to stop.
  let running: World | null = null;
  const countedSoFar = (): WorldStats => (running as World).stats;
  for (const item of scenario.reach) {
    reach[item.name] = 0;
    const watch = (): Handlers =>
      item.watch(() => {
        reach[item.name] = (reach[item.name] as number) + 1;
      }, countedSoFar).on as Handlers;
    const apart = plan.groups !== undefined && item.acrossGroups !== true;
    listeners.push(apart ? routed(plan.groups, watch) : watch());
  }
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
      searchAnyway: streamOf(seed, 'judge/search').below(16) === 0,
      onProgress: () => options.onProgress?.(running?.nowUs ?? 0),
      thrown: () => describeThrown(running?.thrown),
    },
    () => running?.stop(),
  );
  watchers.alsoShow(listeners);
  const world = makeWorld(scenario, plan, options, (observation, envelope, kind) =>
    watchers.observe(observation, envelope, kind),
  );
  running = world;
  if (watchers.findings.length > 0) world.stop();
  const lengthUs = Math.min(planLengthUs(worldPlan), options.untilUs ?? Infinity);
  if (options.until !== undefined) runUntil(world, options.until, options);
  else if (options.onProgress === undefined && options.eachSecond === undefined) world.run(lengthUs);
  else {
    const { eachSecond = (run) => run() } = options;
    for (let untilUs = 1_000_000; ; untilUs += 1_000_000) {
      eachSecond(() => world.run(Math.min(untilUs, lengthUs)));
      options.onProgress?.(world.nowUs);
      if (untilUs >= lengthUs || watchers.findings.length > 0) break;
    }
  }
  const judgedFrom = performance.now();
  options.onEntering?.(0, world.nowUs, 0);
  if (watchers.findings.length === 0 && options.until === undefined) {
    watchers.end({ at: world.nowUs, node: 0, group: 0, boot: 0, seq: world.events });
  }
  const judgeMs = performance.now() - judgedFrom;
  later?.end();
  if (scenario.system.runsPrograms === true) checkBlame(watchers.findings, world.thrown);

  const isUnserved = scenario.system.runsPrograms === true && tally.counts.ok === 0;
  const unserved = isUnserved ? whyUnserved(world, worldPlan.servers + worldPlan.clients) : null;
  // Also before the run is repeated for its story.
  const shared = undoLatePatches();
  // Without programs, others have changed it: a test runner, for one.
  const doubts = scenario.system.runsPrograms === true ? doubtsOf(watchers.findings, hosts, shared) : [];
  const findings = (doubts.length > 0 ? [] : watchers.findings).map((found) => {
    const finding = unserved === null ? found : withReason(found, unserved);
    return scenario.system.runsPrograms === true ? withValueInSentence(finding, plan) : finding;
  });
  const [first] = findings;
  const led =
    first === undefined || options.tellStory === false ? null : ledTo(scenario, plan, options, first);
  const faults = Object.create(null) as Record<string, number>;
  const touched = Object.create(null) as Record<string, number>;
  for (const { id } of scenario.faults) {
    faults[id] = world.fired[id] ?? 0;
    touched[id] = world.touched[id] ?? 0;
  }
  const { stats } = world;
  const counts: RunCounts = {
    observations: watchers.observations,
    operationsOk: tally.counts.ok,
    operationsFail: tally.counts.fail,
    operationsInfo: tally.counts.info,
    operationsOpen: tally.counts.open,
    operationsShown: watchers.shownOperations,
    operationsJudged: watchers.judgedOperations,
    messagesSent: stats.messagesSent,
    messagesLost: stats.messagesLost,
    crashes: stats.crashes,
    crashesInFsync: stats.crashesInFsync,
    partitions: partitionFaults.reduce((sum, id) => sum + (faults[id] ?? 0), 0),
    activeRuns: world.isActive ? 1 : 0,
    finalTerm: tally.finalTerms(),
    snapshotsInstalled: tally.counts.snapshotsInstalled,
    bytesWritten: stats.bytesWritten,
  };
  return {
    scenario: scenario.name,
    seed,
    hash: world.hash,
    checkpoints: world.checkpoints,
    events: world.events,
    virtualUs: world.nowUs,
    elapsedMs: performance.now() - startedAt,
    judgeMs,
    findings,
    undecided: [...watchers.undecided, ...doubts],
    switchedOff: off,
    faults,
    touched,
    reach,
    counts,
    measures: measured.taken(),
    resolutions: world.resolutions,
    ...(unserved !== null && { unserved }),
    inForce: first === undefined ? [] : forceAround(tally.inForce, happenedAtUs(first)),
    lastEvents: led?.lastEvents ?? [],
    ...(led !== null && { story: led.story, calls: led.calls }),
    ...(led?.isolation !== undefined && { isolation: led.isolation }),
    ...(options.dump !== undefined && { views: options.dump.map((host) => world.inspect(host)) }),
  };
}

/**
 * Whether two worlds of a seed did the same, event by event; else the first event that differs. `divergence` is null if the two agree with each other, but not
 * with the run that was judged.
 */
export type Verification =
  | { readonly same: true }
  | { readonly same: false; readonly message: string; readonly divergence: Divergence | null };

/** What decides a run, as in a repro. */
export type RunChoices = Pick<RunOptions, 'decisions' | 'resolutions'> & { readonly plan: ScenarioPlan };

/**
 * Steps two worlds of the same run in lockstep, to find code that depends on anything but the seed. State that outlives a run (a counter in a module) may
 * affect both worlds alike, so they are also compared with the run that was judged.
 * @param onProgress called now and then with the virtual time, so that a worker can show that it is alive
 * @param judged hash of that run if it reached its end, else null
 */
export function verifyRun(
  scenario: Scenario,
  { plan, ...choices }: RunChoices,
  onProgress?: (virtualUs: number) => void,
  judged: string | null = null,
): Verification {
  let twin: World | null = null;
  // `onProgress` comes only every few thousand events, which may take longer than one event is allowed to.
  const options = { ...choices, onEntering: heartbeat };
  const make = (): World => (twin = makeWorld(scenario, plan, options, () => {}));
  const divergence = watched(scenario, () => {
    const found = lockstep(make, make, onProgress);
    // Two worlds at once disturb one another if a program changes classes late. One after the other, they do not.
    return found === null || undoLatePatches().length === 0 ? found : oneByOne(make);
  });
  if (divergence !== null) return { same: false, message: divergence.message, divergence };
  const { hash } = twin as unknown as World;
  if (judged === null || judged === hash) return { same: true };
  const message = `the first run in this worker had hash ${judged}, two later runs had ${hash}: the code keeps state outside its processes.`;
  return { same: false, message, divergence: null };
}

/** Runs two worlds, and compares how they end. */
function oneByOne(make: () => World): Divergence | null {
  const [first, second] = [1, 2].map(() => {
    const world = make();
    while (world.step());
    undoLatePatches();
    return world;
  });
  if (first!.agreesWith(second!)) return null;
  const message = 'Two runs of the seed ended differently.';
  return { seq: Math.min(first!.events, second!.events), a: null, b: null, message };
}

/** `verifyRun` for the plan of a seed. */
export function verifySeed(
  scenario: Scenario,
  seed: number,
  judged: string | null = null,
  onProgress?: (virtualUs: number) => void,
): Verification {
  return verifyRun(scenario, { plan: scenario.plan(seed) }, onProgress, judged);
}
