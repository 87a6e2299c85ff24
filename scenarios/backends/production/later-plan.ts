/** Plans the calls after the fault phase, which show whether each function works again, and find leaks. */
import assert from 'node:assert';
import { group, sum } from 'd3-array';
import type { Baseline } from '../../../properties/baseline.ts';
import { functionOf } from '../../../properties/programs/services/calls.ts';
import { ROUNDS } from '../../../properties/programs/services/growth.ts';
import { TRIES_MAX } from '../../../properties/programs/services/streaks.ts';
import type { Experiment, PlanContext, Planner } from '../../programs/schedule/experiments.ts';
import { withWorld } from '../../engine/author/plan-parts.ts';
import type { Afterwards, PlannedOperation } from '../../engine/author/scenario.ts';
import { SEED_EVENTS } from '../../programs/schedule/deal.ts';
import { baselineOf } from './baseline/baseline-run.ts';
import { markedIfIdle } from './baseline/idle-baseline.ts';
import { furtherCalls, longerLoad } from './longer-load.ts';
import type { ScenarioPlan, Workload } from '../../programs/types.ts';

/** The first two rounds are always made. */
const ROUND_CALLS_LEAST = sum(ROUNDS.slice(0, 2));
const ROUND_CALLS = sum(ROUNDS);
/** The run ends as soon as the calls are over, so this is only a limit: in multiples of `withinUs`. */
const LIMIT = 30;

export interface LaterOptions {
  readonly withinUs: number;
  readonly findsLeaks: boolean;
  readonly watchesReplicas: boolean;
  /** The parts of the baseline whose checks are on. */
  readonly learns: { readonly [K in keyof Baseline]-?: boolean };
}

export function laterCalls(options: LaterOptions): Planner {
  return {
    amendPlan: (plan, context) => withLaterCalls(plan, context, options),
    relatedFunctions: (name, context) => baselineOf(context).calls.related.get(name) ?? [],
    experiments: options.findsLeaks ? [leakRounds] : [],
  };
}

/** The first client goes on with rounds of calls and rest. */
const leakRounds: Experiment = {
  kind: 'leaks',
  plan(plan, turn, context) {
    const [first, ...others] = plan.clients;
    if (first?.afterwards === undefined) return plan;
    const { working, eventsPerCall } = baselineOf(context);
    const isCostly = ROUND_CALLS_LEAST * working.length * eventsPerCall > SEED_EVENTS / 2;
    if (isCostly && turn.leakRounds === 'if cheap') return plan;
    const functions = functionsOf(plan, context, 0, TRIES_MAX + ROUND_CALLS);
    const afterwards = { ...first.afterwards, functions, hasRounds: true };
    return { ...plan, clients: [{ ...first, afterwards }, ...others] };
  },
};

function withLaterCalls(plan: ScenarioPlan, context: PlanContext, options: LaterOptions): ScenarioPlan {
  if (context.scenario.workload === undefined || plan.clients.length === 0) return plan;
  const { withinUs, watchesReplicas, learns } = options;
  const facts = baselineOf(context);
  const baseline: Baseline = Object.fromEntries(
    Object.entries(facts.usualWork).filter(([part]) => learns[part as keyof Baseline]),
  );
  const rotations = watchesReplicas ? facts.rotations : [];
  const clients = plan.clients.map((client, i) => {
    const functions = functionsOf(plan, context, i, TRIES_MAX);
    return { ...client, afterwards: { withinUs, functions, rotations, hasRounds: false, baseline } };
  });
  const { phases } = plan.world;
  const allUs = phases.allUs + LIMIT * withinUs;
  return markedIfIdle(withWorld({ ...plan, clients }, { phases: { ...phases, allUs } }), context);
}

/** @param count how many calls of each function the client gets */
function functionsOf(
  plan: ScenarioPlan,
  context: PlanContext,
  client: number,
  count: number,
): Afterwards['functions'] {
  const { workload } = context.scenario;
  assert(workload !== undefined, 'only a scenario with a workload has later calls');
  const { seed } = plan.world;
  const drawn = context.drawn(seed);
  const source = withWorld(drawn, { seed: plan.pickedFrom?.seed ?? seed });
  const used = plan.pickedFrom?.calls[client] ?? drawn.clients[client]?.operations.length ?? 0;
  const { working } = baselineOf(context);
  const further = furtherCalls(workload, drawn, client, 'z');
  const fresh =
    further === undefined
      ? [...freshCalls(workload, source, client, used, count)]
      : (workload.functions ?? []).map(
          (name) => [name, Array.from({ length: count }, () => further(name))] as const,
        );
  return fresh.map(([name, operations]) => ({
    name,
    works: working.includes(name),
    operations,
  }));
}

/** Calls by function. Faults may use those that follow the plan's, so these are the last of a longer load. */
function freshCalls(
  workload: Workload,
  plan: ScenarioPlan,
  client: number,
  used: number,
  count: number,
): Map<string, PlannedOperation[]> {
  let found = new Map<string, PlannedOperation[]>();
  longerLoad(workload, plan, client, (operations) => {
    found = group(operations.slice(used), ({ op }) => functionOf(op));
    const names = workload.functions ?? [...found.keys()];
    return names.length > 0 && names.every((name) => (found.get(name)?.length ?? 0) >= 2 * count);
  });
  return new Map(
    [...found].map(([name, all]) => [name, all.slice(-count).map(({ waitUs, op }) => ({ waitUs, op }))]),
  );
}
