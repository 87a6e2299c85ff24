/** A client that renews its lock knows its own deadline: it starts no work after it. */
import { evidence, side, type Evidence } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { hostNamer, seconds } from '../words.ts';
import type { Property } from '../property.ts';
import { howItEnded } from './lock-words.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type SeenKind } from '../seen.ts';

/** A client emits this when it starts work under a lock. */
type WorkStarted = { kind: string; lock: string; token: number };

function endEvidence(end: SeenKind<'lockFreed'>): Evidence {
  const { lock, token, index, reason } = end.o;
  const holding = `the holding of lock ${lock} with token ${token}`;
  return evidence(end.o, end, `applied entry ${index}, by which ${holding} ${howItEnded[reason]}`);
}

/** Checks that clients start work only while they hold the lock. */
export const workUnderLease: Property = {
  id: 'work-under-lease',
  sentence:
    'When the client library renews a lease automatically, it starts new work only while the servers still count it as the holder of the lock.',
  family: 'locks',
  assumes: ['drift<=rho', 'damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'starts of work');
    const order = new LogOrder();
    const nameOf = hostNamer(context);
    /** By lock: the token of the current holding. */
    const tokens = new Map<string, number>();
    const ended = new Map<string, SeenKind<'lockFreed'>>();
    return {
      on: {
        lockGranted: order.first((o) => tokens.set(o.lock, o.token)),
        lockFreed: order.first((o, e) => {
          tokens.delete(o.lock);
          ended.set(o.lock, seen(o, e));
        }),
        workStarted(o: WorkStarted, e) {
          checked.count += 1;
          const { lock, token } = o;
          if (tokens.get(lock) === token) return;
          const last = ended.get(lock);
          const end = last?.o.token === token ? last : undefined;
          const client = nameOf(e.node);
          const started = `started work under lock ${lock} with token ${token}`;
          const how =
            end === undefined
              ? 'did not stand'
              : `had ended ${seconds(e.at - end.at)} before: it ${howItEnded[end.o.reason]}`;
          context.fail({
            rule: 'work-after-holding',
            message: `${client} ${started}, but that holding ${how}.`,
            about: { lock, token, ...(end !== undefined && { session: end.o.session }) },
            expected: side('no work', `The holding of ${lock} with token ${token} ${how}.`, end?.o.index),
            observed: side('work started', `${client} ${started}.`),
            evidence: [...(end === undefined ? [] : [endEvidence(end)]), evidence(o, e, started)],
          });
        },
      },
    };
  },
};
