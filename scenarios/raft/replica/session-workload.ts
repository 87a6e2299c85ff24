/** Clients that end their sessions while other requests are under way. */
import type { PlannedOperation, Range, Workload } from '../../engine/author/scenario.ts';
import { drawRange } from '../../engine/author/workload.ts';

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
