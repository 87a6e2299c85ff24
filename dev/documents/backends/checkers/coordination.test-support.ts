/** The checkers of the core's state machine: locks, barriers, limits, concurrent writes and watches. */
import { mergeLaws } from '../../../../properties/keys/merge-laws.ts';
import {
  apply,
  c0,
  c1,
  call,
  complete,
  invoke,
  n0,
  SECOND,
  see,
  wait,
  type Section,
  type Step,
} from './entry.test-support.ts';

const lock = 'door';

/** A client's session has the number of its host. */
const open = (index: number, session: number): Step =>
  apply(index, 'sessionOpened', { session, ttlUs: 10 * SECOND });

/** As in the core, the token is the index of the grant. */
const grant = (index: number, session: number, more: object = {}): Step =>
  apply(index, 'lockGranted', {
    lock,
    session,
    holder: 'h',
    number: 1,
    token: index,
    ttlUs: 2 * SECOND,
    queuedAt: 0,
    ...more,
  });

const free = (index: number, session: number, token: number, reason: string): Step =>
  apply(index, 'lockFreed', { lock, session, token, reason });

const queue = (index: number, session: number): Step =>
  apply(index, 'lockQueued', { lock, session, number: 1 });

const acquire = { f: 'acquire', lock, holder: 'h', waitUs: 5 * SECOND };

/** n0 is elected and commits an entry, so that it is responsible for all deadlines. */
const lead: Step = (run) => run.see(n0, { kind: 'leaderElected', term: 1 }).commit(n0, 1, 1, true);

/** The leader n0 appends and applies an entry that ends nothing. */
const unrelatedEntry = (index: number): Step[] => [
  see(n0, 'entryAppended', { index, term: 1, leading: true }),
  (run) => run.apply(n0, index, 1, { session: 0 }),
];

export const locks: Section = {
  title: 'Locks',
  introduction:
    'A [lock of the core](docs/core/client.md#locks) is granted with a _lease_, which expires unless the holder renews it. Each grant also has a _fencing token_: a number that rises with each grant, so that a resource can refuse the writes of a former holder. A client holds its locks through a _session_, which ends when the client closes it or stays silent for too long.\n\nThe first three checkers also work on a lock in your own application, if your code reports its use of the lock with [notes](docs/protocols/notes.md#locks). To test a lock library without changing it, use a [report card](#report-cards).',
  entries: [
    {
      id: 'lock-exclusion',
      promise:
        "A lock is granted only while it is free. In the core, the holder's session must also be open, and the end of the session must free the lock. A former holder that works on after its lease has expired does not violate this rule, because no lock can prevent that.",
      history: [
        ['c0 and c1 each open a session.', open(1, c0), open(2, c1)],
        ['The lock is granted to c0.', grant(3, c0)],
        [
          'The lock is granted to c1, although c0 has not released it and its lease has not expired.',
          grant(4, c1),
        ],
      ],
      observes: ['lockGranted', 'lockFreed', 'sessionOpened', 'sessionEnded'],
      needs:
        'For your own lock, the checker instead needs the notes `lock.acquired()` and `lock.releasing()`. If the lock can expire, pass the length of its lease to `lock.acquired()` as `ttlMs`. The checker allows several holders if the notes say that the lock is `shared` or has several `permits`.',
    },
    {
      id: 'fencing-monotonic',
      promise: 'Each grant of a lock has a higher fencing token than every earlier grant of that lock.',
      history: [
        ['The lock is granted to c0 with token 8.', grant(8, c0)],
        ['c0 releases the lock.', free(9, c0, 8, 'released')],
        ['The lock is granted to c1 with token 7.', grant(10, c1, { token: 7 })],
      ],
      observes: ['lockGranted'],
      needs:
        'For your own lock, the checker instead needs the note `lock.acquired()` with a `token`. It skips grants that are noted as `shared`.',
    },
    {
      id: 'no-stale-write',
      promise:
        'The core applies a write that carries a fencing token only while the lock is still held with that token. A resource outside the Raft group cannot know who holds the lock, so its rule is weaker. It must not accept a token that is lower than one that it has already accepted.',
      history: [
        ['The lock is granted to c0 with token 7, and c0 is paused.', grant(7, c0)],
        [
          'The lease expires, and the lock is granted to c1 with token 9.',
          free(8, c0, 7, 'expired'),
          grant(9, c1),
        ],
        [
          'c0 wakes up and sends a write with token 7, and the servers apply it.',
          apply(10, 'fenceChecked', { lock, token: 7, current: 9, passed: true }),
        ],
      ],
      observes: ['lockGranted', 'lockFreed', 'fenceChecked', 'resourceWrote'],
      needs:
        'For your own resource, the checker instead needs the note `lock.written()` for each write that is accepted.',
    },
    {
      id: 'fifo-grants',
      promise:
        'A lock goes to the request that has waited longest. If requests are waiting, the log entry that frees the lock must also grant it to the first of them.',
      history: [
        ['While another client holds the lock, c0 joins its queue.', grant(1, 9), queue(2, c0)],
        ['c1 joins the queue behind c0.', queue(3, c1)],
        [
          'The holder releases the lock, and it is granted to c1.',
          see(n0, 'lockFreed', { index: 4, lock }),
          grant(4, c1, { queuedAt: 3 }),
        ],
      ],
      observes: ['lockQueued', 'lockWaitEnded', 'lockGranted', 'lockFreed'],
    },
    {
      id: 'lease-not-early',
      promise:
        'A lease does not expire before its full length has passed since it was granted or last renewed.',
      history: [
        ['The lock is granted to c0 with a lease of 2 seconds.', grant(1, c0)],
        [
          'One second later, the servers apply an entry that ends the lease as expired.',
          wait(1),
          free(2, c0, 1, 'expired'),
        ],
      ],
      observes: ['lockGranted', 'lockRenewed', 'lockFreed'],
    },
    {
      id: 'lease-not-late',
      promise:
        'When a lease has run out, the leader appends an entry that ends it by the next heartbeat, so that the lock of a dead holder becomes free. The checker allows for clock drift, and for a leader that is new, was paused or is transferring its leadership.',
      history: [
        ['The lock is granted to c0 with a lease of 2 seconds, and c0 crashes.', lead, grant(2, c0)],
        [
          'Three seconds later, the same leader appends and commits an unrelated write, without having ended the lease.',
          wait(3),
          ...unrelatedEntry(3),
        ],
      ],
      observes: ['lockGranted', 'lockRenewed', 'lockFreed', 'entryAppended', 'applied'],
      needs:
        'The leader must append another entry after the lease has run out, because only such an entry proves the delay.',
    },
    {
      id: 'work-under-lease',
      promise:
        'A client that keeps its lock by renewing the lease starts new work only while it still holds the lock. The client must therefore track when its lease ends, even if it cannot reach a server.',
      history: [
        ['The lock is granted to c0.', grant(1, c0)],
        [
          'A partition keeps c0 from renewing the lease, and the lease expires.',
          wait(3),
          free(2, c0, 1, 'expired'),
        ],
        ['c0 starts another piece of work under the lock.', see(c0, 'workStarted', { lock, token: 1 })],
      ],
      observes: ['lockGranted', 'lockFreed', 'workStarted'],
    },
    {
      id: 'work-starts',
      promise:
        'If the group confirms a lease within a quarter of its length, `withLock` starts its work. It does not tell its caller that the lock was not granted, unless that caller has cancelled.',
      history: [
        [
          'c0 calls `withLock`, which asks for the lock.',
          invoke(c0, 1, { f: 'withLock', lock, holder: 'h' }),
          invoke(c0, 2, { f: 'acquire', lock, holder: 'h' }),
        ],
        ['The group grants it at once, for 10 seconds.', complete(c0, 2, { token: 1, ttlUs: 10_000_000 })],
        [
          '`withLock` says that the lock was not granted.',
          complete(c0, 1, { end: 'not-granted', started: 0 }),
        ],
      ],
      observes: ['invoked', 'completed'],
    },
    {
      id: 'wait-not-early',
      promise:
        'A request for a lock says how long it is willing to wait, and it does not time out sooner. The one exception is a waiter that the leader passes over because its client has been silent for half of its lease, and at least 2.5 seconds. Time before that leader was elected does not count, nor does an outage of the group.',
      history: [
        ['c0 asks for the lock, and is willing to wait for 5 seconds.', invoke(c0, 1, acquire)],
        [
          'Two seconds later, c0 is told that its request has timed out.',
          wait(2),
          complete(c0, 1, { timeout: true }),
        ],
      ],
      observes: ['invoked', 'completed', 'lockWaitEnded', 'sessionHeard'],
    },
    {
      id: 'dead-waiter-passed-over',
      promise:
        'A lock does not go to a waiter whose client has been silent for half of its lease, and at least 2.5 seconds, while one leader worked without a break. Otherwise each dead waiter would block the lock for a whole lease.',
      history: [
        [
          'c0 joins the queue of the lock, and asks for a lease of 2 seconds.',
          lead,
          see(n0, 'sessionHeard', { session: c0 }),
          queue(2, c0),
        ],
        ['c0 dies, and the leader hears nothing from it for four seconds.', wait(4)],
        [
          'The lock becomes free, and is granted to c0.',
          see(n0, 'entryAppended', { index: 3, term: 1, leading: true }),
          grant(3, c0, { queuedAt: 2 }),
        ],
      ],
      observes: ['lockQueued', 'lockGranted', 'entryAppended', 'sessionHeard'],
      needs: 'It also reads the messages that reach the built-in replica.',
    },
    {
      id: 'waits-end',
      promise:
        'A request that is told to wait stands in the queue of its lock or barrier. The log entry that ends its reason to wait also answers it: a grant, a timeout, a cancel, a trip, or a broken generation of its barrier or of an ancestor. [`progress`](#progress) checks that the answer reaches the client.',
      history: [
        ['c0 joins the queue of the lock.', open(1, c0), queue(2, c0)],
        [
          'Its wait times out, and it leaves the queue, but no answer is made for it.',
          apply(3, 'lockWaitEnded', { lock, session: c0, number: 1, reason: 'timeout' }),
        ],
      ],
      observes: [
        'lockQueued',
        'lockWaitEnded',
        'barrierArrived',
        'barrierBroken',
        'answeredLate',
        'waitStranded',
      ],
    },
    {
      id: 'no-late-grant',
      promise:
        'A request for a lock is never granted after its client was told that it was cancelled, was refused or had timed out. Nobody would use such a grant, and all other clients would have to wait until its lease expires. Cancelling a waiting request must also remove it from the queue.',
      history: [
        ['c0 asks for the lock, and joins its queue.', invoke(c0, 1, acquire), queue(2, c0)],
        [
          'c0 is told that its request has timed out.',
          wait(5),
          complete(c0, 1, { timeout: true }, { session: c0, number: 1 }),
        ],
        [
          'The holder releases the lock, and it is granted to that request of c0.',
          grant(3, c0, { queuedAt: 2 }),
        ],
      ],
      observes: ['invoked', 'completed', 'lockQueued', 'lockGranted'],
    },
    {
      id: 'no-lock-after-abort',
      promise:
        'A caller may abort its wait for a lock just as the lock is granted. The client library must then start no work under the lock, and must release it, so that other clients need not wait for the lease to expire.',
      history: [
        [
          'c0 asks for the lock, and then aborts its wait.',
          invoke(c0, 1, acquire),
          see(c0, 'waitAborted', { lock, holder: 'h' }),
        ],
        ['The grant was already on its way, and reaches c0.', grant(2, c0), complete(c0, 1, { token: 2 })],
        ['c0 never releases the lock, and the lease expires.', wait(3), free(3, c0, 2, 'expired')],
      ],
      observes: ['invoked', 'completed', 'waitAborted', 'workStarted', 'lockFreed'],
    },
    {
      id: 'given-up-taken-back',
      promise:
        'If a client gives up a request for a lock without knowing its outcome, it cancels the request. If the cancel comes too late, it releases the lock.',
      history: [
        [
          'c0 asks for the lock, gets no response, and gives up.',
          invoke(c0, 1, acquire),
          see(c0, 'completed', {
            process: c0,
            id: 1,
            outcome: 'info',
            value: null,
            place: 0,
            session: 1,
            number: 1,
          }),
        ],
        [
          'c0 sends no cancel, although the group answers its next write.',
          invoke(c0, 2, { f: 'put', key: 'x', value: 1 }),
          see(c0, 'completed', {
            process: c0,
            id: 2,
            outcome: 'ok',
            value: {},
            place: 3,
            session: 1,
            number: 2,
          }),
        ],
      ],
      needs: 'Only the built-in scenarios have this checker.',
    },
  ],
};

const start = { barrier: 'start', creation: 1, generation: 1 };
const child = { barrier: 'child', creation: 2, generation: 1 };
const waitsForAll = {
  numerator: 1,
  denominator: 1,
  minParticipants: 1,
  timeoutUs: 0,
  broken: false,
  parent: '',
};

const barrierOfTwo: Step[] = [
  apply(1, 'barrierCreated', { ...start, ...waitsForAll }),
  apply(2, 'barrierJoined', { ...start, participant: 'c0' }),
  apply(3, 'barrierJoined', { ...start, participant: 'c1' }),
];

const arrive = (index: number, participant: string): Step =>
  apply(index, 'barrierArrived', { ...start, participant });

export const barriers: Section = {
  title: 'Barriers',
  introduction:
    'A [barrier](docs/core/client.md#barriers) makes its participants wait until enough of them have arrived. The barrier then _trips_, which releases them all. A barrier can be used many times, and each round is called a _generation_. A generation that ends without tripping, for example by a timeout, is _broken_.',
  entries: [
    {
      id: 'barrier-not-early',
      promise:
        'A generation trips only when enough participants have arrived for that generation, so arrivals for an earlier one do not count. In the core, a generation must not time out early, either.',
      history: [
        ['c0 and c1 register at a barrier that waits for all its participants.', ...barrierOfTwo],
        ['c0 arrives.', arrive(4, 'c0')],
        ['The barrier trips, although c1 has not arrived.', apply(5, 'barrierTripped', start)],
      ],
      observes: ['barrierCreated', 'barrierJoined', 'barrierArrived', 'barrierTripped', 'barrierBroken'],
      needs:
        'For your own barrier, the checker instead needs the [notes](docs/protocols/notes.md#barriers) `barrier.arriving()` and `barrier.released()`.',
    },
    {
      id: 'barrier-not-late',
      promise:
        'A generation trips in the same log entry that fulfils its conditions. That entry may be an arrival, the registration or departure of a participant, or the trip of a [parent barrier](#cascade-order).',
      history: [
        ['c0 and c1 register at a barrier that waits for all its participants.', ...barrierOfTwo],
        ['c0 arrives.', arrive(4, 'c0')],
        [
          'c1 deregisters, so that c0 is the only participant, but the barrier does not trip.',
          apply(5, 'barrierLeft', { ...start, participant: 'c1' }),
        ],
      ],
      observes: [
        'barrierCreated',
        'barrierJoined',
        'barrierLeft',
        'barrierArrived',
        'barrierTripped',
        'applied',
      ],
    },
    {
      id: 'barrier-one-outcome',
      promise:
        'A generation ends only once, by tripping or by breaking, and all participants that still wait for it are told the same outcome.',
      history: [
        ['The last participant arrives, and generation 1 trips.', apply(5, 'barrierTripped', start)],
        [
          'A timeout for generation 1 follows in the log, and breaks the same generation.',
          apply(6, 'barrierBroken', { ...start, reason: 'timeout' }),
        ],
      ],
      observes: ['barrierTripped', 'barrierBroken', 'barrierAnswered'],
    },
    {
      id: 'cascade-order',
      promise:
        'A barrier can have a parent barrier. A generation of the child trips only after the same generation of the parent has tripped.',
      history: [
        [
          'c0 creates the barrier `start`, and a child of it.',
          apply(1, 'barrierCreated', { ...start, ...waitsForAll }),
          apply(2, 'barrierCreated', { ...child, ...waitsForAll, parent: 'start' }),
        ],
        [
          'Generation 1 of the child trips, while generation 1 of `start` is still waiting.',
          apply(3, 'barrierTripped', child),
        ],
      ],
      observes: ['barrierCreated', 'barrierTripped', 'barrierBroken'],
    },
    {
      id: 'barrier-queries-exact',
      promise:
        'A query of barriers returns their participants, and those who are missing, exactly as they were at one moment during the call.',
      history: [
        ['c0 creates the barrier `start`.', apply(1, 'barrierCreated', { ...start, ...waitsForAll })],
        [
          'Then c0 lists the barriers, and gets none.',
          ...call(c0, 1, { f: 'barriers' }, { entries: [], more: false }, { place: 1 }),
        ],
      ],
      observes: ['barrierCreated', 'barrierJoined', 'barrierArrived', 'completed'],
    },
  ],
};

export const limits: Section = {
  title: 'Limits and deadlines',
  introduction:
    'The core has [limits](docs/core/operate.md#limits), such as the number of keys, and deadlines, such as the expiry of a session. If a request is refused because a queue is full, the models for linearizability do not check that it really was full. A separate checker therefore verifies such refusals.',
  entries: [
    {
      id: 'limits-exact',
      promise:
        'No limit of the replicated state is exceeded, and a request is refused because of a limit only when that limit is reached. The checker follows each change of the limits.',
      history: [
        ['One request waits for a lock, whose queue has room for 64.', queue(2, c0)],
        [
          'c1 asks for the lock, and is refused with `QUEUE_FULL`.',
          ...call(c1, 1, acquire, { error: 'QUEUE_FULL' }, { place: 3, session: c1, number: 1 }),
        ],
      ],
      observes: ['invoked', 'completed', 'applied'],
      needs: 'It also follows the changes of sessions, locks and barriers, in order to count them.',
    },
    {
      id: 'deadline-not-late',
      promise:
        "This is the rule of [`lease-not-late`](#lease-not-late) for the core's other deadlines: that of a client's session, of a wait for a lock, and of a barrier's generation. When such a deadline has passed, the leader appends an entry for the timeout by its next heartbeat. After an outage of the group, a session may last its whole time to live again.",
      history: [
        ['c0 opens a session that expires after 10 seconds of silence, and then crashes.', lead, open(2, c0)],
        [
          'Eleven seconds later, the same leader appends and commits an unrelated write, without having ended the session.',
          wait(11),
          ...unrelatedEntry(3),
        ],
      ],
      observes: ['sessionOpened', 'sessionEnded', 'lockQueued', 'barrierArrived', 'entryAppended', 'applied'],
    },
    {
      id: 'session-kept',
      promise:
        'A session lasts for its whole time to live after each renewal. The session of a running client may expire only if faults kept its renewals from the leader. So it is a violation if the client stopped trying, if the faults had long ended, or if the group counted a long time without a leader against the session. Likewise, `withLock` and `campaign` must not lose a lock because they did not ask to renew its lease, and must not go on renewing after the call has ended.',
      history: [
        [
          'c0 opens a session that expires after 10 seconds of silence, and uses it.',
          lead,
          open(2, c0),
          see(c0, 'renewalTried', { session: c0 }),
        ],
        ['For eleven seconds c0 only reads, which renews nothing, and it sends no renewal.', wait(11)],
        ['The session expires.', apply(3, 'sessionEnded', { session: c0, reason: 'expired' })],
      ],
      observes: ['sessionOpened', 'sessionRenewed', 'sessionEnded', 'applied', 'invoked', 'completed'],
      needs: 'It also reads the messages that the built-in client sends.',
    },
  ],
};

/** A write of c0 that has seen no earlier write. */
const blindWrite = {
  key: 'x',
  operation: 'write',
  actor: 'c0',
  counter: 1,
  carried: [],
  removed: [],
  kept: ['c0:1'],
  clock: [['c0', 1]],
};

export const concurrentWrites: Section = {
  title: 'Concurrent writes',
  introduction:
    "The core has a kind of key that can [keep concurrent writes side by side](docs/core/client.md#keys-with-concurrent-values), as Dynamo and Riak do. Such values are called _siblings_. Each write has a _dot_, which identifies it among the writes of its key by the writer's name and a counter. A write also carries a _context_: a version vector that says which earlier writes its client had seen, and may therefore replace.",
  entries: [
    {
      id: 'causality',
      promise:
        'The context of a write covers all writes in its causal past, and no others. No two writes of a key have the same dot, because the second would be mistaken for the first.',
      history: [
        [
          'c0 writes the key `x`, and the write gets the dot `c0:1`.',
          apply(1, 'siblingsWritten', blindWrite),
        ],
        [
          'c0 writes `x` again, and this write also gets the dot `c0:1`.',
          apply(2, 'siblingsWritten', blindWrite),
        ],
      ],
      observes: ['siblingsWritten'],
    },
    {
      id: 'merge-laws',
      promise:
        'A function with which the servers merge siblings must be commutative, associative and idempotent. For the functions that you pass to it, the checker repeats each merge in other orders, in another grouping and with one value repeated, and compares the results.',
      checker: mergeLaws({ concat: (a, b) => `${a}${b}` }),
      history: [
        ['c0 and c1 concurrently write `a` and `b` to the same key.'],
        [
          'The merge function concatenates them to `ab`, whereas the other order would give `ba`.',
          apply(2, 'siblingsWritten', { key: 'x', merge: 'concat', merged: ['a', 'b'], value: 'ab' }),
        ],
      ],
      observes: ['siblingsWritten'],
      needs: 'Pass your merge functions by name, as in `mergeLaws({ concat })`.',
    },
  ],
};

const put = (index: number, key: string, value: number, session = 0): Step =>
  apply(index, 'keyChanged', { key, value, session });

export const watches: Section = {
  title: 'Watches, listings and elections',
  introduction:
    'Clients of the core can [watch keys and locks](docs/core/client.md#watches), list keys, write keys that vanish when their session ends, and [elect a leader among themselves](docs/core/client.md#elections). These checkers compare what the clients are told with the changes that the servers have applied.',
  entries: [
    {
      id: 'watch-gapless',
      promise:
        'A watch reports each change of its key, prefix or lock exactly once, in the order of the log. It may end with an error, but it may not skip a change and go on. After the faults, it must catch up.',
      history: [
        [
          'c0 starts to watch the key `x`.',
          invoke(c0, 1, { f: 'watch', subject: { key: 'x' } }),
          see(c0, 'watchStarted', { id: 1, after: 0 }),
        ],
        ['c1 writes 1 to `x`, and then 2.', put(1, 'x', 1), put(2, 'x', 2)],
        [
          'The first change that the watch reports is the write of 2.',
          see(c0, 'watchHeard', { id: 1, change: { type: 'put', index: 2, key: 'x', value: 2 } }),
        ],
      ],
      observes: ['keyChanged', 'lockGranted', 'lockFreed', 'watchStarted', 'watchHeard'],
    },
    {
      id: 'listing-exact',
      promise:
        'A listing that fits in one page returns the keys with the requested prefix in sorted order, exactly as they were at one moment during the call.',
      history: [
        ['c1 writes the keys `jobs/1` and `jobs/2`.', put(1, 'jobs/1', 1), put(2, 'jobs/2', 2)],
        [
          'Afterwards, c0 lists the prefix `jobs/`, and gets only `jobs/1`.',
          ...call(
            c0,
            1,
            { f: 'list', prefix: 'jobs/' },
            { entries: [{ key: 'jobs/1', value: 1, version: 1 }], more: false },
            { place: 1 },
          ),
        ],
      ],
      observes: ['keyChanged', 'invoked', 'completed'],
    },
    {
      id: 'ephemeral-keys',
      promise:
        'An _ephemeral key_ belongs to the session of the client that wrote it last, unless an ordinary write has made it permanent. When a session ends, its ephemeral keys are removed, and no other key is.',
      history: [
        ['c0 writes the ephemeral key `workers/c0`, and then crashes.', put(1, 'workers/c0', 1, c0)],
        [
          'The session of c0 expires, but the key remains.',
          apply(2, 'sessionEnded', { session: c0, reason: 'expired' }),
        ],
      ],
      observes: ['keyChanged', 'sessionEnded', 'applied'],
    },
    {
      id: 'leader-known',
      promise:
        "This checker concerns an election among clients, whose winner holds a lock, and not Raft's own elections. A client that asks who leads is told the current leader, and a client that observes the election learns of each new leader. An observer that falls far behind the log may miss some.",
      history: [
        ['Candidate A wins the election.', grant(1, c1, { holder: 'task A' })],
        ['A resigns, and candidate B wins.', free(2, c1, 1, 'released'), grant(3, c1, { holder: 'task B' })],
        [
          'Afterwards, c0 asks who leads, and is told that A does.',
          ...call(c0, 1, { f: 'inspect', lock }, { holder: 'task A', token: 1 }),
        ],
      ],
      observes: ['lockGranted', 'lockFreed', 'invoked', 'completed', 'leaderHeard'],
    },
  ],
};
