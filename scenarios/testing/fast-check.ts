/**
 * Scenarios as properties of fast-check: plans are arbitrary values, and shrink to the smallest one that
 * still fails.
 *
 * ```ts
 * await fc.assert(fc.property(planArbitrary(scenario), (run) => holds(scenario, run)), { numRuns: 200 });
 * ```
 *
 * The seed of fast-check decides which seeds of the scenario are drawn, so the `{ seed, path }` that it
 * prints finds the same runs again. This is a separate entry, `stormglass/fast-check`, because the package
 * works without fast-check.
 *
 * @module stormglass/fast-check
 */
import * as fc from 'fast-check';
import { sidesOf } from '../../reports/words/about-words.ts';
import { counted, duration, instant } from '../../reports/words/figures.ts';
import { hostName } from '../../properties/run/hosts.ts';
import { whyIdle } from '../../reports/result/idle-runs.ts';
import { addSeed, type ScenarioTally } from '../../reports/result/tally.ts';
import { inWords, missedIn } from '../../reports/result/untested.ts';
import { describeScenario } from '../engine/project/load-scenario.ts';
import { emptyTallyOf } from '../engine/project/scenario-tally.ts';
import type { SeedResult } from '../engine/run/run-contract.ts';
import { reduce, sizeOf } from '../engine/replay/reduce.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { masked } from '../engine/secrets/mask.ts';
import { noteSecretsOfCaller } from './test-secrets.ts';
import type { Scenario, ScenarioPlan } from '../engine/author/scenario.ts';
import { asShrinks, type Shrinks } from './fast-check-versions.ts';
import { testParts } from './parts.ts';

/**
 * A run to try: the plan, and the seed of the random streams for everything that the plan leaves open. Plain
 * data.
 */
export interface PlannedRun {
  readonly scenario: string;
  readonly seed: number;
  readonly plan: ScenarioPlan;
}

const seedMax = 2 ** 31 - 1;

/** The result of a run in `holds`: the violated property. */
interface Tried {
  violated?: string;
}

/** Prints the size of a plan in one line, because the whole plan would fill the screen. */
class Planned implements PlannedRun {
  readonly scenario: string;
  readonly seed: number;
  readonly plan: ScenarioPlan;
  readonly tried: Tried = {};
  /** The run from which this one was shrunk. */
  readonly larger: Tried;

  constructor(scenario: string, seed: number, plan: ScenarioPlan, larger: Tried = {}) {
    this.scenario = scenario;
    this.seed = seed;
    this.plan = plan;
    this.larger = larger;
  }

  [fc.toStringMethod](): string {
    const { servers, clients, episodes, operations, virtualUs } = sizeOf(this.plan);
    return `${this.scenario}, seed ${this.seed}: ${counted(servers, 'server')}, ${counted(clients, 'client')}, ${counted(episodes, 'fault')}, ${counted(operations, 'operation')}, ${duration(virtualUs)} of virtual time`;
  }
}

class PlanArbitrary extends fc.Arbitrary<PlannedRun> {
  readonly #scenario: Scenario;

  constructor(scenario: Scenario) {
    super();
    this.#scenario = scenario;
  }

  override generate(random: fc.Random): fc.Value<PlannedRun> {
    const seed = random.nextInt(1, seedMax);
    return new fc.Value(new Planned(this.#scenario.name, seed, this.#scenario.plan(seed)), undefined);
  }

  override canShrinkWithoutContext(value: unknown): value is PlannedRun {
    return value instanceof Planned && value.scenario === this.#scenario.name;
  }

  override shrink(run: PlannedRun): Shrinks<PlannedRun> {
    const { scenario, seed, plan } = run;
    const larger = (run as Planned).tried;
    const declared = this.#scenario;
    function* smaller(): Generator<fc.Value<PlannedRun>> {
      for (const one of reduce(plan, declared)) {
        yield new fc.Value(new Planned(scenario, seed, one, larger), undefined);
      }
    }
    return asShrinks(smaller());
  }
}

/**
 * Plans of a scenario, each drawn from a seed and shrunk by `reduce`: fewer faults, operations and hosts,
 * shorter, in better conditions. The number of servers and clients stays within the declared range.
 */
export function planArbitrary(scenario: Scenario): fc.Arbitrary<PlannedRun> {
  return new PlanArbitrary(scenario);
}

/**
 * Runs a plan in the thread of the test.
 * @returns true if no property is violated. Some runs do not count (`fc.pre`): those with an undecided
 *   property, those in which no operation succeeded or no model of `linearizable()` knows the operations, and
 *   shrunk ones that violate another property than the original plan. No run counts before each property
 *   has had something to check
 * @throws Error with the property, what happened and the observations that prove it, or if a property has
 *   had nothing to check in a hundred runs
 */
export function holds(scenario: Scenario, run: PlannedRun): true {
  noteSecretsOfCaller(holds);
  const { seed, plan } = run;
  const result = masked(runSeed(scenario, seed, { plan }));
  const { findings, undecided, counts } = result;
  // If the author runs a counterexample again, perhaps after a fix, any violation is reported.
  const sought = run instanceof Planned && run.tried.violated === undefined ? run.larger.violated : undefined;
  const finding = findings.find(({ property }) => property === sought) ?? findings[0];
  if (finding !== undefined) {
    fc.pre(sought === undefined || finding.property === sought);
    if (run instanceof Planned) run.tried.violated = finding.property;
    throw new Error(
      [
        `${finding.property}: ${finding.message}`,
        ...finding.evidence.map((e) => `  ${instant(e.at)}  ${hostName(e.node, plan.world)}  ${e.text}`),
        ...(finding.details ?? []).map((line) => `  ${line}`),
        ...sidesOf(finding, plan.world).map(([name, text]) => `  ${name}  ${text}`),
      ].join('\n'),
    );
  }
  const isTested = sought !== undefined || hasTestedEnough(scenario, result);
  // Neither held nor violated: a search ran out of budget, or no operation was left to show progress.
  fc.pre(undecided.length === 0);
  // A run does not count either if no operation succeeded or none was checked.
  fc.pre(whyIdle(counts) === null && isTested);
  return true;
}

/** fast-check tells nobody when its runs are over, so they are added up here for each scenario. */
const tallies = new WeakMap<Scenario, ScenarioTally>();
/** So many runs may go by before a property of the scenario first has something to check. */
const PATIENCE_RUNS = 100;

/** Whether the runs so far would pass as a campaign. Until they do, none counts. */
function hasTestedEnough(scenario: Scenario, result: SeedResult): boolean {
  const tally = tallies.get(scenario) ?? emptyTallyOf(describeScenario(scenario), { first: 1, seeds: 0 });
  tallies.set(scenario, tally);
  addSeed(tally, { ...result, undecided: [] }, { servers: 0 }, null);
  if (testParts.lacksChoice(result)) throw new Error(result.undecided[0]?.message);
  // fast-check draws more plans in place of idle ones, and demands no coverage of faults and goals.
  const [untested] = missedIn(tally).filter(({ property }) => property !== undefined);
  if (untested === undefined || tally.seeds < PATIENCE_RUNS) return untested === undefined;
  throw new Error(`Coverage not met after ${counted(tally.seeds, 'run')}: ${inWords(untested)}.`);
}

export { reduce, sizeOf } from '../engine/replay/reduce.ts';

export { machineScenario } from './machine-scenario.ts';
export type { MachineArguments, MachineScenarioOptions } from './machine-scenario.ts';

export { counterexample, triedMerges } from './merge-laws.ts';
export type { MergeRegistration } from './merge-laws.ts';
