/** Clients that end their sessions while other requests are under way, or that leave them idle. */
import { oneOf } from '../../sim/random/distributions.ts';
import type { PlannedOperation, Range, Workload } from '../engine/author/scenario.ts';
import { drawRange } from '../engine/author/workload.ts';

/**
 * Adds the end of a session to a workload now and then. The requests in flight are lost with it: some were
 * executed, and their answers come too late.
 * @param everyMs time between two ends
 */
export function endingSessions(workload: Workload, everyMs: Range): Workload {
  return {
    ...workload,
    draw(context) {
      const { mode, operations } = workload.draw(context);
      const planned: PlannedOperation[] = [];
      let leftUs = drawRange(everyMs, context.random) * 1_000;
      for (const operation of operations) {
        planned.push(operation);
        leftUs -= operation.waitUs;
        if (leftUs > 0) continue;
        planned.push({ waitUs: context.random.below(2_000), op: { f: 'close' } });
        leftUs = drawRange(everyMs, context.random) * 1_000;
      }
      return { mode, operations: planned };
    },
  };
}

/**
 * Every write renews a session, so only a client that stops writing depends on the renewal in the background.
 * Two of five clients do so once in a run. Meanwhile they send nothing, or only read. The first client
 * stays busy, so that `progress` has operations to check.
 * @param lastMs for how long; more than a session lives
 * @param reads a client that reads repeats one of these
 */
export function withQuietClients(
  workload: Workload,
  lastMs: Range,
  reads: readonly object[] = [{ f: 'get', key: 'quiet' }],
): Workload {
  return {
    ...workload,
    draw(context) {
      const { client, random } = context;
      const { faultPhaseUs } = context;
      const plan = workload.draw(context);
      if (client === 0 || random.below(5) >= 2) return plan;
      const lastUs = drawRange(lastMs, random) * 1_000;
      const count = oneOf([1, random.between(15, 40)], random);
      const read = { waitUs: Math.ceil(lastUs / count), op: oneOf(reads, random) };
      // Plans have more operations than a client gets to, so the pause begins early.
      const at = countWithin(plan.operations, random.between(0, Math.floor(faultPhaseUs / 5)));
      return {
        ...plan,
        operations: plan.operations.toSpliced(at, 0, ...Array.from({ length: count }, () => read)),
      };
    },
  };
}

/** How many operations it takes until their waits add up to this time. */
function countWithin(operations: readonly PlannedOperation[], timeUs: number): number {
  let leftUs = timeUs;
  for (const [at, { waitUs }] of operations.entries()) {
    if (leftUs < 0) return at;
    leftUs -= waitUs;
  }
  return operations.length;
}
