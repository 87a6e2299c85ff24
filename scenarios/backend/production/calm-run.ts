/**
 * The calm run of a scenario: its programs and calls, without any fault. It shows what the system usually
 * does. It has a fixed seed, so each worker and each shard finds the same.
 */
import { processAlive } from '../../../properties/process-alive.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { functionOf } from '../../../properties/services/health/calls.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import type { AmendContext } from '../../engine/author/amend-plan.ts';
import type {
  ClientPlan,
  PlannedOperation,
  Scenario,
  ScenarioPlan,
  Workload,
} from '../../engine/author/scenario.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { recorderOf } from '../../engine/run/what-led-to.ts';
import { longerLoad } from './longer-load.ts';

const SEED = 1;
/** Enough calls to see each function several times. */
const CALLS_PER_FUNCTION = 12;
const CALLS_LEAST = 40;
/** A step that a client sends less often would seem to belong to its start. */
const CALLS_PER_CLIENT = 3;
/** Time for a call, besides the pause before it. */
const CALL_US = 100_000;
/** Time for the start, and for work that calls leave behind. */
const REST_US = 12_000_000;
/** A finding is ignored if it contains a given text, and every finding contains the empty one. */
const EVERY_FINDING = '';

const records = new WeakMap<Scenario, RunRecord>();

/** Makes the run at the first call, which therefore must not be inside a promise or another run. */
export function calmRunOf({ scenario, drawn }: AmendContext): RunRecord {
  let record = records.get(scenario);
  if (record === undefined) {
    const plan = calmPlan(drawn(SEED), scenario.workload);
    const recorder = recorderOf(scenario, plan);
    const unjudged = { ...scenario, properties: [processAlive] };
    runSeed(unjudged, SEED, { plan, recorder, tellStory: false, onProgress: heartbeat });
    record = recorder.record(scenario.name, SEED, plan.world);
    records.set(scenario, record);
  }
  return record;
}

function calmPlan(drawn: ScenarioPlan, workload: Workload | undefined): ScenarioPlan {
  const { world, configuration } = drawn;
  const clients = drawn.clients.map((client, i) => ({ ...client, operations: calmLoad(drawn, i, workload) }));
  const weatherUs = Math.max(0, ...clients.map(lengthUs)) + REST_US;
  return {
    world: {
      ...world,
      network: { ...world.network, lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 },
      episodes: [],
      phases: { ...world.phases, weatherUs, quorumUs: 0, allUs: 0 },
    },
    configuration,
    clients,
    // A program that fails is started again, and its later steps count. The other runs judge it.
    ignore: [EVERY_FINDING],
  };
}

/** The first calls of the client, and then those of the functions that are rare among them. */
function calmLoad(plan: ScenarioPlan, client: number, workload: Workload | undefined): PlannedOperation[] {
  const nameOf = ({ op }: PlannedOperation): string => functionOf(op);
  const names = workload?.functions ?? [
    ...new Set(plan.clients.flatMap((one) => one.operations.map(nameOf))),
  ];
  const share = (calls: number): number => Math.ceil(calls / plan.clients.length);
  const each = Math.max(CALLS_PER_CLIENT, share(CALLS_PER_FUNCTION));
  const hasAll = (operations: readonly PlannedOperation[]): boolean =>
    names.every((name) => operations.filter((one) => nameOf(one) === name).length >= each);
  const { operations: planned } = plan.clients[client]!;
  const load =
    workload === undefined || hasAll(planned) ? planned : longerLoad(workload, plan, client, hasAll);
  const counts = new Map<string, number>();
  return load.filter((one, i) => {
    const count = (counts.get(nameOf(one)) ?? 0) + 1;
    counts.set(nameOf(one), count);
    return i < share(CALLS_LEAST) || count <= each;
  });
}

function lengthUs({ operations }: ClientPlan): number {
  return operations.reduce((us, { waitUs }) => us + waitUs + CALL_US, 0);
}
