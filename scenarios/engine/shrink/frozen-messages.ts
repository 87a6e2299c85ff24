/**
 * Freezes what each message of a run did, so that a calm network can repeat it. Then single messages can be
 * calmed, one by one: those that are left are the ones that the violation needs.
 */
import { least } from 'd3-array';
import { longestDelayUs } from '../../../sim/network.ts';
import type { SentMessage } from '../../../sim/observer.ts';
import type { Decision } from '../../../sim/plan.ts';
import { calmNetwork } from '../author/exactly.ts';
import { withWorld } from '../author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import { runSeed } from '../run/run-seed.ts';

/**
 * The same run on a calm network, with a decision for each message that did not just arrive after the usual
 * time. What only a fault can have done is left to that fault: a decision would outlive it in a smaller run,
 * and then lose a message on a network that loses none.
 */
export function frozen(scenario: Scenario, run: Pinned): Pinned {
  const { plan, resolutions } = run;
  const network = calmNetwork(plan.world.network);
  const usualUs = network.delay.minUs;
  const { lossPpm, duplicationPpm } = plan.world.network;
  const longestUs = longestDelayUs(plan.world.network);
  const decisions = messagesOf(scenario, run).flatMap(({ link, n, copies, delayUs }): Decision[] => {
    const isCopied = copies > 1 && duplicationPpm > 0;
    const isDelayed = copies > 0 && delayUs !== usualUs && delayUs <= longestUs;
    if (copies === 0 && lossPpm > 0) return [{ link, n, drop: true }];
    if (!isCopied && !isDelayed) return [];
    return [{ link, n, ...(isCopied && { copies }), ...(isDelayed && { delayUs }) }];
  });
  return { plan: withWorld(plan, { network }), decisions, resolutions };
}

/**
 * A frozen run with another plan. A decision names its message by a number, which changes if an earlier
 * message is gone. So each message is found again by its link and its time. That takes one run for each.
 */
export function withSameDecisions(scenario: Scenario, run: Pinned, plan: ScenarioPlan): Pinned {
  const decisions: Decision[] = [];
  const changed = { plan, decisions, resolutions: [] };
  for (const sent of messagesOf(scenario, run)) {
    const decision = run.decisions.find((one) => isAbout(one, sent));
    if (decision === undefined) continue;
    const free = messagesOf(scenario, changed).filter(
      (other) => other.link === sent.link && !decisions.some((one) => isAbout(one, other)),
    );
    const nearest = least(free, ({ at }) => Math.abs(at - sent.at));
    if (nearest !== undefined) decisions.push({ ...decision, n: nearest.n });
  }
  return changed;
}

type Sent = Pick<Decision, 'link' | 'n'> & Pick<SentMessage, 'at' | 'copies' | 'delayUs'>;

function isAbout(decision: Decision, { link, n }: Sent): boolean {
  return decision.link === link && decision.n === n;
}

function messagesOf(scenario: Scenario, { plan, decisions, resolutions }: Pinned): Sent[] {
  const all: Sent[] = [];
  runSeed(scenario, plan.world.seed, {
    plan,
    decisions,
    withTimeline: false,
    ...(resolutions.length > 0 && { resolutions }),
    onSend: ({ from, to, number: n, at, copies, delayUs }) =>
      void all.push({ link: `${from}>${to}`, n, at, copies, delayUs }),
  });
  return all;
}
