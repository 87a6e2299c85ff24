/** Mistakes with locks: queues, leases and fencing tokens. */
import type { DeadlineId, DeadlineKind, DueDeadline, Machine } from '../../core/machine/contract.ts';
import { Deadlines } from '../../core/machine/deadlines.ts';
import { createMachine } from '../../core/machine/machine.ts';
import { machineRules } from '../../core/machine/rules.ts';
import { never } from '../../core/never.ts';
import { lockRule, machineRule, replace, type PlantedBug } from './bug.ts';

/** A holder that slept past the end of its lease overwrites the data of the next holder. */
export const noFence: PlantedBug = {
  id: 'no-fence',
  mistake: 'A write is applied even if its fencing token is stale.',
  source: 'Jepsen, etcd 3.4.3',
  breaks: ['no-stale-write'],
  scenarios: ['zombie-holder', 'lock-storm'],
  parts: lockRule({ fenceHolds: () => true }),
};

/**
 * A retried release that had been applied, or one that arrives after the end of the lease, frees a later
 * holding.
 */
export const unlockByName: PlantedBug = {
  id: 'unlock-by-name',
  mistake:
    'A release does not check who holds the lock, so a delayed release takes the lock from its next holder.',
  source: 'etcd#22082',
  breaks: ['lock-exclusion', 'linearizable-lock'],
  scenarios: ['zombie-holder', 'lock-storm'],
  parts: lockRule({ namesHolding: () => true, mayEnd: () => true }),
};

/**
 * The group still tells a stale token from the current one. Only a resource that compares tokens is misled.
 * The modulus is a prime, so no token repeats within 100,003 entries.
 */
export const fenceUnordered: PlantedBug = {
  id: 'fence-unordered',
  mistake: 'Fencing tokens are unique, but they do not increase from one grant to the next.',
  source: 'Kleppmann 2016, on the random value of Redlock',
  breaks: ['fencing-monotonic'],
  scenarios: ['lock-storm', 'zombie-holder'],
  parts: lockRule({ tokenOf: (grantedAt) => 1 + ((grantedAt * 61_803) % 100_003) }),
};

/** Tokens then rise only as long as the queue is served in order. */
export const fenceByEnqueue: PlantedBug = {
  id: 'fence-by-enqueue',
  mistake:
    'The fencing token is the log index at which the waiter joined the queue, and the newest waiter is served first.',
  source: 'bugs of this kind are why a token is the index of the grant',
  breaks: ['fencing-monotonic', 'fifo-grants'],
  scenarios: ['lock-storm', 'zombie-holder'],
  parts: lockRule({
    tokenOf: (_grantedAt, queuedAt) => queuedAt,
    nextInLine: (waiting) => waiting - 1,
  }),
};

/** Two leaders propose the same expiry, and the second one ends the next holding. */
export const expireWithoutVersion: PlantedBug = {
  id: 'expire-without-version',
  mistake:
    'The expiry of a lease says only which lock it is for, so it can also end a later lease of that lock.',
  source: 'specs of the lease: an expiry names the version that it saw armed',
  breaks: ['lease-not-early'],
  scenarios: ['lease-failover', 'turns-under-lock', 'zombie-holder', 'lock-storm'],
  parts: lockRule({ expiryHolds: () => true }),
};

/**
 * An expiry must name the version of the lease that its leader saw. That the lock has the same owner is not
 * enough.
 */
export const deposedLeaderExpires: PlantedBug = {
  id: 'deposed-leader-expires',
  mistake: 'A lease is renewed, but an expiry that a deposed leader had proposed earlier still ends it.',
  source: 'etcd#12528, etcd#15247',
  breaks: ['lease-not-early', 'work-under-lease'],
  scenarios: ['lease-failover', 'turns-under-lock', 'zombie-holder', 'lock-storm'],
  parts: lockRule({ expiryHolds: (owner, version) => version >= owner.token }),
};

/** A new leader counts these deadlines from its election. */
class RestartedDeadlines extends Deadlines {
  private term = 0;
  private readonly armed = new Map<string, Parameters<Deadlines['arm']>>();

  override arm(...deadline: Parameters<Deadlines['arm']>): void {
    super.arm(...deadline);
    this.armed.set(`${deadline[0]} ${deadline[1]}`, deadline);
  }

  override disarm(kind: DeadlineKind, id: DeadlineId): void {
    super.disarm(kind, id);
    this.armed.delete(`${kind} ${id}`);
  }

  override due(nowUs: number, term: number, max: number): readonly DueDeadline[] {
    if (term !== this.term) {
      this.term = term;
      this.nowUs = nowUs;
      for (const deadline of [...this.armed.values()]) {
        super.disarm(deadline[0], deadline[1]);
        super.arm(...deadline);
      }
    }
    return super.due(nowUs, term, max);
  }
}

/** If elections come more often than leases end, a dead holder keeps its lock for ever. */
export const leaseRestartsOnElection: PlantedBug = {
  id: 'lease-restarts-on-election',
  mistake: 'A new leader resets the lease of every lock to its full length.',
  source: 'etcd#9395',
  breaks: ['lease-not-late'],
  scenarios: ['lease-failover', 'lock-storm'],
  parts: { options: { deadlines: (rhoPpm) => new RestartedDeadlines(rhoPpm) } },
};

class Impatient extends Deadlines {
  override arm(...[kind, id, version, ttlUs]: Parameters<Deadlines['arm']>): void {
    super.arm(kind, id, version, kind === 'wait' ? Math.floor(ttlUs / 2) : ttlUs);
  }
}

/** The queue loses its patient waiters. */
export const waitCutInHalf: PlantedBug = {
  id: 'wait-cut-in-half',
  mistake: 'A request for a lock times out after half of the time that it asked to wait.',
  source: 'our own: no model knows how long a wait is',
  breaks: ['wait-not-early'],
  scenarios: ['lock-storm', 'waiters-die'],
  parts: { options: { deadlines: (rhoPpm) => new Impatient(rhoPpm) } },
};

/**
 * The models accept every refusal for a limit. So a limit that is too low refuses for ever, and every history
 * is still linearizable.
 */
export const queueFullTooEarly: PlantedBug = {
  id: 'queue-full-too-early',
  mistake: 'The queue of a lock counts as full when it has only two waiters.',
  source: 'our own: no model knows of limits',
  breaks: ['limits-exact'],
  scenarios: ['lock-storm', 'waiters-die'],
  parts: lockRule({ mayQueue: (waiting) => waiting < 2 }),
};

/** After a restore, the machine believes that one lock less is held. */
function miscounting(group: number): Machine {
  let missed = 0;
  const locks = {
    ...machineRules.locks,
    mayHold: (held: number) => machineRules.locks.mayHold(held - missed),
  };
  const machine = createMachine({ ...machineRules, locks }, group);
  replace(machine, 'restore', (restore) => (bytes, deadlines) => {
    restore(bytes, deadlines);
    missed = 1;
  });
  return machine;
}

/** A group grants one lock too many, but only after a restart, and only if it is full. */
export const heldLocksMiscounted: PlantedBug = {
  id: 'held-locks-miscounted',
  mistake: 'After the restore of a snapshot, the count of held locks is one too low.',
  source: 'our own: limits were tried one at a time, and not after restarts',
  breaks: ['limits-exact', 'state-machine-safety'],
  scenarios: ['full-house'],
  parts: { options: { machine: miscounting } },
};

/** The request that has waited longest is never granted, and never answered. */
export const fairQueueEvictsLive: PlantedBug = {
  id: 'fair-queue-evicts-live',
  mistake: 'The queue of a lock drops its first waiter to make room, although that waiter is alive.',
  // eslint-disable-next-line stormglass/server-names -- a citation
  source: 'redisson#3004',
  breaks: ['waits-end', 'fifo-grants', 'progress'],
  scenarios: ['lock-storm', 'waiters-die'],
  parts: lockRule({ evictedByNewcomer: (waiting) => (waiting >= 2 ? 0 : -1) }),
};

/** The lock is granted to a client that left long ago. */
export const failedTryStaysQueued: PlantedBug = {
  id: 'failed-try-stays-queued',
  mistake:
    'A request that does not want to wait for a lock is told that the lock is busy, but stays in the queue.',
  source: 'kazoo PR#760',
  breaks: ['fifo-grants'],
  alsoOff: 'a waiter whose time is over leaves the queue',
  scenarios: ['lock-storm', 'zombie-holder'],
  parts: lockRule({ failedTryLeaves: () => false, timedOutWaiterLeaves: () => false }),
};

/**
 * The first answer to a waiting request is not remembered. So its retry is executed, and takes a place of its
 * own in the queue.
 */
export const retryTakesOwnQueueSlot: PlantedBug = {
  id: 'retry-takes-own-queue-slot',
  mistake: 'The retry of a request that waits for a lock joins the queue as a second request.',
  source: 'docker/libkv#186',
  breaks: ['exactly-once', 'linearizable-lock'],
  scenarios: ['lock-storm', 'waiters-die'],
  parts: machineRule({ sessions: { ...machineRules.sessions, answersFromMemory: (waits) => !waits } }),
};

/** The client has gone on, but its request still gets the lock. */
export const cancelIgnored: PlantedBug = {
  id: 'cancel-ignored',
  mistake: 'A cancelled request stays in the queue of its lock, as if the cancellation had come too late.',
  source: 'CURATOR-462',
  breaks: ['no-late-grant'],
  scenarios: ['waits-cancelled'],
  parts: lockRule({ cancelledWaiterLeaves: () => false }),
};

/**
 * The request was lost or late. When it comes, it gets the lock, although its client was told that it never
 * would.
 */
export const cancelForgotten: PlantedBug = {
  id: 'cancel-forgotten',
  mistake:
    'A cancellation that arrives before its request for a lock is confirmed but forgotten, so the request can still be granted.',
  source: 'CURATOR-79',
  breaks: ['no-late-grant'],
  scenarios: ['waits-cancelled'],
  parts: lockRule({ cancelWaitsForRequest: () => false }),
};

/** The lock was granted just before the cancel came. Nobody uses it until its lease ends. */
export const abortedLockKept: PlantedBug = {
  id: 'aborted-lock-kept',
  mistake:
    'A client that has aborted its wait for a lock treats any response as a successful cancellation, so it never releases a lock that was granted.',
  source: 'etcd#9715',
  breaks: ['no-lock-after-abort'],
  scenarios: ['waits-cancelled'],
  parts: {
    holder(lock) {
      let isAborted = false;
      replace(lock, 'abort', (abort) => (nowUs) => {
        isAborted = lock.token === 0;
        abort(nowUs);
      });
      replace(lock, 'completed', (completed) => (nowUs, id, outcome, value, ...rest) => {
        completed(nowUs, id, outcome, isAborted ? { cancelled: true } : value, ...rest);
      });
    },
  },
};

/** The lock goes to a session that has ended, and no client can release it. */
export const grantToDeadWaiter: PlantedBug = {
  id: 'grant-to-dead-waiter',
  mistake: 'A lock is granted to a waiter whose session has ended.',
  source: 'etcd#11456',
  breaks: ['lock-exclusion'],
  alsoOff: 'the waiters of a session leave the queue when it ends',
  scenarios: ['waiters-die'],
  parts: lockRule({ mayGrantTo: () => true, waitersEndWithSession: () => false }),
};

/** The lock stays held without an owner until its lease ends. */
export const sessionCloseKeepsLock: PlantedBug = {
  id: 'session-close-keeps-lock',
  mistake: 'Closing a session does not release its locks.',
  source: 'atomix PR#64',
  breaks: ['lock-exclusion'],
  scenarios: ['waiters-die', 'lock-storm'],
  parts: lockRule({ holdingsEndWithSession: (closed) => !closed }),
};

export const longestWaitRefused: PlantedBug = {
  id: 'longest-wait-refused',
  mistake: 'A request for a lock is refused if it asks for exactly the longest wait that is allowed.',
  source: 'a mechanical mutant of Stormglass',
  breaks: ['limits-exact'],
  scenarios: ['any-lock-request'],
  parts: lockRule({ waitIsAllowed: (waitUs) => waitUs >= 0 && waitUs < 600_000_000 }),
};

class Oversleeping extends Deadlines {
  #wakeUs = never;

  override arm(...deadline: Parameters<Deadlines['arm']>): void {
    super.arm(...deadline);
    if (this.#wakeUs === never) this.#wakeUs = super.nextAtUs();
  }

  override nextAtUs(): number {
    return this.size === 0 ? never : this.#wakeUs;
  }

  override due(nowUs: number, term: number, max: number): readonly DueDeadline[] {
    if (nowUs < this.nextAtUs()) return [];
    const due = super.due(nowUs, term, max);
    this.#wakeUs = super.nextAtUs();
    return due;
  }
}

/** A dead holder keeps its lock until an older, longer deadline comes, such as that of a session. */
export const reaperSleepsPastShorterLease: PlantedBug = {
  id: 'reaper-sleeps-past-shorter-lease',
  mistake:
    'A replica sleeps until the earliest deadline that it knows, and a newer, shorter lease does not wake it.',
  source: 'atlasdb#743',
  breaks: ['lease-not-late', 'deadline-not-late'],
  scenarios: ['lock-storm', 'lease-failover'],
  needsVariation: true,
  parts: { options: { deadlines: (rhoPpm) => new Oversleeping(rhoPpm) } },
};

/** If the response is late, the client still works when the group has given the lock to the next one. */
export const leaseCountedFromAnswer: PlantedBug = {
  id: 'lease-counted-from-answer',
  mistake: 'A client counts its lease from the arrival of the response, not from the sending of its request.',
  source: 'curator#980',
  breaks: ['work-under-lease'],
  scenarios: ['lease-drift', 'turns-under-lock'],
  parts: {
    holder(lock) {
      replace(lock, 'completed', (completed) => (nowUs, id, outcome, value, session, sent) => {
        completed(nowUs, id, outcome, value, session, { ...sent, firstUs: nowUs });
      });
    },
  },
};

/** No lease counts without a live session, so the holder renews in vain, and then gives the lock back. */
export const holderForgetsSession: PlantedBug = {
  id: 'holder-forgets-session',
  mistake: 'A holder does not note in which session it was granted its lock, so it never starts its work.',
  source: 'our own: core/client/held-lock.ts',
  breaks: ['work-starts'],
  scenarios: ['turns-under-lock'],
  parts: {
    holder(lock) {
      replace(lock, 'completed', (completed) => (nowUs, id, outcome, value, _session, sent) => {
        completed(nowUs, id, outcome, value, 0, sent);
      });
    },
  },
};
