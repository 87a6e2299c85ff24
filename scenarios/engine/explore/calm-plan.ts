/** The plan of a small world without faults, whose order of events a schedule decides. */
import { defined } from '../../../core/assert.ts';
import type { Deviation } from '../../../sim/explore/schedule.ts';
import type { DelaySpec } from '../../../sim/plan.ts';
import { withWorld } from '../author/plan-parts.ts';
import type { ClientPlan, Scenario, ScenarioPlan } from '../author/scenario.ts';
import { asWritten } from '../author/vary.ts';
import type { Bounds } from './bounds.ts';

const atOnce: DelaySpec = { minUs: 0, maxUs: 0, tailPpm: 0, tailMaxUs: 0 };
/** When the first operation begins: a system with a leader needs some time to elect one. */
const FIRST_OPERATION_US = 200_000;
/** Longer than any run. */
const LENGTH_US = 3_600_000_000;
/** A range of one to seven servers draws each number within a few seeds. */
const SEEDS_MAX = 1_000;

/** The plan of the first seed with so many servers, without what makes it large or random. */
export function calmPlan(scenario: Scenario, { servers, operations, events, seed }: Bounds): ScenarioPlan {
  const drawn = firstWith(scenario, servers, seed);
  const clients = fewOperations(drawn.clients, operations);
  const { world } = drawn;
  return {
    ...drawn,
    clients,
    world: {
      ...world,
      clients: clients.length,
      wire: 'structured',
      network: { delay: atOnce, lossPpm: 0, duplicationPpm: 0, reorderPpm: 0, reorderMaxUs: 0 },
      disk: {
        fsync: atOnce,
        tears: false,
        ...(world.disk.reordersNames === true && { reordersNames: true }),
      },
      clocks: world.clocks.map((clock) => ({ ...clock, driftPpm: 0 })),
      episodes: [],
      phases: { faultPhaseUs: LENGTH_US, quorumUs: 0, allUs: 0, quorum: [] },
      schedule: { deviations: [], events },
    },
  };
}

export function withDeviations(plan: ScenarioPlan, deviations: readonly Deviation[]): ScenarioPlan {
  const schedule = defined(plan.world.schedule, 'a plan that is explored has a schedule');
  return withWorld(plan, { schedule: { ...schedule, deviations } });
}

function firstWith(scenario: Scenario, servers: number, first: number): ScenarioPlan {
  for (let seed = first; seed < first + SEEDS_MAX; seed += 1) {
    const plan = asWritten(scenario).plan(seed);
    if (plan.world.servers === servers) return plan;
  }
  throw new Error(
    `no seed from ${first} to ${first + SEEDS_MAX - 1} of "${scenario.name}" has ${servers} servers`,
  );
}

/** The first operations of all clients in turn. */
function fewOperations(clients: readonly ClientPlan[], operations: number): ClientPlan[] {
  return clients.slice(0, operations).map(({ mode, operations: planned }, client) => ({
    mode,
    operations: planned
      .slice(0, Math.ceil((operations - client) / clients.length))
      .map((one, i) => ({ ...one, waitUs: i === 0 ? FIRST_OPERATION_US : 0 })),
  }));
}
