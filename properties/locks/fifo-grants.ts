/**
 * The queue of a lock is fair: a grant goes to the request that has waited longest and has not left, and the
 * entry that frees a lock also grants it where requests wait. A waiter that is dropped silently shows when a
 * later one is granted.
 */
import { checkedCount } from '../checked-count.ts';
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side, type Evidence } from '../finding.ts';
import type { Property } from '../property.ts';
import { grantEvidence } from './lock-words.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type SeenKind } from '../seen.ts';
import { SessionClients } from '../sessions/session-clients.ts';

interface Line {
  held: boolean;
  readonly waiters: SeenKind<'lockQueued'>[];
}

/** Checks that a lock goes to the request that has waited longest. */
export const fifoGrants: Property = {
  id: 'fifo-grants',
  sentence:
    'A lock goes to the request that has waited longest, and it never stays free while a request is waiting.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'grants');
    const order = new LogOrder();
    const clients = SessionClients.of(context);
    const lines = new Map<string, Line>();
    /** Locks that the current entry changed. */
    const touched = new Set<string>();
    const lineOf = (lock: string): Line => {
      touched.add(lock);
      return lines.getOrInsertComputed(lock, () => ({ held: false, waiters: [] }));
    };
    const queued = (waiter: SeenKind<'lockQueued'>): Evidence =>
      evidence(
        waiter.o,
        waiter,
        `queued ${clients.requestOf(waiter.o)} for lock ${waiter.o.lock} at index ${waiter.o.index}`,
      );

    const wrongGrant = (
      o: ObservationOf<'lockGranted'>,
      e: Envelope,
      first: SeenKind<'lockQueued'> | undefined,
    ): void => {
      const { lock, index, session, number: request } = o;
      const granted = `Lock ${lock} was granted to ${clients.requestOf(o)} at index ${index}`;
      context.fail({
        rule: first === undefined ? 'granted-without-waiting' : 'out-of-order',
        message:
          first === undefined
            ? `${granted} from its queue, but that request was not waiting.`
            : `${granted}, before ${clients.requestOf(first.o)}, which had waited since index ${first.o.index}.`,
        about: { lock, session, request, entry: index },
        expected:
          first === undefined
            ? side('no grant', `No request waited for ${lock}.`)
            : side(
                `${clients.nameOf(first.o.session)} first`,
                `The queue of ${lock} held ${clients.requestOf(first.o)} since entry ${first.o.index}.`,
                first.o.index,
              ),
        observed: side(
          `granted to ${clients.nameOf(session)}`,
          `Entry ${index} granted ${lock} to ${clients.requestOf(o)}.`,
          index,
        ),
        evidence: [...(first === undefined ? [] : [queued(first)]), grantEvidence(seen(o, e), clients)],
      });
    };

    return {
      on: {
        lockQueued: order.first((o, e) => lineOf(o.lock).waiters.push(seen(o, e))),
        lockWaitEnded: order.first((o, e) => {
          const { lock, session, number: request, reason, index } = o;
          // An evicted request did not give up its place, so it stays in this queue. The next grant to a
          // later one shows the eviction.
          if (reason === 'evicted') return;
          const { waiters } = lineOf(lock);
          const place = waiters.findIndex((one) => one.o.session === session && one.o.number === request);
          if (place >= 0) {
            waiters.splice(place, 1);
            return;
          }
          const text = `ended the wait of ${clients.requestOf(o)} for lock ${lock} at index ${index}: ${reason}`;
          context.fail({
            rule: 'left-without-waiting',
            message: `The wait of ${clients.requestOf(o)} for lock ${lock} ended at index ${index} (${reason}), but that request was not waiting.`,
            about: { lock, session, request, entry: index },
            expected: side('not waiting', `The queue of ${lock} did not hold ${clients.requestOf(o)}.`),
            observed: side(reason, `Entry ${index} ended its wait.`, index),
            evidence: [evidence(o, e, text)],
          });
        }),
        lockFreed: order.first((o) => {
          lineOf(o.lock).held = false;
        }),
        lockGranted: order.first((o, e) => {
          checked.count += 1;
          const line = lineOf(o.lock);
          const first = line.waiters[0];
          line.held = true;
          if (first === undefined && o.queuedAt === 0) return;
          if (o.queuedAt > 0 && first?.o.session === o.session && first.o.number === o.number)
            line.waiters.shift();
          else wrongGrant(o, e, first);
        }),
        // `applied` comes after all transitions of an entry.
        applied(o, e) {
          if (touched.size === 0 || o.index !== order.top || !order.isFirst(o.index, e)) return;
          for (const lock of touched) {
            const { held, waiters } = lines.get(lock)!;
            const first = waiters[0];
            if (held || first === undefined) continue;
            const { session, number: request } = first.o;
            context.fail({
              rule: 'free-with-waiters',
              message: `Lock ${lock} was free after index ${o.index}, while ${clients.requestOf(first.o)} waited for it since index ${first.o.index}.`,
              about: { lock, session, request, entry: o.index },
              expected: side(
                `granted to ${clients.nameOf(session)}`,
                `The entry that frees ${lock} grants it to the request that has waited longest.`,
                first.o.index,
              ),
              observed: side(`${lock} is free`, `Entry ${o.index} left it free.`, o.index),
              evidence: [
                queued(first),
                evidence(o, e, `applied entry ${o.index}, after which lock ${lock} is free`),
              ],
            });
          }
          touched.clear();
        },
      },
    };
  },
};
