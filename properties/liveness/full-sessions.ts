/**
 * A group that has reached a limit answers with a refusal, and that is progress. The limit of sessions is the
 * only one at which a client goes on asking, because the sessions of dead clients expire by themselves.
 */
import type { ObservationOf } from '../../core/observe.ts';
import { LogOrder } from '../log-order.ts';
import type { Handlers, WatchContext } from '../property.ts';
import type { OpenOperation } from './excuses.ts';
import type { HealedGroup } from './healed-group.ts';
import { onSlowClocks } from './rule.ts';

export class FullSessions {
  readonly on: Handlers;
  readonly #open = new Set<number>();
  /** By client: its last refusal that dead clients can explain, and how many sessions were open then. */
  readonly #refused = new Map<number, { readonly at: number; readonly open: number }>();
  #longestTtlUs = 0;

  constructor(context: WatchContext, group: HealedGroup, boundUs: number) {
    const order = new LogOrder();
    this.on = {
      sessionOpened: order.first(({ session, ttlUs }) => {
        this.#open.add(session);
        this.#longestTtlUs = Math.max(this.#longestTtlUs, ttlUs);
      }),
      sessionEnded: order.first(({ session }) => this.#open.delete(session)),
      sessionRefused: order.first(({ client = -1, error }, { at }) => {
        // The time of a session begins anew when the group works again, which may take the whole bound.
        const expiredAt = group.healedAt + boundUs + onSlowClocks(this.#longestTtlUs, context);
        if (error === 'TOO_MANY_SESSIONS' && at <= expiredAt)
          this.#refused.set(client, { at, open: this.#open.size });
      }),
    };
  }

  /** When the group last refused the operation's client for a good reason; 0: it has not. */
  refusedAt({ node }: OpenOperation): number {
    return this.#refused.get(node)?.at ?? 0;
  }

  /** Whether the operation has ended with a refusal whose limit was truly reached. */
  explains({ node, invokedAt }: OpenOperation, { value }: ObservationOf<'completed'>): boolean {
    const { error, limit = Infinity } = (value ?? {}) as { readonly error?: string; readonly limit?: number };
    const refusal = this.#refused.get(node);
    return (
      error === 'TOO_MANY_SESSIONS' &&
      refusal !== undefined &&
      refusal.at >= invokedAt &&
      refusal.open >= limit
    );
  }
}
