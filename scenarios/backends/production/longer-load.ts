/** Generates more calls for a client than its plan has, for rare functions and for after the fault phase. */
import { inUtc } from '../../../sim/platform/utc.ts';
import { streamOf } from '../../../sim/random/random.ts';
import type { PlannedOperation, ScenarioPlan, Workload } from '../../engine/author/scenario.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import { drawCallOf } from '../../programs/services/clients/single-calls.ts';

/** A workload is drawn for twice the time, at most so often. */
const DOUBLINGS_MAX = 9;

/**
 * A longer draw of the same workload begins with the calls of the plan, and its counters go on. So its later
 * calls have ids that no other call has.
 * @param isEnough sees every draw, also the one that is returned
 * @returns the first draw that is enough, or the longest one
 */
export function longerLoad(
  workload: Workload,
  { world: { seed, servers, clients, phases } }: ScenarioPlan,
  client: number,
  isEnough: (operations: readonly PlannedOperation[]) => boolean,
): readonly PlannedOperation[] {
  for (let doublings = 2; ; doublings += 1) {
    const { faultPhaseUs } = phases;
    const totalUs = (faultPhaseUs + phases.quorumUs + (phases.settlesAfterUs ?? 0)) * (1 << doublings);
    const random = streamOf(seed, `plan/clients/${client}`);
    const common = streamOf(seed, 'plan/load');
    const { operations } = inUtc(() =>
      workload.draw({
        servers,
        client,
        clients,
        faultPhaseUs,
        totalUs,
        random,
        common,
      }),
    );
    heartbeat();
    if (isEnough(operations) || doublings === DOUBLINGS_MAX) return operations;
  }
}

/**
 * Draws further calls one by one. With dozens of functions, a load that has enough of each takes a minute.
 * @param purpose a letter for the ids of `unique()`, whose own have an `x`
 * @returns undefined if the workload draws only whole loads
 */
export function furtherCalls(
  workload: Workload,
  { world, clients }: ScenarioPlan,
  client: number,
  purpose: 'y' | 'z',
): ((name: string) => PlannedOperation) | undefined {
  const drawCall = drawCallOf(workload);
  const planned = clients[client]?.operations ?? [];
  if (drawCall === undefined) return undefined;
  const random = streamOf(world.seed, `plan/further/${purpose}/${client}`);
  let calls = planned.length;
  let ids = 0;
  const unique = (): string => `c${client + 1}${purpose}${(ids += 1)}`;
  return (name) => {
    heartbeat();
    const op = inUtc(() => drawCall(name, { client, clients: world.clients, calls, random, unique }));
    calls += 1;
    return { waitUs: planned[calls % planned.length]?.waitUs ?? 0, op };
  };
}
