import type { PlannedOperation, Workload } from '../engine/author/scenario.ts';

/**
 * In half of the seeds, each change of the members keeps the last server as a learner. Otherwise the changes
 * soon use up all spare servers, and no learner is left when `progress` checks the members.
 */
export function withLastingLearner(changes: Workload): Workload {
  return {
    draw(context) {
      if (context.common.below(2) === 0) return changes.draw(context);
      const learner = context.servers - 1;
      const plan = changes.draw({ ...context, servers: context.servers - 1 });
      return { ...plan, operations: plan.operations.map((planned) => withLearner(planned, learner)) };
    },
  };
}

function withLearner(planned: PlannedOperation, learner: number): PlannedOperation {
  const op = planned.op as { readonly learners?: readonly number[] };
  return op.learners === undefined
    ? planned
    : { ...planned, op: { ...op, learners: [...op.learners, learner] } };
}
