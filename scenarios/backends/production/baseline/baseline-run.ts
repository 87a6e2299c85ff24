/**
 * The baseline run of a scenario: its programs and calls, without any fault. It shows what the system usually
 * does. It has a fixed seed, so each worker and each shard finds the same.
 */
import { sum } from 'd3-array';
import { processAlive } from '../../../../properties/process-alive.ts';
import type { Property } from '../../../../properties/property.ts';
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import { functionOf } from '../../../../properties/programs/services/calls.ts';
import { heartbeat } from '../../../../sim/heartbeat.ts';
import { earliestUs } from '../../../../sim/faults/targets.ts';
import type { PlanContext } from '../../../programs/schedule/experiments.ts';
import type { ClientPlan, PlannedOperation } from '../../../engine/author/scenario.ts';
import { learn, type Lesson } from '../../../programs/schedule/learning.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { longerLoad } from '../longer-load.ts';
import type { Draft } from '../pairs.ts';
import { showOperations, showProgress } from '../../../engine/run/phases.ts';
import { factsOf, type BaselineFacts } from './baseline-facts.ts';
import { steererOf } from '../../../programs/runtime/steerer.ts';
import type { Scenario, ScenarioPlan, Workload, RunOptions } from '../../../programs/types.ts';
import { rehearse } from '../../../engine/run/rehearsal.ts';

export const BASELINE_SEED = 1;
/** Enough calls to see each function several times. */
const CALLS_PER_FUNCTION = 12;
const CALLS_LEAST = 40;
/** A step that a client sends less often would seem to belong to its start. */
const CALLS_PER_CLIENT = 3;
/** One of two replicas then sends each step three times. `halfDone` learns from five calls or more. */
const LONG_CALLS_PER_FUNCTION = 6;
/** Time for a call, besides the pause before it. */
const CALL_US = 100_000;
/** Time for the start, and for work that calls leave behind. */
const REST_US = 12_000_000;
/** Time for the last fault to meet its step, and for the recovery. */
const AFTER_FAULT_US = 5_000_000;
/** A long run needs only a few calls each second. */
const PAUSE_LEAST_US = 400_000;
/** A finding is ignored if it contains a given text, and every finding contains the empty one. */
const EVERY_FINDING = '';

interface Listeners extends Pick<RunOptions, 'onObservation'> {
  readonly onRecord?: (record: RunRecord) => void;
}

export function baselineOf(context: PlanContext): BaselineFacts {
  const { scenario } = context;
  const facts = learn(scenario, baselineLesson(context));
  // The survey of `atomicCalls()` has tried harder to make them work.
  if (steererOf(scenario) === undefined) showOperations(facts.operations);
  return facts;
}

export function baselineLesson(
  context: PlanContext,
  { onRecord, ...options }: Listeners = {},
): Lesson<BaselineFacts> {
  const { scenario } = context;
  return {
    what: 'the baseline run',
    inputs: () => baselinePlanOf(context),
    run() {
      const plan = baselinePlanOf(context);
      const rehearsing = { ...options, wantsStacks: false, onProgress: progressOf(plan) };
      const { record } = rehearse(unchecked(scenario, []), plan, rehearsing);
      onRecord?.(record);
      return factsOf(scenario.system, record);
    },
  };
}

export function baselinePlanOf({ scenario, drawn }: PlanContext): ScenarioPlan {
  const first = drawn(BASELINE_SEED);
  const clients = first.clients.map((one, i) => ({
    ...one,
    operations: baselineLoad(first, i, scenario.workload),
  }));
  return planWith(first, clients, [], Math.max(0, ...clients.map(lengthUs)) + REST_US);
}

/** The same run with these faults, and with calls for as long as they last. */
export function planWithFaults({ scenario, drawn }: PlanContext, drafts: readonly Draft[]): ScenarioPlan {
  const first = drawn(BASELINE_SEED);
  const { workload } = scenario;
  const untilUs = Math.max(...drafts.map(({ when }) => earliestUs(when))) + AFTER_FAULT_US;
  const slowed = (call: PlannedOperation): PlannedOperation => ({
    ...call,
    waitUs: Math.max(call.waitUs, PAUSE_LEAST_US),
  });
  const isEnough = (all: readonly PlannedOperation[]): boolean =>
    sum(all, (call) => slowed(call).waitUs) >= untilUs;
  const clients = first.clients.map((one, i) => {
    const isShort = workload !== undefined && !isEnough(one.operations);
    return {
      ...one,
      operations: (isShort ? longerLoad(workload, first, i, isEnough) : one.operations).map(slowed),
    };
  });
  return planWith(first, clients, drafts, untilUs);
}

export function runUnchecked(scenario: Scenario, plan: ScenarioPlan, listener: Property): void {
  runSeed(unchecked(scenario, [listener]), BASELINE_SEED, {
    plan,
    withTimeline: false,
    onProgress: progressOf(plan),
  });
}

/** What is learnt under other properties must not be mixed up with the scenario's own. */
function unchecked(scenario: Scenario, listeners: readonly Property[]): Scenario {
  return { ...scenario, properties: [processAlive, ...listeners], learnt: new Map() };
}

function progressOf({ world }: ScenarioPlan): (nowUs: number) => void {
  const seconds = (us: number): number => Math.ceil(us / 1_000_000);
  return (nowUs) => {
    heartbeat();
    showProgress(`${seconds(nowUs)} of ${seconds(world.phases.faultPhaseUs)} simulated seconds`);
  };
}

function planWith(
  { world, configuration }: ScenarioPlan,
  clients: readonly ClientPlan[],
  drafts: readonly Draft[],
  faultPhaseUs: number,
): ScenarioPlan {
  return {
    world: {
      ...world,
      network: { ...world.network, lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 },
      episodes: drafts.map((draft, i) => ({ id: i + 1, ...draft })),
      phases: { ...world.phases, faultPhaseUs, quorumUs: 0, allUs: 0 },
    },
    configuration,
    clients,
    // A program that fails is started again, and its later steps count. The other runs check it.
    ignore: [EVERY_FINDING],
  };
}

/** The first calls of the client, and then those of the functions that are rare among them. */
function baselineLoad(
  plan: ScenarioPlan,
  client: number,
  workload: Workload | undefined,
): PlannedOperation[] {
  const nameOf = ({ op }: PlannedOperation): string => functionOf(op);
  const names = workload?.functions ?? [
    ...new Set(plan.clients.flatMap((one) => one.operations.map(nameOf))),
  ];
  const share = (calls: number): number => Math.ceil(calls / plan.clients.length);
  const [each, least] =
    workload?.hasLongCalls === true
      ? [share(LONG_CALLS_PER_FUNCTION), 0]
      : [Math.max(CALLS_PER_CLIENT, share(CALLS_PER_FUNCTION)), share(CALLS_LEAST)];
  const hasAll = (operations: readonly PlannedOperation[]): boolean =>
    names.every((name) => operations.filter((one) => nameOf(one) === name).length >= each);
  const planned = plan.clients[client]?.operations ?? [];
  const load =
    workload === undefined || hasAll(planned) ? planned : longerLoad(workload, plan, client, hasAll);
  const counts = new Map<string, number>();
  return load.filter((one, i) => {
    const count = (counts.get(nameOf(one)) ?? 0) + 1;
    counts.set(nameOf(one), count);
    return i < least || count <= each;
  });
}

function lengthUs({ operations }: ClientPlan): number {
  return operations.reduce((us, { waitUs }) => us + waitUs + CALL_US, 0);
}
