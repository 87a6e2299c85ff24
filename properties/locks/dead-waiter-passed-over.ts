/**
 * A lock that goes to a dead client is blocked for a whole lease, and with several dead waiters for several.
 * A leader cannot see death, but it sees silence: a client that waits sends a request each second.
 */
import { checkedCount } from '../checked-count.ts';
import { side } from '../finding.ts';
import type { Property } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import { grantEvidence } from './lock-words.ts';
import { SessionClients } from '../sessions/session-clients.ts';
import { allowedSilenceUs, Silences } from './silences.ts';

/** Checks that a lock does not go to a waiter whose client has long been silent. */
export const deadWaiterPassedOver: Property = {
  id: 'dead-waiter-passed-over',
  sentence:
    'A lock does not go to a waiter whose client has been silent for half of its lease, and at least 2.5 seconds, while one leader worked without a break.',
  family: 'locks',
  assumes: ['drift<=rho', 'damage<=f'],
  needs: 'virtual-time',
  hears: ['core-messages'],
  watch(context) {
    const { timings, rhoPpm } = context;
    const checked = checkedCount(context, 'grants to waiters');
    const nameOf = hostNamer(context);
    const clients = SessionClients.of(context);
    // The leader allows for drift, and its own clock may be slow. It begins to count at its first heartbeat.
    const stretch = (1_000_000 + (timings?.rhoPpm ?? rhoPpm)) / (1_000_000 - rhoPpm);
    const startUs = 2 * (timings?.heartbeatUs ?? 0);
    Silences.of(context).listen(({ end, silence }) => {
      const { o } = end;
      if (o.kind !== 'lockGranted') return;
      checked.count += 1;
      const allowedUs = allowedSilenceUs(o.ttlUs);
      if (silence === null || silence.atLeastUs <= (allowedUs + startUs) * stretch) return;
      const { lock, session, number: request, index, ttlUs } = o;
      const { leader, at, atLeastUs } = silence;
      const client = clients.nameOf(session);
      const length = seconds(atLeastUs);
      context.fail({
        rule: 'granted-to-silent',
        message: `Lock ${lock} was granted to ${client} at index ${index}, although the leader ${nameOf(leader)} had got no request of its session for ${length}. If that client is dead, the lock is blocked for the lease of ${seconds(ttlUs)}.`,
        about: { lock, session, request, entry: index },
        expected: side('passed over', `A waiter with this lease may be silent for ${seconds(allowedUs)}.`),
        observed: side(
          `granted to ${client}`,
          `Entry ${index} granted ${lock} after a silence of ${length}.`,
          index,
        ),
        evidence: [
          {
            at,
            node: leader,
            text: `appended entry ${index}, after ${length} without a request of ${clients.sessionOf(session)}`,
            observation: { kind: 'entryAppended', index },
          },
          grantEvidence({ ...end, o }, clients),
        ],
      });
    });
    return { on: {} };
  },
};
