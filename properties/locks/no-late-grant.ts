/**
 * A client that was told *no* goes on: its request was cancelled, refused, or had waited long enough. If that
 * request gets the lock later, nobody uses the lock, and all others wait for a whole lease. A cancel may
 * overtake its request; then the request is not granted when it comes.
 *
 * This is checked by what clients were told, so it does not depend on what replicas say of cancels.
 */
import type { ObservationOf } from '../../core/observe.ts';
import { evidence, side, type Evidence } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { grantEvidence } from './lock-words.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type SeenKind } from '../seen.ts';
import { SessionClients } from '../sessions/session-clients.ts';

/** A request for a lock, and the answers to it and to its cancel. */
interface AcquireAttempt {
  /** The request's session and number, once an answer has shown them. Session 0: that of the cancel. */
  request?: { readonly session: number; readonly number: number };
  cancel?: SeenKind<'completed'>;
}

/** The wait of a request. `endedAt`: the log index at which it left the queue; 0: it is still there. */
interface Wait {
  readonly queued: SeenKind<'lockQueued'>;
  endedAt: number;
}

/** Fields of requests and answers. Each may be missing. */
interface Fields {
  readonly f?: unknown;
  readonly id?: unknown;
  readonly number?: unknown;
  readonly token?: unknown;
  readonly cancelled?: unknown;
}

const keyOf = ({ session, number }: { readonly session: number; readonly number: number }): string =>
  `${session} ${number}`;

const fieldsOf = (value: unknown): Fields => (value ?? {}) as Fields;

/** Checks that a request for a lock is not granted after its client was told that it would not be. */
export const noLateGrant: Property = {
  id: 'no-late-grant',
  sentence:
    'A request for a lock is never granted after it was cancelled, was refused or has timed out. Cancelling a waiting request removes it from the queue.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'grants');
    const order = new LogOrder();
    const clients = SessionClients.of(context);
    /** Requests for locks, by operation. */
    const asked = new Map<number, AcquireAttempt>();
    /** By the operation that cancels. */
    const cancels = new Map<number, AcquireAttempt>();
    /** These three maps are keyed by session and number. */
    const waits = new Map<string, Wait>();
    const grants = new Map<string, SeenKind<'lockGranted'>>();
    /** The answer that said *no*. */
    const denied = new Map<string, SeenKind<'completed'>>();

    const reported = (answer: SeenKind<'completed'>, text: string): Evidence => ({
      ...evidence(answer.o, answer, text),
      operation: answer.o.id,
    });

    const grantedLate = (grant: SeenKind<'lockGranted'>, answer: SeenKind<'completed'>): void => {
      const { lock, session, number, index, token } = grant.o;
      const request = clients.requestOf(grant.o);
      const isCancelled = fieldsOf(answer.o.value).cancelled === true;
      const why = isCancelled ? 'had been cancelled' : `had been answered ${JSON.stringify(answer.o.value)}`;
      context.fail({
        rule: 'granted-after-answer',
        message: `Lock ${lock} was granted to ${request} at index ${index}, but that request ${why}.`,
        about: { lock, token, session, request: number, entry: index },
        expected: side('no grant', `The client was told that ${request} ${why}.`),
        observed: side('granted', `Entry ${index} granted ${lock} to ${request}.`, index),
        evidence: [reported(answer, `was told that ${request} ${why}`), grantEvidence(grant, clients)],
      });
    };

    const ignored = ({ queued }: Wait, cancel: SeenKind<'completed'>): void => {
      const { lock, session, number, index } = queued.o;
      const request = clients.requestOf(queued.o);
      const { place } = cancel.o;
      context.fail({
        rule: 'cancel-ignored',
        message: `The cancel of ${request} at index ${place} changed nothing, although that request waited for lock ${lock} since index ${index}.`,
        about: { lock, session, request: number, entry: place },
        expected: side('cancelled', `The queue of ${lock} held ${request} since entry ${index}.`, index),
        observed: side('not cancelled', `Entry ${place} left ${request} in the queue.`, place),
        evidence: [
          evidence(queued.o, queued, `queued ${request} for lock ${lock} at index ${index}`),
          reported(cancel, `was told that ${request} was too late to be cancelled`),
        ],
      });
    };

    const deny = (key: string, answer: SeenKind<'completed'>): void => {
      denied.set(key, answer);
      const grant = grants.get(key);
      if (grant !== undefined) grantedLate(grant, answer);
    };

    /** Called when an answer has shown more of a request or its cancel. */
    const checkCancel = ({ request, cancel }: AcquireAttempt): void => {
      if (request === undefined || cancel === undefined) return;
      const { value, place } = cancel.o;
      const { cancelled } = fieldsOf(value);
      if (cancelled === true) deny(keyOf(request), cancel);
      const wait = waits.get(keyOf(request));
      // Without a place, the client answered by itself, because the request had ended.
      if (cancelled !== false || place === 0 || wait === undefined || wait.queued.o.index > place) return;
      // The replica that answered the cancel had applied its entry, so the end of the wait would have been
      // seen.
      if (wait.endedAt === 0 || wait.endedAt > place) ignored(wait, cancel);
    };

    const left = (o: ObservationOf<'lockGranted'> | ObservationOf<'lockWaitEnded'>): void => {
      const wait = waits.get(keyOf(o));
      if (wait !== undefined) wait.endedAt = o.index;
    };

    return {
      on: {
        invoked(o) {
          const { f, id, number } = fieldsOf(o.op);
          if (f === 'acquire') asked.getOrInsertComputed(o.id, () => ({}));
          else if (f === 'cancelOf') cancels.set(o.id, asked.get(id as number) ?? {});
          else if (f === 'cancel') cancels.set(o.id, { request: { session: 0, number: number as number } });
        },
        completed(o, e) {
          const { id, session, number, outcome } = o;
          const acquire = asked.get(id);
          if (acquire !== undefined) {
            asked.delete(id);
            if (number === 0) return;
            acquire.request = { session, number };
            if (outcome === 'ok' && fieldsOf(o.value).token === undefined) deny(keyOf(o), seen(o, e));
            checkCancel(acquire);
            return;
          }
          const cancelled = cancels.get(id);
          if (cancelled === undefined) return;
          cancels.delete(id);
          if (outcome !== 'ok') return;
          if (cancelled.request?.session === 0) cancelled.request = { ...cancelled.request, session };
          cancelled.cancel = seen(o, e);
          checkCancel(cancelled);
        },
        lockQueued: order.first((o, e) => waits.set(keyOf(o), { queued: seen(o, e), endedAt: 0 })),
        lockWaitEnded: order.first(left),
        lockGranted: order.first((o, e) => {
          checked.count += 1;
          left(o);
          const grant = seen(o, e);
          grants.set(keyOf(o), grant);
          const answer = denied.get(keyOf(o));
          if (answer !== undefined) grantedLate(grant, answer);
        }),
      },
    };
  },
};
