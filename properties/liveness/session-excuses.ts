/**
 * An operation may fail because its session has ended, or because the limit of sessions is reached. That is
 * the only limit at which a client goes on asking, because the sessions of dead clients expire by themselves.
 */
import type { ObservationOf } from '../../core/observe.ts';
import { LogOrder } from '../log-order.ts';
import type { Handlers } from '../property.ts';
import { onSlowClocks } from '../raft/timings.ts';
import { SessionClients } from '../sessions/session-clients.ts';
import type { Setting } from './health.ts';
import { errorOf, type OpenOperation } from './terms.ts';

interface SessionExcuses {
  readonly on: Handlers;
  /** When the group last refused this client a session for a good reason; 0: it has not. */
  refusedAt(client: number): number;
  explains(operation: OpenOperation, ending: ObservationOf<'completed'>): boolean;
}

export function sessionExcuses({ context, health, boundUs }: Setting): SessionExcuses {
  const clients = SessionClients.of(context);
  const order = new LogOrder();
  const open = new Set<number>();
  /** By session: when it expired (−Infinity: its client has closed it), and when its client heard that. */
  const lost = new Map<number, { readonly expiredAt: number; heardAt: number }>();
  /** By client: its last refusal that dead clients can explain, and how many sessions were open then. */
  const refused = new Map<number, { readonly at: number; readonly open: number }>();
  let longestTtlUs = 0;
  return {
    on: {
      sessionOpened: order.first(({ session, ttlUs }) => {
        open.add(session);
        longestTtlUs = Math.max(longestTtlUs, ttlUs);
      }),
      sessionEnded: order.first(({ session, reason }, { at }) => {
        open.delete(session);
        lost.set(session, { expiredAt: reason === 'closed' ? -Infinity : at, heardAt: Infinity });
      }),
      sessionRefused: order.first(({ client = -1, error }, { at }) => {
        // The time of a session begins anew when the group works again, which may take the whole bound.
        const expiredAt = health.healedAt + boundUs + onSlowClocks(longestTtlUs, context);
        if (error === 'TOO_MANY_SESSIONS' && at <= expiredAt) refused.set(client, { at, open: open.size });
      }),
      completed({ session, value }, { at }) {
        const one = lost.get(session);
        if (one !== undefined && errorOf(value) === 'SESSION_NOT_OPEN')
          one.heardAt = Math.min(one.heardAt, at);
      },
    },
    refusedAt: (client) => refused.get(client)?.at ?? 0,
    explains({ node, invokedAt }, { session, value }) {
      const { error, limit = Infinity } = (value ?? {}) as {
        readonly error?: string;
        readonly limit?: number;
      };
      const refusal = refused.get(node);
      if (error === 'TOO_MANY_SESSIONS')
        return refusal !== undefined && refusal.at >= invokedAt && refusal.open >= limit;
      // A cancel that was never sent names no session.
      // A session that expires after the bound is not lost by a fault.
      const isOwn = (one: number): boolean => (session > 0 ? one === session : clients.hostOf(one) === node);
      const faultsUntil = health.healedSince(node) + boundUs;
      return (
        error === 'SESSION_NOT_OPEN' &&
        [...lost].some(([id, one]) => isOwn(id) && one.expiredAt <= faultsUntil && invokedAt <= one.heardAt)
      );
    },
  };
}
