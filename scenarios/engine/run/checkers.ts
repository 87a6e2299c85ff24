/**
 * All that listens to the observations of one run: the properties, which stop the world at the first
 * violation, and the counters for coverage and measurements. At the end they make the run's result.
 */
import type { Envelope, Observation } from '../../../core/observe.ts';
import { EMITTED_SECTION, HANDLERS_SECTION } from '../../../properties/data/heard.ts';
import type { Finding } from '../../../properties/finding.ts';
import { isLinearizability } from '../../../properties/history/linearizability/linearizable.ts';
import { perGroup, routed } from '../../../properties/per-group.ts';
import type { Handlers, Property } from '../../../properties/property.ts';
import { Watchers, type RunFacts } from '../../../properties/watchers.ts';
import { WRITTEN_FAULTS_SECTION } from '../../../reports/result/counts/written-faults.ts';
import type { FaultData } from '../../../reports/result/tally.ts';
import { UNASKED } from '../../../reports/result/idle-runs.ts';
import { defined } from '../../../core/assert.ts';
import { restCutOff } from '../../../sim/faults/nemesis/partitions.ts';
import { streamOf } from '../../../sim/random/random.ts';
import type { World } from '../../../sim/world.ts';
import type { WorldStats } from '../../../sim/world-spec.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { findData } from './dump-data.ts';
import { headlineFirst } from './headline-first.ts';
import { noteCounter } from './note-counter.ts';
import type { ChosenProperties } from './properties-for.ts';
import type { SeedResult } from './run-contract.ts';
import { RunMeasures } from './run-measures.ts';
import { countsOf, faultsAround, Tally } from './run-tally.ts';
import type { Run } from './system-runtime.ts';
import { describeThrown } from './thrown.ts';
import { happenedAtUs } from './what-led-to.ts';
import { countWrittenFaults } from './written-faults.ts';
import { traitsOf } from '../author/system-kind.ts';

/** Most states that a linearizability search visits: about two seconds. */
export const STATES_MAX = 8_000_000;
/**
 * The order of the Raft log usually proves a history linearizable. About one in this many seeds searches for
 * an order all the same, which tests the checker itself.
 */
const SEARCH_EVERY = 16;
/** The name of a random stream decides its numbers, so this one cannot change. */
const SEARCH_STREAM = 'judge/search';
/** A system may put ids into the kinds of its observations. */
const KINDS_MAX = 200;

export class Checkers {
  readonly properties: ChosenProperties;
  /** Passes each observation to the properties and counters that listen to its kind. */
  readonly watchers: Watchers;
  readonly tally: Tally;
  readonly #run: Run;
  readonly #measures = new RunMeasures();
  readonly #goalHits: Record<string, number>;
  readonly #startedAt = performance.now();
  #checkMs = 0;
  /** Null until `watch()`. The checkers come first, because the world needs their `observe`. */
  #world: World | null = null;

  /** @param facts what a runtime tells the properties besides the plan */
  constructor(run: Run, properties: ChosenProperties, facts: Partial<RunFacts> = {}) {
    const { scenario, plan, options } = run;
    this.#run = run;
    this.properties = properties;
    this.tally = new Tally(plan.world.clients > 0 ? plan.world.servers : 0);
    const goals = countGoals(scenario, plan, () => defined(this.#world, 'the run has begun').stats);
    this.#goalHits = goals.hits;
    this.watchers = new Watchers(
      plan.groups === undefined ? properties.on : properties.on.map(perGroup),
      { ...this.#factsOf(run), ...facts },
      () => this.#world?.stop(),
    );
    this.watchers.alsoShow([
      this.tally.on,
      this.#measures.on(plan.groups),
      options.listener ?? {},
      ...goals.handlers,
      noteCounter(this.watchers.counters.count).on,
    ]);
    // Collecting them costs time, and only the message about a user's handler or fault needs them.
    const hasOwnHandlers = this.watchers.counters.of(HANDLERS_SECTION).size > 0;
    if (hasOwnHandlers || scenario.written !== undefined) this.watchers.kinds = new Set();
  }

  readonly observe = (observation: Observation, envelope: Envelope, kind: string): void =>
    this.watchers.observe(observation, envelope, kind);

  /** From now on, a violation stops this world. */
  watch(world: World): void {
    this.#world = world;
    if (this.watchers.findings.length > 0) world.stop();
  }

  /** Checks what only the whole run shows, such as whether its history is linearizable. */
  end({ nowUs: at, events: seq }: World): void {
    const from = performance.now();
    const envelope = { at, node: 0, group: 0, boot: 0, seq };
    if (this.watchers.findings.length === 0) this.watchers.end(envelope);
    else if (!traitsOf(this.#run.scenario.system).showsByNotes) this.#checkResponsesSoFar(envelope);
    this.#checkMs = performance.now() - from;
  }

  /**
   * A violation has ended the run, but a lock or a barrier may have given a wrong response before, which no
   * property checks until the end. That response may be the cause of the violation.
   */
  #checkResponsesSoFar(envelope: Envelope): void {
    const { findings, undecided } = this.watchers;
    const foundBefore = findings.length;
    const undecidedBefore = undecided.length;
    this.watchers.endSome(envelope, comparesResponses);
    const beside = findings.splice(foundBefore);
    findings.push(...beside.map((one): Finding => ({ ...one, isBesideAnother: true })));
    // The run has its verdict, so a search that gives up leaves nothing open.
    undecided.length = undecidedBefore;
  }

  faultsAround(finding: Finding): FaultData[] {
    const near = faultsAround(this.tally.inForce, happenedAtUs(finding));
    if (this.#run.options.listsAllFaults !== true) return near;
    // Cutting off the rest is a part of the healing, which shrinking does not count as a fault.
    return this.tally.inForce.filter((one) => one.fault !== restCutOff.id || near.includes(one));
  }

  /** @param findings those that stand, if a runtime has reviewed them */
  resultOf(world: World, findings: readonly Finding[] = headlineFirst(this.watchers.findings)): SeedResult {
    const { scenario, seed, options } = this.#run;
    const { watchers } = this;
    const faults = byFault(scenario, world.fired);
    const warnings = [...watchers.warnings.values()];
    this.#countWhatNeverCame(world);
    if (this.#hasIdleClients()) watchers.counters.count(...UNASKED);
    const counters = watchers.counters.taken();
    return {
      scenario: scenario.name,
      seed,
      hash: world.hash,
      checkpoints: world.checkpoints,
      events: world.events,
      virtualUs: world.nowUs,
      elapsedMs: performance.now() - this.#startedAt,
      checkMs: this.#checkMs,
      findings,
      ...(warnings.length > 0 && { warnings }),
      ...(counters !== undefined && { counters }),
      undecided: watchers.undecided,
      switchedOff: this.properties.off,
      faults,
      touched: byFault(scenario, world.touched),
      goalHits: this.#goalHits,
      counts: countsOf(world, watchers, this.tally, faults),
      measures: this.#measures.taken(),
      resolutions: world.resolutions,
      inForce: findings[0] === undefined ? [] : this.faultsAround(findings[0]),
      lastEvents: [],
      ...(options.dump !== undefined && { views: options.dump.map((host) => world.inspect(host)) }),
      ...(options.dumpData !== undefined && { data: options.dumpData.map((one) => findData(one, world)) }),
    };
  }

  #hasIdleClients(): boolean {
    const { scenario, plan } = this.#run;
    const { open, ok, fail, info } = this.tally.counts;
    const hasWorkload = scenario.spec?.workload !== undefined && plan.world.clients > 0;
    return hasWorkload && open + ok + fail + info === 0;
  }

  /** If a handler or a fault has waited in vain, the report lists what the system emitted instead. */
  #countWhatNeverCame(world: World): void {
    const { counters, kinds } = this.watchers;
    if (kinds === null) return;
    countWrittenFaults(this.#run, world, counters.count);
    const awaited = [HANDLERS_SECTION, WRITTEN_FAULTS_SECTION].flatMap((one) => [
      ...counters.of(one).values(),
    ]);
    if (!awaited.includes(0)) return;
    for (const kind of [...kinds].slice(0, KINDS_MAX)) counters.count(EMITTED_SECTION, String(kind), 0);
  }

  #factsOf({ scenario, seed, plan, options }: Run): RunFacts {
    const { servers, clients, hostNames } = plan.world;
    return {
      servers: [...Array(servers).keys()],
      hosts: servers + clients,
      firstClient: servers,
      hostNames,
      ...(plan.groups !== undefined && { groups: plan.groups }),
      progressBoundUs: scenario.progressBoundUs,
      rhoPpm: scenario.rhoPpm,
      traits: traitsOf(scenario.system),
      timings: scenario.system.timings?.(plan.configuration),
      maxStates: STATES_MAX,
      searchAnyway: streamOf(seed, SEARCH_STREAM).below(SEARCH_EVERY) === 0,
      onProgress: () => options.onProgress?.(this.#world?.nowUs ?? 0),
      thrown: () => describeThrown(this.#world?.thrown),
      ignore: plan.ignore,
    };
  }
}

function comparesResponses(property: Property | undefined): boolean {
  return property !== undefined && isLinearizability(property) && property.model.responses !== undefined;
}

/** The count of each fault of the scenario, also of those that never happened, and of the extra ones. */
function byFault(
  { faults, extraFaults = [] }: Scenario,
  counts: Readonly<Record<string, number>>,
): Record<string, number> {
  const all = Object.create(null) as Record<string, number>;
  for (const { id } of faults) all[id] = counts[id] ?? 0;
  for (const { id } of extraFaults) if (counts[id]) all[id] = counts[id];
  return all;
}

/** @returns how often each coverage goal has happened so far, and the handlers that count it */
function countGoals(
  scenario: Scenario,
  { groups }: ScenarioPlan,
  stats: () => WorldStats,
): { readonly hits: Record<string, number>; readonly handlers: readonly Handlers[] } {
  // No prototype, so that `__proto__` is an ordinary name.
  const goals = Object.create(null) as Record<string, number>;
  const handlers = scenario.goals.map((item) => {
    goals[item.name] = 0;
    const hit = (): void => {
      goals[item.name] = defined(goals[item.name], 'each goal has a count') + 1;
    };
    const watch = (): Handlers => item.watch(hit, stats).on as Handlers;
    return groups !== undefined && item.acrossGroups !== true ? routed(groups, watch) : watch();
  });
  return { hits: goals, handlers };
}
