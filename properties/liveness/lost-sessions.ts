/** The sessions that have ended in the log, and since when their clients know that. */
import type { ObservationOf } from '../../core/observe.ts';
import type { Handlers, WatchContext } from '../property.ts';
import { SessionClients } from '../sessions/session-clients.ts';
import { errorOf, type OpenOperation } from './excuses.ts';

interface LostSession {
  /** −Infinity: its client has closed it. */
  readonly expiredAt: number;
  heardAt: number;
}

export class LostSessions {
  readonly #clients: SessionClients;
  readonly #lost = new Map<number, LostSession>();

  constructor(context: WatchContext) {
    this.#clients = SessionClients.of(context);
  }

  readonly on: Handlers = {
    sessionEnded: ({ session, reason }, { at }) => {
      if (this.#lost.has(session)) return;
      this.#lost.set(session, { expiredAt: reason === 'closed' ? -Infinity : at, heardAt: Infinity });
    },
    completed: ({ session, value }, { at }) => {
      const lost = this.#lost.get(session);
      if (lost !== undefined && errorOf(value) === 'SESSION_NOT_OPEN')
        lost.heardAt = Math.min(lost.heardAt, at);
    },
  };

  /**
   * Whether an operation was in a session that has rightly ended, and its client could not know that.
   * @param faultsUntil a session that expires later is not lost by a fault
   */
  explains(
    { node, invokedAt }: OpenOperation,
    { session }: ObservationOf<'completed'>,
    faultsUntil: number,
  ): boolean {
    // A cancel that was never sent names no session.
    const isOwn = (one: number): boolean =>
      session > 0 ? one === session : this.#clients.hostOf(one) === node;
    return [...this.#lost].some(
      ([one, { expiredAt, heardAt }]) => isOwn(one) && expiredAt <= faultsUntil && invokedAt <= heardAt,
    );
  }
}
