/**
 * A request for a lock whose outcome is unknown may still wait, or hold the lock. Nobody would use or release
 * that lock, so the client owes a cancel, and a release if the cancel comes too late
 * (core/client/withdrawal.ts).
 *
 * The clock counts the seconds in which the group answers other calls of that client, so the rule also holds
 * during faults.
 */
import type { Envelope } from '../../core/observe.ts';
import { checkedCount } from '../checked-count.ts';
import { evidence } from '../finding.ts';
import { unmet, type Obligation } from '../liveness/obligation.ts';
import { errorOf } from '../liveness/terms.ts';
import { LogOrder } from '../log-order.ts';
import type { Property } from '../property.ts';
import { heldBack } from '../raft/reported-at-end.ts';
import { seconds } from '../words.ts';

/** A client begins its cancel at once. Each further step needs a response, which the network may lose. */
const SECONDS_MAX = 20;

interface Debt extends Obligation {
  readonly step: 'cancel' | 'release';
  readonly lock: string;
  readonly session: number;
  readonly number: number;
  /** The id of the cancel, once the client has begun it. */
  cancel?: number;
  seconds: number;
  countedAt: number;
}

interface Fields {
  readonly f?: unknown;
  readonly lock?: unknown;
  readonly number?: unknown;
  readonly token?: unknown;
}

export const givenUpTakenBack: Property = {
  id: 'given-up-taken-back',
  sentence:
    'A client that gives up a request for a lock cancels it, and releases the lock if the request was granted all the same.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'requests that were given up');
    const held = heldBack(context);
    const order = new LogOrder();
    /** The lock of each acquire that has not ended, by its id. */
    const asked = new Map<number, string>();
    /** The request that holds each lock. */
    const holders = new Map<string, { session: number; number: number; token: number }>();
    let debts: readonly Debt[] = [];
    const settle = (isSettled: (debt: Debt) => boolean): void => {
      if (debts.length > 0) debts = debts.filter((debt) => !isSettled(debt));
    };
    const isHolder = ({ lock, session, number }: Debt): boolean =>
      holders.get(lock)?.session === session && holders.get(lock)?.number === number;

    const answered = (session: number, { node, at }: Envelope): void => {
      for (const debt of debts) {
        if (debt.debtor !== node || debt.session !== session) continue;
        if (at < debt.countedAt + 1_000_000) continue;
        debt.countedAt = at;
        debt.seconds += 1;
        const isBegun = debt.step === 'release' || debt.cancel !== undefined;
        if (isBegun && debt.seconds <= SECONDS_MAX) continue;
        const span = `${seconds(at - debt.since.at)}, although the group answers its other calls`;
        held.fail(unmet(context, debt, at, span));
      }
    };

    return {
      on: {
        invoked({ id, op }, { node }) {
          const { f, lock, number, token } = (op ?? {}) as Fields;
          if (f === 'acquire') asked.set(id, String(lock));
          const own = debts.filter(({ debtor }) => debtor === node);
          for (const debt of own) if (f === 'cancel' && debt.number === number) debt.cancel ??= id;
          if (f === 'release' && holders.get(String(lock))?.token === token)
            settle((debt) => debt.lock === lock && debt.step === 'release');
        },
        completed(o, e) {
          const { id, outcome, value, session, number } = o;
          const lock = asked.get(id);
          asked.delete(id);
          if (outcome === 'ok') answered(session, e);
          const cancelled = debts.find(({ cancel }) => cancel === id);
          if (cancelled !== undefined) {
            settle((debt) => debt === cancelled);
            if (outcome !== 'ok' || !isHolder(cancelled)) return;
            const { cancel: _, ...debt } = cancelled;
            const owed = `released lock ${debt.lock} of its abandoned request ${debt.number}`;
            debts = [...debts, { ...debt, step: 'release', rule: 'not-released', owed }];
          } else if (lock !== undefined && outcome === 'info' && number > 0) {
            if (errorOf(value) === 'SESSION_NOT_OPEN' || errorOf(value) === 'STALE_REQUEST') return;
            checked.count += 1;
            const since = {
              ...evidence(o, e, `gave up its request ${number} for lock ${lock}`),
              operation: id,
            };
            const owed = `cancelled its abandoned request ${number} for lock ${lock}`;
            const request = { lock, session, number, about: { lock, session, request: number } };
            const clock = { seconds: 0, countedAt: -Infinity };
            const obligation = { rule: 'not-cancelled', debtor: e.node, owed, since };
            debts = [...debts, { step: 'cancel', ...obligation, ...request, ...clock }];
          }
        },
        lockGranted: order.first((o) => holders.set(o.lock, o)),
        lockFreed: order.first(({ lock }) => {
          holders.delete(lock);
          settle((debt) => debt.lock === lock && debt.step === 'release');
        }),
        crashed: (_o, { node }) => settle(({ debtor }) => debtor === node),
      },
      end: held.end,
    };
  },
};
