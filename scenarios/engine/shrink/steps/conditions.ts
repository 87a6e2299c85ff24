/** The steps that make the conditions of a run ordinary: its network, disks, clocks and options. */
import { calmNetwork } from '../../author/exactly.ts';
import { withWorld } from '../../author/plan-parts.ts';
import type { Pinned } from '../../replay/repro-fit.ts';
import { drawnOptions, withOnlyOptions } from '../drawn-options.ts';
import { fewest } from '../fewest.ts';
import { frozen, withSameDecisions } from '../frozen-messages.ts';
import { calm, calmer, operationsOf, withOperations, type BegunOperation } from '../smaller-plans.ts';
import type { Step } from '../step.ts';

/** Removes random delays, losses and the drift of clocks: all at once, or else one by one. */
export const lessNoise: Step = {
  name: 'a calm network',
  weight: 0.5,
  propose(search) {
    if (search.keepsSimpler(withWorld(search.plan, calm(search.plan.world)))) return;
    for (const change of calmer) search.keepsSimpler(withWorld(search.plan, change(search.plan.world)));
  },
};

/** Puts back the defaults of the options that the seed has drawn. */
export const defaultOptions: Step = {
  name: 'default options',
  weight: 0.1,
  propose(search) {
    fewest(drawnOptions(search.scenario, search.plan), (rest) => {
      const plan = withOnlyOptions(search.scenario, search.plan, rest);
      return plan !== null && search.keeps(plan, 0.1);
    });
  },
};

/** Single messages are looked at in runs with at most so many. */
const MESSAGES_MAX = 4_000;
/** A longer list of messages explains less than the rates of a noisy network. */
const MESSAGES_KEPT = 12;
/** This step only makes a run easier to read, so it gets little work. */
const SINGLE_MESSAGES_WORK = 2_000_000;
/** With work for fewer runs than these, it would not get down to a few messages. */
const SINGLE_MESSAGES_RUNS_MIN = 16;

/** If the violation needs a noisy network, finds the few messages whose loss, copy or delay it needs. */
export const singleOutMessages: Step = {
  name: 'single messages',
  propose(search) {
    const noisy = search.best;
    let runsLeft = SINGLE_MESSAGES_WORK / search.runCost;
    if (
      search.isOver ||
      runsLeft < SINGLE_MESSAGES_RUNS_MIN ||
      noisy.result.counts.messagesSent > MESSAGES_MAX
    )
      return;
    const { network } = search.plan.world;
    if (JSON.stringify(network) === JSON.stringify(calmNetwork(network))) return;
    if (!search.keepsExactly(frozen(search.scenario, noisy.run))) return;
    const isOver = (): boolean => search.isOver || runsLeft <= 0;
    const keeps = (run: Pinned, runs = 1): boolean => {
      runsLeft -= runs;
      return search.takeIfNoLarger(search.run(run));
    };
    const calmMessages = (): unknown =>
      fewest(
        search.best.run.decisions,
        (decisions) => keeps({ ...search.best.run, decisions, resolutions: [] }),
        isOver,
      );
    calmMessages();
    if (search.best.run.decisions.length > MESSAGES_KEPT) {
      search.take(noisy);
      return;
    }
    // With the lucky messages written down, an operation that only shifted the random numbers can go.
    const from = search.best;
    const keepsOnly = (rest: readonly BegunOperation[]): boolean => {
      const plan = withOperations(from.run.plan, from, rest);
      return keeps(withSameDecisions(search.scenario, from.run, plan), 2 + from.run.decisions.length);
    };
    fewest(operationsOf(from), keepsOnly, isOver);
    if (search.best !== from) calmMessages();
  },
};
