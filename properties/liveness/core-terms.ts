/**
 * The terms of the built-in replica. Each excuse rests on something that the run shows of this very
 * operation, and ends with it.
 *
 * | an operation may | because | until |
 * |---|---|---|
 * | fail | it began during the faults of its client | the bound has passed after the healing |
 * | wait, or be given up | the log has it in a queue | the bound has passed after the log has answered it |
 * | fail with `SESSION_NOT_OPEN` | its client has closed the session, or the faults have let it expire | its client has heard that |
 * | wait for a session, or fail for want of one | the log has refused it, and the limit of sessions is reached | those of dead clients must have expired |
 * | fail to make a server leader or voter | that server was away | the operation ends |
 * | miss a deadline that is shorter than the bound | any run loses some messages | the missed times of its client add up to the bound |
 */
import { GIVE_UP_US, onSlowClocks } from '../raft/timings.ts';
import { seconds } from '../words.ts';
import type { Setting } from './health.ts';
import { sessionExcuses } from './session-excuses.ts';
import { errorOf, patienceOf, type OpenOperation, type Terms } from './terms.ts';
import { awaitedBy, WaitBook } from './wait-book.ts';

/** A missed deadline counts at least as this share of the bound, so four in a row are too many. */
const MISS_SHARE_MIN = 1 / 3;

/** A leader answers with these when it gives up a change of the members at its deadline. */
const changeGivenUp: ReadonlySet<string> = new Set(['LEARNER_BEHIND', 'NO_QUORUM']);

export function coreTerms(setting: Setting): Terms {
  const { context, health, boundUs } = setting;
  const waits = WaitBook.of(context);
  const sessions = sessionExcuses(setting);
  /** Infinity: that is not known. */
  const givesUpWithinUs = context.timings?.hasOwnClients ? Infinity : onSlowClocks(GIVE_UP_US, context);
  /** By client and kind of operation: the deadlines that it has missed since its last success, added up. */
  const missedUs = new Map<string, number>();

  /** Whether its client has given up a wait for which it could not have had an answer yet. */
  const stillWaited = (
    { node, invokedAt, op: { f, waitUs }, waitsSince }: OpenOperation,
    at: number,
  ): boolean => {
    const wait = waits.since(waitsSince);
    if (wait === undefined || at > (wait.end?.at ?? Infinity) + boundUs) return false;
    // A wait for a lock counts from its entry, and begins anew at a server that restarts.
    if (invokedAt < health.healedSince(node)) return true;
    const askedUs = (typeof waitUs === 'number' ? waitUs : 0) + GIVE_UP_US;
    const fastestClock = 1 + context.rhoPpm / 1_000_000 + 1e-6;
    return f === 'arrive' && (givesUpWithinUs === Infinity || at - invokedAt >= askedUs / fastestClock);
  };

  const votersOf = ({ op: { voters } }: OpenOperation): readonly number[] =>
    Array.isArray(voters) ? (voters as number[]) : [];
  const backSince = (server: number): number =>
    Math.max(health.healedSince(server), health.server(server).runsSince);

  return {
    on: sessions.on,
    opened(id, op, node, invokedAt) {
      const { f, target, withinUs, waitUs = withinUs } = op;
      const isTransfer = f === 'transfer' && typeof target === 'number' && target >= 0;
      const isTargetAway = isTransfer && (!health.isHealed(target) || health.isGone(target));
      return {
        id,
        node,
        invokedAt,
        op,
        patienceUs: patienceOf(waitUs, setting),
        isTargetAway,
        waitsSince: 0,
      };
    },
    dueAt({ node, invokedAt, op: { f, steps, stepUs }, patienceUs, isTargetAway, waitsSince }) {
      const since = Math.max(invokedAt, health.healedSince(node), sessions.refusedAt(node));
      if (f === 'acquire' || f === 'arrive') {
        // What asks to wait is at first like any other request: the group must tell it so.
        if (waitsSince === 0) return since + boundUs;
        const answeredAt = waits.since(waitsSince)?.end?.at ?? Infinity;
        // The log ends each wait for a lock in time. At a barrier, the others may never come.
        const ownUs = f === 'arrive' ? patienceUs + givesUpWithinUs : patienceUs;
        return Math.min(Math.max(answeredAt, since), since + ownUs) + boundUs;
      }
      // A turn under a lock acquires, works and releases.
      if (typeof steps === 'number' && typeof stepUs === 'number')
        return since + patienceUs + onSlowClocks(steps * stepUs, context) + 2 * boundUs;
      // A client may try for as long as the bound before it gives up what cannot be done.
      return since + patienceUs + (isTargetAway ? 2 : 1) * boundUs;
    },
    verdictOn(operation, ending, at) {
      const { node, invokedAt, op, isTargetAway } = operation;
      const error = errorOf(ending.value);
      const callerOf = (): string => `${node} ${String(op['f'])}`;
      if (ending.outcome === 'ok' && !(op['f'] === 'changeMembers' && changeGivenUp.has(error))) {
        if (missedUs.size > 0 && error === '') missedUs.delete(callerOf());
        return 'ok';
      }
      const healedAt = health.healedSince(node);
      if (invokedAt < healedAt && at <= healedAt + boundUs) return 'excused';
      // A change that began during the faults could not know which servers the healing would leave out.
      if (isTargetAway || votersOf(operation).some((one) => !health.isHealed(one))) return 'excused';
      if (stillWaited(operation, at) || sessions.explains(operation, ending)) return 'excused';
      if (ending.outcome === 'ok' && votersOf(operation).some((one) => backSince(one) > invokedAt))
        return 'excused';
      // A holder gives up a renewal when its lease ends.
      const isLeaseOver = op['f'] === 'renew' && at - invokedAt < 0.9 * GIVE_UP_US;
      if (error === 'SESSION_NOT_OPEN' || (ending.outcome !== 'ok' && !isLeaseOver)) return 'failed';
      const lostUs = Math.floor(Math.max(at - invokedAt, MISS_SHARE_MIN * boundUs));
      const inAllUs = (missedUs.get(callerOf()) ?? 0) + lostUs;
      missedUs.set(callerOf(), inAllUs);
      return inAllUs > boundUs ? 'failed' : 'excused';
    },
    noteOn({ waitsSince }, at) {
      const wait = waits.since(waitsSince);
      if (!wait?.end) return '';
      return ` Entry ${wait.end.o.index} had ended its wait ${awaitedBy(wait)} ${seconds(at - wait.end.at)} before.`;
    },
  };
}
