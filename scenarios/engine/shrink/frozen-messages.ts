/**
 * Freezes what each message of a run did, so that a calm network can repeat it. Then single messages can be
 * calmed, one by one: those that are left are the ones that the violation needs.
 */
import { longestDelayUs } from '../../../sim/network.ts';
import type { Decision } from '../../../sim/plan.ts';
import { calmNetwork } from '../author/exactly.ts';
import { withWorld } from '../author/plan-parts.ts';
import type { Scenario } from '../author/scenario.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import { runSeed } from '../run/run-seed.ts';

/**
 * The same run on a calm network, with a decision for each message that did not just arrive after the usual
 * time. What only a fault can have done is left to that fault: a decision would outlive it in a smaller run,
 * and then lose a message on a network that loses none.
 */
export function frozen(scenario: Scenario, { plan, decisions, resolutions }: Pinned): Pinned {
  const network = calmNetwork(plan.world.network);
  const usualUs = network.delay.minUs;
  const { lossPpm, duplicationPpm } = plan.world.network;
  const longestUs = longestDelayUs(plan.world.network);
  const frozen: Decision[] = [];
  runSeed(scenario, plan.world.seed, {
    plan,
    decisions,
    withTimeline: false,
    ...(resolutions.length > 0 && { resolutions }),
    onSend: ({ from, to, number: n, copies, delayUs }) => {
      const link = `${from}>${to}`;
      const isCopied = copies > 1 && duplicationPpm > 0;
      const isDelayed = copies > 0 && delayUs !== usualUs && delayUs <= longestUs;
      if (copies === 0 && lossPpm > 0) frozen.push({ link, n, drop: true });
      else if (isCopied || isDelayed)
        frozen.push({ link, n, ...(isCopied && { copies }), ...(isDelayed && { delayUs }) });
    },
  });
  return { plan: withWorld(plan, { network }), decisions: frozen, resolutions };
}
