/**
 * A dead holder keeps its lock only until its lease has run out: then the leader ends it. `../sessions/late-
 * deadlines.ts` says when that is late.
 */
import { side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import { appendEvidence, LateDeadlines } from '../sessions/late-deadlines.ts';
import { leaseEvidence } from './lock-words.ts';

/** Checks that a leader ends an expired lease in time. */
export const leaseNotLate: Property = {
  id: 'lease-not-late',
  sentence:
    'When a lease has run out, the leader proposes its expiry by the next heartbeat, so that the lock of a dead holder becomes free.',
  family: 'locks',
  assumes: ['drift<=rho', 'damage<=f'],
  needs: 'virtual-time',
  watch(context) {
    const checked = checkedCount(context, 'leases');
    const nameOf = hostNamer(context);
    LateDeadlines.of(context).report('lease', checked, (late) => {
      const { start, lengthUs, entry, leader, at } = late;
      const { lock, token, session, index: since } = start.o;
      const length = seconds(lengthUs);
      const tooLate = seconds(at - start.at - lengthUs);
      context.fail({
        rule: 'not-ended',
        message: `${nameOf(leader)} appended entry ${entry} while lock ${lock} was still held with token ${token}, ${tooLate} after its lease of ${length} was over. As leader it had to propose the end of that lease first.`,
        about: { lock, token, session, entry },
        expected: side(
          'lease ended',
          `Entry ${since} set the lease of ${lock} to ${length}, which was over.`,
          since,
        ),
        observed: side('still held', `No entry up to ${entry} ended it.`, entry),
        evidence: [leaseEvidence(start), appendEvidence(late, `lock ${lock} was still held`)],
      });
    });
    return { on: {} };
  },
};
