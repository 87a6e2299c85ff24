/**
 * A campaign starts the system once before it learns anything. If that fails, all seeds have one short plan
 * that shows why, and the campaign ends after the first of them.
 */
import { NOT_READY } from '../../../reports/result/idle-runs.ts';
import { scenario as define } from '../scenario.ts';
import { experimentsBehind, type Experiments } from '../schedule/experiments.ts';
import { usualPlanOf, withoutFaults } from '../../engine/author/plan-parts.ts';
import type { Usage } from '../schedule/selection.ts';
import { showDeath } from '../../engine/run/phases.ts';
import { learn } from '../schedule/learning.ts';
import { lasting, startPlanOf, tryStart } from './start-run.ts';
import { NeverReached } from './unreached.ts';
import { traitsOf } from '../../engine/author/system-kind.ts';
import { runsPrograms } from '../../../properties/programs/traits.ts';
import type { Scenario, ScenarioPlan } from '../types.ts';

const SEED = 1;
/** The trace of such a seed shows how the programs start. */
const SHOWN_MS = 2_000;
const FAILING: Usage = { actors: [], atStart: new Set(), ran: new Set(), hasWorked: false };

/** A worker asks for each request, and the start is tried once. */
const started = new WeakMap<Scenario, Scenario>();

export function startingFirst(scenario: Scenario): Scenario {
  return started.getOrInsertComputed(scenario, () => withFirstStart(scenario));
}

function withFirstStart(scenario: Scenario): Scenario {
  const experiments = experimentsBehind.get(scenario.plan);
  if (!runsPrograms(traitsOf(scenario.system)) || experiments?.learns !== true) return scenario;
  let known: { readonly plan: ScenarioPlan | null } | undefined;
  const stopped = (): ScenarioPlan | null => {
    known ??= { plan: planAfterStart(scenario, experiments) };
    return known.plan && { ...known.plan, isBaselineIdle: true };
  };
  return {
    ...scenario,
    plan: (seed) => stopped() ?? scenario.plan(seed),
    usualPlan: () => stopped() ?? usualPlanOf(scenario),
    lastSeed: () => (stopped() === null ? experiments.lastSeed() : SEED),
    seedsOfTrials: () => (stopped() === null ? experiments.seedsOfTrials() : []),
    selecting: {
      schema: () => experiments.schema(),
      usages: (watch) => (stopped() === null ? experiments.usages(watch) : [FAILING]),
      pairs: (only) => experiments.pairs(only),
      narrow: (plan, seed, only) => experiments.narrow(plan, seed, only),
    },
  };
}

/** Null: the system works. */
function planAfterStart(scenario: Scenario, experiments: Experiments): ScenarioPlan | null {
  let drawn: ScenarioPlan;
  try {
    drawn = experiments.drawn(SEED);
  } catch (error) {
    if (error instanceof NeverReached) return withoutClients(scenario, error.message);
    throw error;
  }
  // The dry run of a recording has watched the start.
  if (scenario.workload?.requestsPerRound !== undefined) return null;
  const { firstDeath, failure } = learn(scenario, {
    what: 'whether the system starts',
    inputs: () => withoutFaults(drawn),
    run: () => tryStart(scenario, () => experiments.drawn(SEED)),
  });
  if (firstDeath !== undefined) showDeath(firstDeath);
  switch (failure?.type) {
    case undefined:
      return null;
    case 'unreached':
      return withoutClients(scenario, failure.why);
    case 'never-ready':
      return { ...withoutFaults(drawn), unserved: failure.why };
    case 'crash':
      return {
        ...lasting(startPlanOf(drawn), failure.untilUs),
        ...(!experiments.restartsPrograms && { configuration: drawn.configuration }),
        unserved: `${NOT_READY}: ${failure.why}`,
      };
  }
}

function withoutClients({ name, system }: Scenario, why: string): ScenarioPlan {
  const alone = define({ name, process: system, clients: 0, durationMs: SHOWN_MS, properties: [] });
  return { ...alone.plan(SEED), unserved: `${NOT_READY}: ${why}`, isUnchecked: true };
}
