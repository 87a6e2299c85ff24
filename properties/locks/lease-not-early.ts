/**
 * Each replica starts the time of a lease when it applies the entry that granted or renewed it, and waits for
 * the whole length and an allowance for clock drift. So no expiry may be applied within that length after the
 * first replica had applied the entry. This is a little stricter than what a holder relies on, which counts
 * from when it sent its request.
 */
import { evidence, side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { seconds } from '../words.ts';
import { leaseEvidence, type Lease } from './lock-words.ts';
import { LogOrder } from '../log-order.ts';
import { seen } from '../seen.ts';

/** Checks that a lease lasts as long as it was granted for. */
export const leaseNotEarly: Property = {
  id: 'lease-not-early',
  sentence:
    'The lease of a lock does not expire before its full length has passed since it was granted or last renewed.',
  family: 'locks',
  assumes: ['drift<=rho', 'damage<=f'],
  needs: 'virtual-time',
  watch(context) {
    const checked = checkedCount(context, 'expired leases');
    const order = new LogOrder();
    const leases = new Map<string, Lease>();
    return {
      on: {
        lockGranted: order.first((o, e) => leases.set(o.lock, seen(o, e))),
        lockRenewed: order.first((o, e) => leases.set(o.lock, seen(o, e))),
        lockFreed: order.first((o, e) => {
          const { lock, index } = o;
          const lease = leases.get(lock);
          leases.delete(lock);
          if (o.reason !== 'expired' || lease === undefined) return;
          checked.count += 1;
          if (e.at >= lease.at + lease.o.ttlUs) return;
          const { token, ttlUs, index: since, session } = lease.o;
          const length = seconds(ttlUs);
          const lasted = seconds(e.at - lease.at);
          context.fail({
            rule: 'expired-early',
            message: `The lease of lock ${lock} (token ${token}) expired at index ${index}, ${lasted} after entry ${since} had set it to ${length}.`,
            about: { lock, token, session, entry: index },
            expected: side(length, `Entry ${since} set the lease of ${lock} to that length.`, since),
            observed: side(lasted, `The lease had lasted that long when entry ${index} ended it.`, index),
            evidence: [
              leaseEvidence(lease),
              evidence(o, e, `applied entry ${index}, by which the lease of lock ${lock} expired`),
            ],
          });
        }),
      },
    };
  },
};
