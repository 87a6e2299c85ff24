/** The checkers of the public client. */
import {
  after,
  began,
  connected,
  ended,
  granted,
  logged,
  noted,
} from '../../../../properties/programs/client/client-run.test-support.ts';
import type { Section } from './entry.test-support.ts';

const put = (index: number, value: string) => logged(index, 'keyChanged', { key: 'a', value, session: 0 });
const ephemeralPut = logged(8, 'keyChanged', { key: 'a', value: 'up', session: 7 });
const worker = { participant: 'ada', generation: 1 };

export const publicClient: Section = {
  title: 'The client of the core',
  introduction:
    "The built-in scenarios `public-client` and `public-client-failovers` run programs that use [`GroupClient`](docs/core/client.md). These checkers compare what the programs see with the group's log. Where a checker says _soon_, it allows 2 s, which count only while no fault affects that client or a replica, and once all have had time to recover.",
  entries: [
    {
      id: 'client-results-true',
      promise:
        'What a call returns was true at some moment of that call. A write takes effect at most once, only under its guard and its conditions, and never if its caller is told that it did not happen.',
      history: [
        [
          "c0's `put` throws `FAILED`.",
          connected,
          began('put', { key: 'a' }),
          ended('put', { code: 'FAILED', outcome: 'fail' }),
        ],
        ['The group applies that write.', put(8, 'put')],
      ],
    },
    {
      id: 'client-calls-end',
      promise:
        'A call ends in the time that the manual gives it, whatever the network does, and soon if no fault is in its way. It throws only an error that has a cause, and it does not give up early.',
      history: [
        ['c0 calls `get`, and no fault is in force.', connected, began('get', { key: 'a' })],
        ['The call throws `UNKNOWN`.', ended('get', { code: 'UNKNOWN', outcome: 'info' })],
      ],
    },
    {
      id: 'client-signal-first',
      promise:
        'Work under a lock, or as a leader, begins only with that lock, and keeps it until it ends. If the lock is lost, its signal aborts before the lease ends, and `withLock` throws. A paused process owes that abort as soon as it runs again. A signal aborts only for a cause.',
      history: [
        [
          'c0 works under a lock.',
          connected,
          began('withLock', { lock: 'door' }),
          granted,
          noted('workBegan', { call: 'withLock', token: 8 }),
        ],
        [
          'The lease expires, and the signal of the work has not aborted.',
          logged(9, 'lockFreed', { lock: 'door', token: 8, reason: 'expired' }),
        ],
      ],
    },
    {
      id: 'client-locks-wanted',
      promise:
        'A client soon begins to work under a lock that it is granted, or releases that lock, also after a cancel or an unknown outcome. It stands in the queue of a lock exactly while one of its calls waits for it.',
      history: [
        [
          "c0's `withLock` throws `UNKNOWN`.",
          connected,
          began('withLock', { lock: 'door' }),
          ended('withLock', { code: 'UNKNOWN' }),
        ],
        ['The group grants the lock to c0.', granted, after(1)],
        ['After 3 s without a fault, c0 has not released it.', after(2)],
      ],
    },
    {
      id: 'client-watches-exact',
      promise:
        'The iterator of `watch` delivers each change after its start exactly once, in order, and soon. It ends at once when it is closed. Otherwise it ends only with `WATCH_BEHIND`, and only after a fault.',
      history: [
        [
          'c0 watches a key, and the watch is ready.',
          connected,
          began('watch', { key: 'a' }),
          noted('streamReady', { call: 'watch' }),
        ],
        ['The key is written at the indexes 8 and 9.', put(8, 'x'), put(9, 'y')],
        [
          'The first change that c0 reads has index 9.',
          noted('streamItem', { call: 'watch', item: { type: 'put', index: 9, key: 'a', value: 'y' } }),
        ],
      ],
    },
    {
      id: 'client-observers-exact',
      promise:
        'The iterator of `observe` delivers the current leader and each later one, once, in order, and soon. It skips leaders only after a fault, and ends only when it is closed.',
      history: [
        ['Ada leads an election.', connected, granted],
        ['c0 begins to observe it.', began('observe', { lock: 'door' })],
        ['c0 reads that there is no leader.', noted('streamItem', { call: 'observe', item: null })],
      ],
    },
    {
      id: 'client-arrivals-true',
      promise:
        'An arrival at a barrier counts while its call waits, and that call returns how its generation has ended. A cancelled arrival no longer counts, and its participant stays registered.',
      history: [
        [
          'c0 arrives at a barrier, and its arrival counts.',
          connected,
          logged(8, 'barrierJoined', { ...worker, session: 7 }),
          began('arrive', worker),
          logged(9, 'barrierArrived', worker),
        ],
        ['c0 cancels the arrival.', noted('callCancelled', { call: 'arrive' })],
        [
          'The call throws `CANCELLED` with the outcome `fail`, but the arrival still counts.',
          ended('arrive', { code: 'CANCELLED', outcome: 'fail' }),
        ],
      ],
    },
    {
      id: 'client-callbacks-true',
      promise:
        '`onConnected` and `onDisconnected` take turns, and say in time whether the client can reach a replica. `onSessionLost` is called soon, and once, for each session that has expired. Nothing is called after the end of the client.',
      history: [
        [
          'c0 calls `leave()`, which ends its session.',
          connected,
          began('leave'),
          logged(8, 'sessionEnded', { session: 7, reason: 'closed' }),
        ],
        ["c0's `onSessionLost` is called.", noted('callback', { client: 1, name: 'onSessionLost' })],
      ],
    },
    {
      id: 'client-ends-clean',
      promise:
        "`leave()` waits for the client's work, but no longer than it was told to, and returns when the client's locks, participants and ephemeral keys are gone. After that, or after `close()`, pending calls end at once, and new ones throw `CLOSED`.",
      history: [
        [
          'c0 has an ephemeral key, and calls `leave()`.',
          connected,
          ephemeralPut,
          began('leave', { waitMs: 10_000 }),
        ],
        ['The call returns, and the key is still there.', ended('leave')],
      ],
    },
  ],
};
