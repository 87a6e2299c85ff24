/**
 * A client may stop waiting for a lock just when the lock is granted. Nobody uses the lock then, so the
 * client must give it back at once. Otherwise it blocks all others for a whole lease.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side, type Evidence } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer } from '../words.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type Seen } from '../seen.ts';

/** A client emits this when it no longer waits for a lock. `holder`: as in the request. */
type WaitAborted = { kind: string; lock: string; holder: string };
type WorkStarted = { kind: string; lock: string; token: number };

/** A grant that came after the abort, and was not given back yet. */
interface Owed {
  readonly aborted: Seen<WaitAborted>;
  readonly granted: Seen<ObservationOf<'completed'>>;
}

interface Fields {
  readonly f?: unknown;
  readonly lock?: unknown;
  readonly holder?: unknown;
  readonly token?: unknown;
}

/** Checks that a client that has stopped waiting for a lock does not keep it. */
export const noLockAfterAbort: Property = {
  id: 'no-lock-after-abort',
  sentence:
    'A client that has aborted its wait for a lock starts no work under that lock, and releases the lock if it is granted anyway.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'aborted waits');
    const order = new LogOrder();
    const nameOf = hostNamer(context);
    /** Requests that have not ended, by their ids: the client, lock and holder. */
    const asked = new Map<number, string>();
    /** By client, lock and holder. */
    const aborts = new Map<string, Seen<WaitAborted>>();
    /** By lock and token. */
    const owed = new Map<string, Owed>();

    const fail = (
      rule: string,
      { aborted, granted }: Owed,
      token: number,
      did: string,
      last: Evidence,
      entry?: number,
    ): void => {
      const { lock } = aborted.o;
      const client = nameOf(aborted.node);
      const operation = granted.o.id;
      context.fail({
        rule,
        message: `${client} had stopped waiting for lock ${lock} when it got the lock with token ${token}, ${did}.`,
        about: { lock, token, operation, ...(entry !== undefined && { entry }) },
        expected: side('released', `${client} had stopped waiting for ${lock}.`),
        observed: side('kept', `${client} got ${lock} with token ${token}, ${did}.`, entry),
        evidence: [
          evidence(aborted.o, aborted, `stopped waiting for lock ${lock}`),
          { ...evidence(granted.o, granted, `was granted lock ${lock} with token ${token}`), operation },
          last,
        ],
      });
    };

    return {
      on: {
        invoked(o, e) {
          const { f, lock, holder, token } = (o.op ?? {}) as Fields;
          if (f === 'acquire') asked.set(o.id, `${e.node} ${String(lock)} ${String(holder)}`);
          else if (f === 'release') owed.delete(`${String(lock)} ${String(token)}`);
        },
        waitAborted(o: WaitAborted, e: Envelope) {
          const name = `${e.node} ${o.lock} ${o.holder}`;
          // If the acquire has ended, the client holds the lock, and its work ends first.
          if ([...asked.values()].includes(name)) aborts.set(name, seen(o, e));
        },
        completed(o, e) {
          const name = asked.get(o.id);
          if (name === undefined) return;
          asked.delete(o.id);
          const aborted = aborts.get(name);
          aborts.delete(name);
          if (aborted !== undefined) checked.count += 1;
          const token = (o.value as Fields | null)?.token;
          if (aborted === undefined || o.outcome !== 'ok' || token === undefined) return;
          owed.set(`${aborted.o.lock} ${String(token)}`, { aborted, granted: seen(o, e) });
        },
        workStarted(o: WorkStarted, e: Envelope) {
          const kept = owed.get(`${o.lock} ${o.token}`);
          if (kept === undefined) return;
          const started = `started work under lock ${o.lock} with token ${o.token}`;
          fail('work-after-abort', kept, o.token, 'and started work under it', evidence(o, e, started));
        },
        lockFreed: order.first((o, e) => {
          const kept = owed.get(`${o.lock} ${o.token}`);
          if (kept === undefined || o.reason === 'released') return;
          const freed = `applied entry ${o.index}, by which lock ${o.lock} became free without a release`;
          fail('kept-after-abort', kept, o.token, 'and never released it', evidence(o, e, freed), o.index);
        }),
      },
    };
  },
};
