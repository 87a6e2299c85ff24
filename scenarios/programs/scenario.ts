/**
 * The `scenario()` that the package exports. It adds to that of the engine what programs and backends need:
 * workloads that ask the running system, and experiments that faults and properties offer (`schedule/`).
 */
import { addCounters } from '../../reports/result/counts/counters.ts';
import { scenario as plainScenario } from '../engine/author/define.ts';
import type { WrittenSpec } from '../engine/author/scenario.ts';
import { plainPlans } from '../engine/author/vary.ts';
import { withLivelockCheckers } from './own-raft/livelock-checkers.ts';
import { Experiments, experimentsBehind } from './schedule/experiments.ts';
import { mixedOf } from './schedule/fault-mix.ts';
import { traitsOf } from '../engine/author/system-kind.ts';
import { runsPrograms } from '../../properties/programs/traits.ts';
import type { Scenario, ScenarioSpec, System } from './types.ts';

const USUAL_DURATION_MS = 20_000;

/**
 * Describes one test: the system, its load, its faults, and the properties that must hold.
 * @returns a scenario whose `plan(seed)` draws everything that is decided before a run starts
 * @throws ScenarioError (`BAD_SCENARIO`) with the field, its value, and what to write instead
 */
export function scenario(written: WrittenSpec): Scenario {
  const learnt: Scenario['learnt'] = new Map();
  const spec = withGeneratedWorkload(withDefaults(written), learnt);
  const plain = plainScenario(withLivelockCheckers(spec));
  const { faults = [], workload } = spec;
  const defined: Scenario = {
    ...plain,
    mixed: mixedOf(faults),
    workload,
    learnt,
    lastSeed: () => experiments.lastSeed(),
    seedsOfTrials: () => experiments.seedsOfTrials(),
    relatedFunctions: (called) => experiments.relatedFunctions(called),
    handOver: (asked) => experiments.handOver(asked),
    usualPlan: () => experiments.usualPlan(),
    // A getter, because `experiments` needs this object first.
    get selecting() {
      return experiments;
    },
    plan(seed) {
      const plan = experiments.planOf(seed);
      const counters = workload?.counters;
      return counters === undefined
        ? plan
        : { ...plan, counters: { ...addCounters(counters, plan.counters) } };
    },
  };
  const planners = [...faults, ...plain.properties];
  const experiments: Experiments = new Experiments(planners, { scenario: defined, drawn: plain.plan });
  experimentsBehind.set(defined.plan, experiments);
  plainPlans.set(defined.plan, plainPlans.get(plain.plan) ?? defined.plan);
  return defined;
}

/** A system of services need not say how long its runs are. */
function withDefaults(written: WrittenSpec): ScenarioSpec {
  const system = written.process as System | undefined;
  const isUsual = written.durationMs === undefined && runsPrograms(traitsOf(system ?? {}));
  return {
    ...written,
    ...(isUsual && { durationMs: USUAL_DURATION_MS }),
  } as ScenarioSpec;
}

function withGeneratedWorkload(spec: ScenarioSpec, learnt: NonNullable<Scenario['learnt']>): ScenarioSpec {
  if (spec.workload?.forSystem === undefined || typeof spec.process !== 'object') return spec;
  const plain = spec.process.client ?? spec.process.emptyClient;
  const { forClients = [] } = spec.workload;
  // Such a client is no longer the system's own, so what its runs have learnt is not cached on disk.
  const client: System['client'] =
    plain === undefined || forClients.length === 0
      ? plain
      : (ports, configuration, ...rest) =>
          plain(ports, { ...(configuration as object), forClients }, ...rest);
  const system = client === undefined ? spec.process : { ...spec.process, client };
  return { ...spec, process: system, workload: spec.workload.forSystem({ name: spec.name, system, learnt }) };
}
