/** The steps that remove operations of clients. */
import { fewest } from '../fewest.ts';
import { operationsNear, operationsOf, withOperations } from '../smaller-plans.ts';
import type { Step } from '../step.ts';

/** Leaves a few of hundreds of operations at once: those that the finding is about, and their neighbours. */
export const fewCalls: Step = {
  name: 'only a few operations',
  propose(search) {
    const from = search.best;
    for (let count = 1; count <= operationsOf(from).length / 3 && !search.isTurnOver; count *= 2)
      if (search.keeps(withOperations(from.run.plan, from, operationsNear(from, count)), 1)) return;
  },
};

export const fewerOperations: Step = {
  name: 'fewer operations',
  weight: 2,
  propose(search) {
    const from = search.best;
    fewest(
      operationsOf(from),
      (rest, share) => search.keeps(withOperations(search.plan, from, rest), share),
      () => search.isTurnOver,
    );
  },
};
