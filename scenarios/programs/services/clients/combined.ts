/** Several workloads in one scenario, such as a recording and an OpenAPI document. */
import { sum } from 'd3-array';
import { functionOf } from '../../../../properties/programs/services/calls.ts';
import { addCounters, type Counters } from '../../../../reports/result/counts/counters.ts';
import { streamOf } from '../../../../sim/random/random.ts';
import type { PlannedOperation } from '../../../engine/author/scenario.ts';
import { operationsMax } from '../../../engine/author/workload.ts';
import { ScenarioError } from '../../../engine/input/scenario-error.ts';
import type { Learner, Workload } from '../../types.ts';
import { drawCallOf, withSingleCalls, type DrawCall } from './single-calls.ts';

const SEEDS = 1_000_000_000;

/**
 * A workload in which each client makes the calls of all these workloads, each at its own pace:
 * `combined(openApi('./openapi.yaml', { url }), recorded('./journeys.har'))`.
 * @throws ScenarioError if an argument is no workload. Plans throw it if two workloads have a function of
 *   the same name, or if only some of them have `perSecond`
 */
export function combined(...workloads: readonly Workload[]): Workload {
  const isWorkload = (one: Partial<Workload> | null): boolean => typeof one?.draw === 'function';
  if (workloads.length === 0 || !workloads.every(isWorkload))
    throw new ScenarioError(
      'combined() takes workloads as its arguments.',
      "Write combined(openApi(…), recorded('./journeys.har')).",
    );
  const forSystem = (learner: Learner): Workload =>
    combined(...workloads.map((one, i) => one.forSystem?.(learnerOfPart(learner, i)) ?? one));
  const searchRoutes = workloads.find((one) => one.searchRoutes !== undefined)?.searchRoutes;
  const workload: Workload = {
    forClients: workloads.flatMap(({ forClients = [] }) => forClients),
    ...(searchRoutes && { searchRoutes }),
    get documented() {
      return workloads.flatMap(({ documented = [] }) => documented);
    },
    ...(workloads.some((one) => one.forSystem !== undefined) && { forSystem }),
    get counters() {
      return workloads.reduce<Counters | undefined>((all, one) => addCounters(all, one.counters), undefined);
    },
    get walk() {
      return workloads.find((one) => one.walk !== undefined)?.walk;
    },
    get later() {
      return workloads.find((one) => one.walk !== undefined)?.later;
    },
    get hasLongCalls() {
      return workloads.some((one) => one.hasLongCalls === true);
    },
    get requestsPerRound() {
      if (workloads.every((one) => one.requestsPerRound === undefined)) return undefined;
      return sum(workloads, (one) => one.requestsPerRound ?? one.functions?.length);
    },
    draw: (context) => drawAll(workloads, context),
  };
  // A generated workload knows its functions only after its first draw.
  if (workloads.every((one) => one.functions !== undefined))
    Object.defineProperty(workload, 'functions', { enumerable: true, get: () => functionsOf(workloads) });
  return withSingleCalls(workload, () => drawCallOfAll(workloads));
}

/** Two recordings would otherwise take each other's dry run for their own. */
function learnerOfPart(learner: Learner, index: number): Learner {
  return { ...learner, name: `${learner.name}/${index + 1}`, learnt: new Map() };
}

function functionsOf(workloads: readonly Workload[]): string[] {
  return workloads.flatMap(({ functions = [] }) => functions);
}

function drawCallOfAll(workloads: readonly Workload[]): DrawCall | undefined {
  const draws = workloads.map(drawCallOf);
  if (draws.includes(undefined)) return undefined;
  return (name, context) =>
    draws[workloads.findIndex(({ functions }) => functions?.includes(name))]!(name, context);
}

/** Each workload has its own random numbers, so that a longer draw begins with the calls of a shorter one. */
function drawAll(
  workloads: readonly Workload[],
  context: Parameters<Workload['draw']>[0],
): ReturnType<Workload['draw']> {
  const { client, clients, totalUs } = context;
  const seed = context.random.below(SEEDS);
  const commonSeed = context.common.below(SEEDS);
  const plans = workloads.map((one, i) =>
    one.draw({ ...context, random: streamOf(seed, `plan/${i}`), common: streamOf(commonSeed, `plan/${i}`) }),
  );
  checkParts(workloads, new Set(plans.map(({ mode }) => mode)).size);
  const timed = plans
    .flatMap(({ operations }, i) => withTimes(operations, drawCallOf(workloads[i]!)))
    .filter(({ atUs }) => atUs <= totalUs)
    .sort((a, b) => a.atUs - b.atUs)
    .slice(0, operationsMax(totalUs));
  // The calls are drawn anew, because `unique()` and `calls` must count across all workloads.
  const random = streamOf(seed, 'plan/calls');
  let ids = 0;
  const unique = (): string => `c${client + 1}x${(ids += 1)}`;
  const operations = timed.map(({ planned, atUs, drawCall }, calls) => ({
    ...planned,
    waitUs: atUs - (timed[calls - 1]?.atUs ?? 0),
    op: drawCall?.(functionOf(planned.op), { client, clients, calls, random, unique }) ?? planned.op,
  }));
  return { ...plans[0]!, operations };
}

interface Timed {
  readonly planned: PlannedOperation;
  /** The sum of the pauses up to it. */
  readonly atUs: number;
  readonly drawCall: DrawCall | undefined;
}

function withTimes(operations: readonly PlannedOperation[], drawCall: DrawCall | undefined): Timed[] {
  let atUs = 0;
  return operations.map((planned) => {
    atUs += planned.waitUs;
    return { planned, atUs, drawCall };
  });
}

function checkParts(workloads: readonly Workload[], modes: number): void {
  if (modes > 1)
    throw new ScenarioError(
      'combined(): only some of its workloads have perSecond.',
      'Give perSecond to all of them, or to none.',
    );
  const names = functionsOf(workloads);
  const twice = names.find((name, i) => names.indexOf(name) < i);
  if (twice !== undefined)
    throw new ScenarioError(
      `combined(): two of its workloads call "${twice}".`,
      'Leave it out of one of them.',
    );
}
