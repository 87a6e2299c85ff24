/**
 * The baseline run of a scenario: its programs and calls, without any fault. It shows what the system usually
 * does. It has a fixed seed, so each worker and each shard finds the same.
 */
import { sum } from 'd3-array';
import { processAlive } from '../../../properties/process-alive.ts';
import type { Handlers, Property } from '../../../properties/property.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { functionOf } from '../../../properties/services/health/calls.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import { earliestUs } from '../../../sim/targets.ts';
import type { AmendContext } from '../../engine/author/amend-plan.ts';
import { baselineRun } from '../../engine/author/baseline-runs.ts';
import type {
  ClientPlan,
  PlannedOperation,
  Scenario,
  ScenarioPlan,
  Workload,
} from '../../engine/author/scenario.ts';
import { listening } from '../../engine/run/listening.ts';
import { cachedRun } from '../../engine/run/run-cache.ts';
import type { RunOptions } from '../../engine/run/run-contract.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { recorderOf } from '../../engine/run/what-led-to.ts';
import { longerLoad } from './longer-load.ts';
import type { Draft } from './pairs.ts';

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

/** Makes the run at the first call, which therefore must not be inside a promise or another run. */
export function baselineRunOf(context: AmendContext): RunRecord {
  const { scenario } = context;
  return baselineRun(scenario, 'baseline', () => {
    const plan = baselinePlanOf(context);
    return cachedRun(scenario, 'baseline', plan, () => {
      const recorder = recorderOf(scenario, plan);
      runUnjudged(scenario, { plan, recorder });
      return withoutResults(recorder.record(scenario.name, BASELINE_SEED, plan.world));
    });
  });
}

export function baselinePlanOf({ scenario, drawn }: AmendContext): ScenarioPlan {
  const first = drawn(BASELINE_SEED);
  const clients = first.clients.map((one, i) => ({
    ...one,
    operations: baselineLoad(first, i, scenario.workload),
  }));
  return planWith(first, clients, [], Math.max(0, ...clients.map(lengthUs)) + REST_US);
}

/** A function of a client may return anything, and another thread can only get plain data. */
function withoutResults(record: RunRecord): RunRecord {
  const observations = record.observations.map((one) =>
    one.observation.kind === 'completed' ? { ...one, observation: { ...one.observation, value: null } } : one,
  );
  return { ...record, observations };
}

/**
 * The same run with these faults, and with calls for as long as they last. Recording it would cost much.
 * @param heard returns what the listener has collected
 */
export function runWithFaults<T>(
  { scenario, drawn }: AmendContext,
  drafts: readonly Draft[],
  listener: Handlers,
  heard: () => T,
): T {
  const [first, { workload }] = [drawn(BASELINE_SEED), scenario];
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
  const listens = { ...listening(listener), hearsNotes: true };
  const plan = planWith(first, clients, drafts, untilUs);
  return cachedRun(scenario, 'faults', plan, () => {
    runUnjudged(scenario, { plan }, [listens]);
    return heard();
  });
}

function runUnjudged(scenario: Scenario, options: RunOptions, listeners: readonly Property[] = []): void {
  runSeed({ ...scenario, properties: [processAlive, ...listeners] }, BASELINE_SEED, {
    ...options,
    tellStory: false,
    onProgress: heartbeat,
  });
}

function planWith(
  { world, configuration }: ScenarioPlan,
  clients: readonly ClientPlan[],
  drafts: readonly Draft[],
  weatherUs: number,
): ScenarioPlan {
  return {
    world: {
      ...world,
      network: { ...world.network, lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 },
      episodes: drafts.map((draft, i) => ({ id: i + 1, ...draft })),
      phases: { ...world.phases, weatherUs, quorumUs: 0, allUs: 0 },
    },
    configuration,
    clients,
    // A program that fails is started again, and its later steps count. The other runs judge it.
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
  const { operations: planned } = plan.clients[client]!;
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
