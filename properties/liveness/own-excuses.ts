/**
 * The excuses for a user's own system. Its log is not known, so a run cannot show whether the other
 * participants of a barrier have arrived, or whether a lease has ended. An operation that depends on such a
 * thing is neither accused nor counted as checked.
 */
import { BrokenConnections } from '../broken-connections.ts';
import type { WatchContext } from '../property.ts';
import { errorOf, type Excuses, type OperationFields } from './excuses.ts';
import type { HealedGroup } from './healed-group.ts';

/**
 * A client gives up a renewal when its lease ends, and an arrival when others do not come. A close that is
 * sent again, because its answer was lost, finds no session.
 */
const mayBeGivenUp: ReadonlySet<unknown> = new Set(['renew', 'arrive', 'close']);

function namesNoLimit({ f, waitUs, withinUs, steps }: OperationFields): boolean {
  return typeof steps === 'number' || (f === 'arrive' && (waitUs ?? withinUs) === undefined);
}

export function ownExcuses(context: WatchContext, group: HealedGroup, boundUs: number): Excuses {
  const broken = context.system === 'programs' ? new BrokenConnections(boundUs) : null;
  return {
    on: { faultStarted: () => broken?.faultStarted() },
    dueAt({ node, invokedAt, op, patienceUs, isTargetAway }) {
      if (namesNoLimit(op)) return Infinity;
      // A client may try for as long as the bound before it gives up what cannot be done.
      return Math.max(invokedAt, group.healedSince(node)) + (isTargetAway ? 2 : 1) * boundUs + patienceUs;
    },
    verdictOn({ node, invokedAt, op: { f }, isTargetAway }, { outcome, value }, at) {
      const caller = `${node} ${String(f)}`;
      if (outcome === 'ok') {
        broken?.succeeded(caller);
        return 'checked';
      }
      const healedAt = group.healedSince(node);
      if (isTargetAway || invokedAt < healedAt || broken?.excuses(caller, invokedAt, at) === true)
        return 'excused';
      // The faults may have ended its session, and the client learns that only now.
      if (errorOf(value) === 'SESSION_NOT_OPEN' && invokedAt < healedAt + boundUs) return 'excused';
      if (outcome === 'info' && mayBeGivenUp.has(f)) return 'unknown';
      // A lease may end before its renewal can be sent.
      return f === 'renew' && at - invokedAt < boundUs ? 'unknown' : 'failed';
    },
  };
}
