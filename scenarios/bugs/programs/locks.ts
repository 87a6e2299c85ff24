/** Mistakes of `withLock` and `campaign`. */
import { Client } from '../../../core/client/client.ts';
import { HeldLock } from '../../../core/client/held-lock.ts';
import { Lease } from '../../../core/client/lease.ts';
import { GroupClient } from '../../../core/host/client/client-promise.ts';
import { HeldLocks, LockError } from '../../../core/host/client/held.ts';
import { never } from '../../../core/never.ts';
import { madeUp, replaceGetter, replaceMethod, type ClientBug } from './client-bug.ts';

export const signalAfterLease: ClientBug = {
  id: 'signal-after-lease',
  mistake:
    'A holder adds a grace of 300 ms to each renewed lease, so its signal aborts after the lock is gone.',
  source: madeUp,
  breaks: ['client-signal-first'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      Lease,
      'renewed',
      (_, renewed) =>
        (sentUs, ...lengths) =>
          renewed(sentUs + 300_000, ...lengths),
    );
  },
};

export const leaseNeverRenewed: ClientBug = {
  id: 'lease-never-renewed',
  mistake: 'A holder believes that a renewal is always under way, and so sends none.',
  source: madeUp,
  breaks: ['client-signal-first'],
  scenarios: ['public-client'],
  plant() {
    replaceGetter(Lease, 'renewing', () => true);
  },
};

export const lostLockUnreported: ClientBug = {
  id: 'lost-lock-unreported',
  mistake: 'withLock() returns the result of its work, although the lock was lost meanwhile.',
  source: madeUp,
  breaks: ['client-signal-first'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(GroupClient, 'withLock', (_, withLock) => (lock, work, options) => {
      let working: ReturnType<typeof work> | undefined;
      return withLock(lock, (held) => (working = work(held)), options).catch((error: unknown) => {
        if (working !== undefined && error instanceof LockError && error.code === 'LOST') return working;
        throw error;
      });
    });
  },
};

export const lockSignalIgnored: ClientBug = {
  id: 'lock-signal-ignored',
  mistake: 'withLock() ignores the signal of its caller.',
  source: madeUp,
  breaks: ['client-signal-first', 'client-calls-end', 'client-locks-wanted'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(GroupClient, 'withLock', (_, withLock) => (lock, work, options = {}) => {
      const { signal: _signal, ...others } = options;
      return withLock(lock, work, others);
    });
  },
};

export const cancelStaysInQueue: ClientBug = {
  id: 'cancel-stays-in-queue',
  mistake: 'A cancelled wait for a lock ends for its caller, but the group is not told.',
  source: madeUp,
  breaks: ['client-locks-wanted'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      Client,
      'submit',
      (_, submit) => (nowUs, id, op, giveUpAtUs) =>
        submit(nowUs, id, op.f === 'cancelOf' && giveUpAtUs === never ? { ...op, id: -1 } : op, giveUpAtUs),
    );
  },
};

export const lateGrantKept: ClientBug = {
  id: 'late-grant-kept',
  mistake: 'A lock that is granted after its caller has stopped waiting is not released in the background.',
  source: madeUp,
  breaks: ['client-locks-wanted'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      Client,
      'submit',
      (_, submit) => (nowUs, id, op, giveUpAtUs) =>
        submit(nowUs, id, op.f === 'release' && giveUpAtUs === never ? { ...op, token: 1 } : op, giveUpAtUs),
    );
  },
};

export const passedOverGivesUp: ClientBug = {
  id: 'passed-over-gives-up',
  mistake: 'A waiter that the leader has passed over throws TIMEOUT, and does not join the queue again.',
  source: madeUp,
  breaks: ['client-calls-end'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(HeldLock, 'completed', (_, completed) => (nowUs, id, outcome, value, ...rest) => {
      const hasTimedOut = (value as { timeout?: boolean } | null)?.timeout === true;
      completed(hasTimedOut ? never : nowUs, id, outcome, value, ...rest);
    });
  },
};

export const campaignEndsWithSession: ClientBug = {
  id: 'campaign-ends-with-session',
  mistake: 'A campaign throws when its client loses the session, and does not wait on.',
  source: madeUp,
  breaks: ['client-calls-end'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      HeldLocks,
      'run',
      (locks, run) => (name, options, work, candidate) =>
        run(name, options, work, candidate).catch((error: unknown) => {
          const isOfSession = error instanceof LockError && error.code === 'UNKNOWN' && !locks.isClosed;
          throw candidate !== undefined && isOfSession
            ? new LockError('LOST', 'the session has ended.')
            : error;
        }),
    );
  },
};

export const resignDoesNothing: ClientBug = {
  id: 'resign-does-nothing',
  mistake: 'resign() returns without ending the leadership.',
  source: madeUp,
  breaks: ['client-signal-first'],
  scenarios: ['public-client'],
  plant() {
    replaceMethod(
      GroupClient,
      'campaign',
      (_, campaign) =>
        (...args) =>
          campaign(...args).then((leadership) => ({ ...leadership, resign: async () => {} })),
    );
  },
};
