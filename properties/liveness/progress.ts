/**
 * First safety, then heal a core and require liveness, as TigerBeetle's VOPR does. The deadlines run from the
 * moment when a quorum of hosts and its clients are healed, and again from the moment when all are.
 */
import type { Envelope } from '../../core/observe.ts';
import { checkedCount } from '../checked-count.ts';
import type { Violation } from '../finding.ts';
import { inOrder } from '../in-order.ts';
import type { Property, Watch, WatchContext } from '../property.ts';
import { heldBack } from '../raft/reported-at-end.ts';
import { changesEnd } from './changes-end.ts';
import { Health, type Setting } from './health.ts';
import { leaderLasts } from './leader-lasts.ts';
import { watchMembers } from './members.ts';
import { Deadlines, type Fail } from './obligation.ts';
import { operationsEnd } from './operations-end.ts';
import { Readiness } from './readiness.ts';
import { refusalsHelp } from './refusals.ts';
import { commitsSpread, serversGetReady } from './servers.ts';
import { stallReason } from './stall-reason.ts';
import { waitersStandInQueues } from './waits-end.ts';

/** Checks that operations end once faults are healed. */
export const progress: Property = {
  id: 'progress',
  sentence:
    'The system recovers once the faults have ended for a majority of the servers, and again once they have ended for all. Within progressBoundMs (10 s by default), the operations of fault-free clients finish, the servers of the built-in Raft catch up, and those of a protocol with whyNotReady() become ready.',
  family: 'run',
  assumes: ['damage<=f'],
  needs: 'virtual-time',
  hears: ['core-messages'],
  watch: (context) => watchProgress(context, context.progressBoundUs),
};

/**
 * For built-in scenarios whose bound for members is shorter than a client may take.
 * @param leastUs the operations of clients get at least so long
 */
export function progressWithTimeForClients(leastUs: number): Property {
  return {
    ...progress,
    watch: (context) => watchProgress(context, Math.max(leastUs, context.progressBoundUs)),
  };
}

/** It looks for what is overdue before each observation of these kinds. */
const occasions = [
  'invoked',
  'completed',
  'campaigned',
  'termChanged',
  'leaderElected',
  'steppedDown',
  'crashed',
  'committed',
  'snapshotRestored',
];

/** If no operation ever ended, the faults are not the cause. */
const neverAnswered =
  'No operation has ended since the run began: every client waits for its first response.';

function watchProgress(context: WatchContext, boundUs: number): Watch {
  const checked = checkedCount(context, 'operations and logs after a healing');
  const health = new Health(context);
  const readiness = Readiness.of(context);
  const setting = { context, health, checked, ableSince: health.healedSince, boundUs };
  const reason = stallReason(setting);
  let hasFailed = false;
  let nowUs = 0;
  const fail: Fail = (violation) => {
    hasFailed = true;
    const isServed = operations.hasAnswered() || violation.rule === 'not-ready';
    context.fail(afterHealing(violation, health, reason.explain(nowUs) ?? (isServed ? '' : neverAnswered)));
  };
  const operations = operationsEnd(setting, fail);
  const rules = [serversGetReady(setting), commitsSpread(setting), operations];
  const deadlines = new Deadlines(context, rules, fail);
  const members: Watch = context.timings === undefined ? { on: {} } : watchHealedMembers(setting);
  const report: Fail = (violation) => context.fail(violation);
  const duringFaults = context.timings === undefined ? [] : [changesEnd, waitersStandInQueues];

  const look = (_o: unknown, { at }: Pick<Envelope, 'at'>): void => {
    nowUs = at;
    if (at >= health.healedAt) deadlines.lookIfDue(at);
  };
  const endPhase = (o: unknown, e: Envelope): void => {
    look(o, e);
    if (!hasFailed) operations.checkAsked(e.at);
  };
  return {
    on: inOrder([
      { ...Object.fromEntries(occasions.map((kind) => [kind, look])), healed: endPhase },
      health.on,
      reason.on,
      ...rules.map(({ on = {} }) => on),
      members.on,
      ...duringFaults.map((rule) => rule(context, report)),
    ]),
    waits(at) {
      look(null, { at });
      return readiness.notReady.size > 0;
    },
    end(e) {
      endPhase(null, e);
      // The run gets here after a stall only if the user ignores it. Its effects on the members are no news.
      if (hasFailed) return;
      operations.end(e.at);
      const { isReported, notReady } = readiness;
      // reports/terminal/unchecked-lines.ts reads these keys.
      if (!isReported && context.traits?.showsStates) context.count('only-clients', 'progress');
      if (notReady.size > 0) context.count('unchecked-servers', 'progress', notReady.size);
      else if (isReported && health.allHealedAt < Infinity) checked.count += 1;
      members.end?.(e);
    },
  };
}

/** If the whole group stalls, its members are silent, too, and the finding about the group says more. */
function watchHealedMembers(ofGroup: Setting): Watch {
  const { context, health } = ofGroup;
  const checked = checkedCount(context, 'responses of members after a healing');
  const setting = { ...ofGroup, checked, boundUs: context.progressBoundUs };
  const held = heldBack(context);
  const fail: Fail = (violation) => held.fail(afterHealing(violation, health));
  const members = watchMembers(setting, ofGroup.boundUs, fail);
  return {
    on: inOrder([members.on, refusalsHelp(setting, fail), leaderLasts(ofGroup, fail)]),
    end(e) {
      members.end?.(e);
      held.end();
    },
  };
}

function afterHealing(violation: Violation, { phase }: Health, why = ''): Violation {
  return {
    ...violation,
    message: `No progress after ${phase} healed: ${violation.message} ${why}`.trimEnd(),
  };
}
