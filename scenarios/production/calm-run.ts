/**
 * The calm run of a scenario: its programs and calls, without any fault. It shows what the system usually
 * does. It has a fixed seed, so each worker and each shard finds the same.
 */
import { processAlive } from '../../properties/process-alive.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { heartbeat } from '../../sim/heartbeat.ts';
import type { AmendContext } from '../author/amend-plan.ts';
import type { ClientPlan, Scenario, ScenarioPlan } from '../author/scenario.ts';
import { runSeed } from '../run/run-seed.ts';
import { recorderOf } from '../run/what-led-to.ts';

const SEED = 1;
/** Enough calls to see each function several times. */
const CALLS_PER_FUNCTION = 12;
const CALLS_LEAST = 40;
/** Time for a call, besides the pause before it. */
const CALL_US = 100_000;
/** Time for the start, and for work that calls leave behind. */
const REST_US = 12_000_000;

const records = new WeakMap<Scenario, RunRecord>();

/** Makes the run at the first call, which therefore must not be inside a promise or another run. */
export function calmRunOf({ scenario, drawn }: AmendContext): RunRecord {
  let record = records.get(scenario);
  if (record === undefined) {
    const plan = calmPlan(drawn(SEED));
    const recorder = recorderOf(scenario, plan);
    const unjudged = { ...scenario, properties: [processAlive] };
    runSeed(unjudged, SEED, { plan, recorder, tellStory: false, onProgress: heartbeat });
    record = recorder.record(scenario.name, SEED, plan.world);
    records.set(scenario, record);
  }
  return record;
}

function calmPlan({ world, configuration, clients: all }: ScenarioPlan): ScenarioPlan {
  const names = new Set(
    all.flatMap(({ operations }) => operations.map(({ op }) => (op as { f?: string }).f)),
  );
  const each = Math.ceil(Math.max(CALLS_LEAST, CALLS_PER_FUNCTION * names.size) / all.length);
  const clients = all.map((client) => ({ ...client, operations: client.operations.slice(0, each) }));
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
  };
}

function lengthUs({ operations }: ClientPlan): number {
  return operations.reduce((us, { waitUs }) => us + waitUs + CALL_US, 0);
}
