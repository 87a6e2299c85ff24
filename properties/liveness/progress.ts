/**
 * Liveness that a finite run can check (after TigerBeetle's VOPR: first safety, then heal a core and require
 * liveness). These rules hold from the moment when a quorum of hosts and its clients are healed, and again
 * from the moment when all are:
 *
 * - The operations of healed clients end (liveness/operations-end.ts).
 * - Every healed server learns what was committed at the healing (liveness/catching-up.ts).
 * - Once all are healed, each server of a user's protocol becomes ready (liveness/readiness.ts).
 * - A group of the built-in replica keeps a leader, and each of its members responds and applies the log
 *   (liveness/each-member.ts).
 *
 * Even during the faults, the changes of members of such a group end (liveness/changes-end.ts), and its
 * waiters stand in queues (liveness/waits-end.ts).
 *
 * A server that lost its term and vote to disk damage (IDENTITY_LOST) stays away for good, and nothing is
 * expected of it.
 */
import type { Envelope } from '../../core/observe.ts';
import type { Violation } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { commitsSpread } from './catching-up.ts';
import { changesEnd } from './changes-end.ts';
import { watchEachMember } from './each-member.ts';
import { HealedGroup } from './healed-group.ts';
import { operationsEnd } from './operations-end.ts';
import { serversGetReady } from './readiness.ts';
import { inOrder } from './rule.ts';
import { stallReason } from './stall-reason.ts';
import { waitersStandInQueues } from './waits-end.ts';
import type { Handlers, Property, Watch, WatchContext } from '../property.ts';

/** Checks that operations end once faults are healed. */
export const progress: Property = {
  id: 'progress',
  sentence:
    'The system recovers once the faults have ended for a majority of the servers, and again once they have ended for all. Within progressBoundMs (10 s by default), the operations of fault-free clients finish, the servers of the built-in Raft catch up, and those of a protocol with whyNotReady() become ready.',
  family: 'run',
  assumes: ['damage<=f'],
  needs: 'virtual-time',
  hearsProtocol: true,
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

/** A property has no timer, so it looks for what is overdue before each observation of these kinds. */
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

function watchProgress(context: WatchContext, clientBoundUs: number): Watch {
  const checked = checkedCount(context, 'operations and logs after a healing');
  const group = new HealedGroup(context);
  const reason = stallReason(context, group);
  let hasFailed = false;
  const fail = (at: number, violation: Violation): void => {
    hasFailed = true;
    const why =
      reason.explain(at) ?? (operations.hasAnswered() || violation.rule === 'not-ready' ? '' : neverAnswered);
    const message = `No progress after ${group.phase} healed: ${violation.message}. ${why}`.trimEnd();
    context.fail({ ...violation, message });
  };
  const commits = commitsSpread({ context, group, checked, fail }, clientBoundUs);
  const operations = operationsEnd({ context, group, checked, fail }, clientBoundUs);
  const ready = serversGetReady({ context, group, checked, fail }, clientBoundUs);
  const members = watchEachMember(context, group, clientBoundUs);
  const report = (violation: Violation): void => context.fail(violation);
  const duringFaults: Handlers =
    context.system !== 'core'
      ? {}
      : { ...changesEnd(context, report), ...waitersStandInQueues(context, report) };

  const look = (_o: unknown, { at }: Pick<Envelope, 'at'>): void => {
    ready.look(at);
    commits.look(at);
    operations.look(at);
  };
  const endPhase = (o: unknown, e: Envelope): void => {
    look(o, e);
    if (!hasFailed) operations.checkAsked(e.at);
  };
  const looks = Object.fromEntries(occasions.map((kind) => [kind, look]));
  return {
    on: inOrder([
      looks,
      { healed: endPhase },
      group.on,
      reason.on,
      ready.on,
      commits.on,
      operations.on,
      members.on,
      duringFaults,
    ]),
    waits(at) {
      look(null, { at });
      return ready.waits();
    },
    end(e) {
      endPhase(null, e);
      if (!hasFailed) operations.end(e.at);
      if (!hasFailed) ready.end();
      // The run gets here after a stall only if the user ignores it. Its effects on the members are no news.
      if (!hasFailed) members.end?.(e);
    },
  };
}
