/** The checkers of liveness, of Raft and of linearizability. */
import { isolation } from '../../../../properties/history/isolation/isolation.ts';
import { linearizable } from '../../../../properties/history/linearizability/linearizable.ts';
import { modelNames } from '../../../../properties/history/linearizability/models-by-name.ts';
import {
  c0,
  complete,
  c1,
  call,
  invoke,
  n0,
  n1,
  n2,
  SECOND,
  see,
  wait,
  type Section,
  type Step,
} from './entry.test-support.ts';

const healed = see(n0, 'healed', { phase: 'all', hosts: [n0, n1, n2, c0, c1] });

const elected = (host: number, term: number, lastIndex = 0, lastTerm = 0): Step =>
  see(host, 'leaderElected', { term, lastIndex, lastTerm });

const members = (host: number, since: number, voters: number[], learners: number[] = []): Step =>
  see(host, 'membersChanged', { since, voters, outgoing: [], learners });

/** The leader n0 appends a new configuration to its log. */
const changeMembers = (index: number, voters: number[], learners: number[] = []): Step[] => [
  see(n0, 'entryAppended', { index, term: 1, sum: 0, entry: 'configuration', leading: true }),
  members(n0, index, voters, learners),
];

export const liveness: Section = {
  title: 'Crashes and liveness',
  introduction:
    'A system that has crashed, or that never responds, breaks no safety rule. These checkers make sure that such a system does not pass. A host is _healed_ when Stormglass has ended its faults, towards the end of a run.',
  entries: [
    {
      id: 'process-alive',
      promise:
        'No process throws an uncaught error, leaves a rejected promise unhandled, exits with an error, or runs into an infinite loop. A server of the core may stop for good only because of a disk fault, or because its group has removed it. This checker ignores the crash of a child process, and of a service that is restarted, for example by [`restartMs`](docs/reference/options.md#service) or [`production()`](docs/backends/checks.md#faults-of-production). Use [`no-crashes`](#no-crashes) to check restarted services.',
      history: [
        ['n1 starts.', see(n1, 'started')],
        [
          'n1 handles a late message, and throws a `TypeError` that nothing catches.',
          see(n1, 'threw', { message: 'TypeError' }),
        ],
      ],
      needs: 'Nothing from your code, because the simulator sees the failure itself.',
    },
    {
      id: 'progress',
      promise:
        'The system works again once a majority of its servers is healed, and also once all hosts are healed. An operation that a healed client begins must succeed within `progressBoundMs`, which is 10 seconds by default. An operation that asks to wait, as for a lock, may take that much longer. A wait whose time has not run out at the end of the run is listed as not checked.\n\nIn the core, a failure is excused only by a cause that the run shows for that operation: it began during the faults, the log still has it in a queue, its session has ended, or a server that it names is away. The healed servers must also keep a leader, apply the committed entries, and respond to requests. A leader that commits entries must finish or give up each membership change, even during the faults.',
      history: [
        ['A partition ends, and all hosts can reach each other again.', healed],
        ['c0 sends a write.', invoke(c0, 1, { f: 'put' })],
        ['Eleven seconds later, c0 is still waiting for the response.', wait(11)],
      ],
      observes: ['invoked', 'completed'],
      needs:
        'The clients must keep sending operations after the faults. [Progress](docs/testbed/properties.md#check-that-the-system-recovers) explains how to use this checker with a protocol of your own.',
    },
    {
      id: 'clients-succeed',
      promise:
        'Each client of the core succeeds again while it can reach a healthy group. A call may fail, or end with an unknown result, only during a fault of its client or of a server, or within `progressBoundMs` after one. Unlike `progress`, this also holds between two faults, and in a run without any.',
      history: [
        ['No fault has hit any host. c0 sends a write.', invoke(c0, 1, { f: 'put' })],
        [
          'Five seconds later, c0 hears that it has failed.',
          wait(5),
          complete(c0, 1, null, { outcome: 'fail' }),
        ],
      ],
      observes: ['invoked', 'completed', 'faultStarted', 'faultEnded'],
    },
    {
      id: 'keeps-moving',
      promise:
        'While no fault hits a server, a group of the core finds a leader, and each member gets nearer to applying its entries, repairing its log and answering its requests. Only new entries and new bytes of a snapshot count as steps, so endless elections, retries or snapshots are violations. The steps may be slow, so this also holds with extreme options, with which `progress` is switched off.',
      history: [
        ['n0 is the leader, and no fault has hit any host.', elected(n0, 1)],
        [
          'A read of c0 reaches n1.',
          see(n1, 'attemptArrived', { client: c0, attempt: 1, type: 'read', patienceUs: 0, watched: null }),
        ],
        ['Three seconds later, n1 has not responded, and has neither got nor applied any entry.', wait(3)],
      ],
      needs: 'Only the built-in scenarios have this checker.',
    },
    {
      id: 'raft-progress',
      promise:
        'If a write to your own Raft has succeeded earlier in the run, a write succeeds again after the faults. The limit is many election timeouts, and a finding prints it.',
      history: [
        'A write succeeds.',
        'A partition separates the leader from the other replicas, and then ends.',
        'All replicas exchange messages again, but no candidate wins an election.',
        'A client tries to write at each replica in turn for 30 election timeouts, and every attempt fails.',
      ],
      needs:
        'The scenario must say [how a client writes](docs/reference/options.md#raftscenario), with the option `write` or `client`.',
    },
    {
      id: 'followers-catch-up',
      promise:
        'After the faults, each follower of your own Raft gets the log and the commit index of its leader. A follower is a violation only if it is behind, answers its leader, and makes no progress for many election timeouts. Slow progress is correct, and so is lagging behind new writes. A member that exchanges no readable messages with its leader counts as not checked, because it may have been removed. So does a follower whose notes show that it has not applied all committed entries, because it may apply them in batches.',
      history: [
        'A partition ends. The log of raft-1, the leader, has 55 entries, and that of raft-3 has 40.',
        'raft-1 sends a heartbeat that follows entry 55, and raft-3 refuses it.',
        'raft-1 never tries an earlier entry, so the same two messages repeat for 50 election timeouts.',
      ],
      needs:
        'Stormglass must be able to read [the messages of your Raft](docs/protocols/raft.md#livelocks). A scenario that checks the rules of Raft on your programs has this checker without listing it.',
    },
    {
      id: 'elections-end',
      promise:
        'After the faults, your own Raft elects a leader that lasts for several election timeouts. It is a violation if many rounds of voting fail although a majority takes part and their messages arrive in time. A round also fails if its leader is deposed at once. If no replica leads after the faults and none campaigns, the run counts as not checked, because a correct Raft may sleep while it is idle.',
      history: [
        'A partition ends, and no replica leads.',
        'All three replicas have the same election timeout, so they campaign at the same moment.',
        'Each has voted for itself, and refuses the other two.',
        'The same happens in each of the next 30 terms.',
      ],
      needs:
        'Stormglass must be able to read [the messages of your Raft](docs/protocols/raft.md#livelocks). A scenario that checks the rules of Raft on your programs has this checker without listing it.',
    },
  ],
};

export const raft: Section = {
  title: 'Raft',
  introduction:
    'These checkers cover the five safety properties in figure 3 of the Raft paper, and some rules on which those properties depend. Five of the checkers also work on [a Raft of your own](docs/protocols/raft.md), where they read the messages that your replicas send each other. If the messages do not show enough, your code can report the same events with the [notes](docs/protocols/notes.md#raft) that each entry lists.',
  entries: [
    {
      id: 'election-safety',
      promise:
        'At most one leader is elected in a term. For the core, the checker also counts the votes, so a leader without a majority is a violation even if no second leader appears.',
      history: [
        ['n0 is elected leader of term 3.', elected(n0, 3)],
        ['n1 is elected leader of term 3.', elected(n1, 3)],
      ],
      observes: ['leaderElected', 'voted'],
      needs: 'For your own Raft, the checker instead needs the messages or the note `raft.leads()`.',
    },
    {
      id: 'vote-once',
      promise:
        'A server votes for at most one candidate in a term, even if it restarts in between. For the core, a restart after which the server could vote again in the same term is already a violation.',
      history: [
        ['n2 votes for n0 in term 3.', see(n2, 'voted', { term: 3, candidate: n0 })],
        ['n2 votes for n1 in term 3.', see(n2, 'voted', { term: 3, candidate: n1 })],
      ],
      observes: ['voted', 'recovered'],
      needs: 'For your own Raft, the checker instead needs the messages or the note `raft.voted()`.',
    },
    {
      id: 'leader-append-only',
      promise: 'A leader only appends to its own log, and never overwrites or removes an entry.',
      history: [
        [
          'n0 is elected leader of term 1, and appends entries 1 and 2.',
          elected(n0, 1),
          (run) => run.append(n0, 1, 1).append(n0, 2, 1),
        ],
        [
          'n0 removes entry 2 from its log while it is still the leader.',
          see(n0, 'logTruncated', { from: 2, last: 2 }),
        ],
      ],
      observes: ['leaderElected', 'steppedDown', 'entryAppended', 'logTruncated'],
    },
    {
      id: 'log-matching',
      promise:
        'If two logs have an entry with the same index and term, the logs are identical up to and including that entry. For the core, a gap in a log is a violation, too.',
      history: [
        [
          'n0 has entry 1 from term 1, followed by entry 2 from term 3.',
          (run) => run.append(n0, 1, 1).append(n0, 2, 3),
        ],
        ['n1 has another entry 1, from term 2.', (run) => run.append(n1, 1, 2)],
        [
          'n1 appends entry 2 from term 3, although the entries before it differ.',
          (run) => run.append(n1, 2, 3),
        ],
      ],
      observes: ['entryAppended', 'logTruncated', 'recovered'],
      needs:
        'For your own Raft, the checker instead needs the messages, or the notes `raft.appended()`, `raft.truncated()` and `raft.recovered()`.',
    },
    {
      id: 'leader-completeness',
      promise: 'A new leader has every entry that was committed in an earlier term.',
      history: [
        [
          'n0, the leader of term 1, stores entry 1 on n0 and n1, and commits it.',
          elected(n0, 1),
          (run) => run.store([n0, n1], 1, 1).commit(n0, 1, 1, true),
        ],
        ['n2, whose log is empty, is elected leader of term 2.', elected(n2, 2)],
      ],
      observes: ['entryAppended', 'committed', 'leaderElected'],
      needs:
        'For your own Raft, the checker instead needs the messages, or the notes `raft.leads()`, `raft.appended()` and `raft.applied()`.',
    },
    {
      id: 'state-machine-safety',
      promise:
        'All servers apply the same entry at each index. For the core, the checker also compares hashes of the state and of the response after each entry. It therefore catches a replica that applies an entry in its own way, for example by its clock.',
      history: [
        ['n0 applies an entry from term 1 at index 5.', (run) => run.apply(n0, 5, 1)],
        ['n1 applies an entry from term 2 at index 5.', (run) => run.apply(n1, 5, 2)],
      ],
      observes: ['applied', 'committed', 'snapshotTaken', 'snapshotRestored'],
      needs: 'For your own Raft, the checker instead needs the messages or the note `raft.applied()`.',
    },
    {
      id: 'committed-durable',
      promise:
        'When an entry is committed, a majority of the servers has it on disk, and the entry is not lost later. The simulated disk decides which bytes an fsync has covered, so the checker finds a missing fsync without waiting for a power cut. A server may lose entries to a fault that damages its disk, if the server notices the damage and repairs its log.',
      history: [
        [
          'The leader n0 appends entry 1, and completes an fsync.',
          elected(n0, 1),
          (run) => run.store([n0], 1, 1),
        ],
        [
          'n1 writes entry 1, and acknowledges it without an fsync.',
          (run) => run.append(n1, 1, 1).write(n1, 1, 1),
        ],
        [
          'n0 commits entry 1, which only one of the three servers has on disk.',
          (run) => run.commit(n0, 1, 1, true),
        ],
      ],
      observes: ['entryAppended', 'recordsWritten', 'fsynced', 'committed', 'recovered'],
    },
    {
      id: 'monotonic',
      promise:
        "A server's term, commit index and applied index never decrease while its process runs. A rejected AppendEntries never lowers the leader's `matchIndex` for that follower. After a restart, a server's term is at least the last term in which it voted or was the leader. Of a Raft that is a program, only the term is checked: a replica must not answer a request in a lower term than it had taken part in before it read that request. Pre-votes do not count.",
      history: [
        [
          'n1 raises its commit index to 2.',
          (run) => run.store([n1], 1, 1).store([n1], 2, 1).commit(n1, 2, 1),
        ],
        [
          'n1 receives a delayed heartbeat, and sets its commit index back to 1.',
          (run) => run.commit(n1, 1, 1),
        ],
      ],
      observes: ['termChanged', 'committed', 'applied', 'appendRefused', 'recovered'],
    },
    {
      id: 'exactly-once',
      promise:
        'A request takes effect at only one log index, however often the client sends it. To make that possible, each client of the core opens a _session_ and numbers its requests, so that the servers recognise a retry. A request whose client was told that it failed must not take effect at all. So a replica that has restarted ignores the requests that were sent before.',
      history: [
        [
          'c0 sends request 4 of its session, and n0 executes it at index 7.',
          (run) => run.apply(n0, 7, 1, { number: 4 }),
        ],
        ['The response is lost, so c0 sends request 4 again.'],
        ['n0 executes request 4 a second time, at index 8.', (run) => run.apply(n0, 8, 1, { number: 4 })],
      ],
      observes: ['applied', 'completed'],
    },
  ],
};

const ofBarrier = { barrier: 'start', creation: 1 };
const acquire = { f: 'acquire', lock: 'door', holder: 'h', waitUs: 0, ttlUs: 5 * SECOND };
const granted = (token: number): object => ({ token, ttlUs: 5 * SECOND, count: 1 });

/** The other models have a heading of their own. `siblings` has the id of `register`. */
const otherModels = modelNames.filter(
  (name) => !['register', 'siblings', 'cas-register', 'lock', 'barrier'].includes(name),
);

export const transactions: Section = {
  title: 'Transactions',
  introduction:
    'After the run, this checker infers from the reads which transaction must have come before which. [The page on transactions](docs/histories/transactions.md) explains the levels and the anomalies.',
  entries: [
    {
      id: 'isolation',
      promise:
        "The clients' transactions keep the isolation level that you pass to `isolation()`. The default is strict serializability.",
      checker: isolation(),
      history: [
        [
          'c0 appends 1 to the list `x`, and gets an acknowledgement.',
          ...call(c0, 1, { f: 'txn', ops: [['append', 'x', 1]] }, null),
        ],
        [
          'Afterwards, c1 reads `x` and gets an empty list.',
          ...call(c1, 2, { f: 'txn', ops: [['r', 'x', null]] }, [['r', 'x', []]]),
        ],
      ],
      observes: ['invoked', 'completed'],
      needs: 'The operations must be transactions, as `transactionCalls()` generates them.',
    },
  ],
};

export const linearizability: Section = {
  title: 'Linearizability',
  introduction:
    "After the run, these checkers search for one order of the clients' operations that explains every response. If one operation ended before another began, it must come first in that order. A [model](docs/reference/models.md) says which responses are right when operations happen one at a time. If the search exceeds its budget, the run is _undecided_: it has neither passed nor failed.",
  entries: [
    {
      id: 'linearizable-MODEL',
      promise: `The history is linearizable for the model whose name ends the id. This is the name of [a model of your own](docs/histories/check.md#a-model-of-your-own), or of a built-in one. Besides the ids with a heading below, the built-in models give ${new Intl.ListFormat('en-GB').format(otherModels.map((name) => `\`linearizable-${name}\``))}. [A state machine](docs/core/machine.md) is its own model, so the scenario \`own-machine\` has \`linearizable-shelves\`. The example uses the model \`counter\`.`,
      checker: linearizable('counter'),
      history: [
        [
          'c0 adds 1 to a counter that was 0, and gets an acknowledgement.',
          ...call(c0, 1, { f: 'add', value: 1 }, null),
        ],
        ['Afterwards, c1 reads the counter and gets 0.', ...call(c1, 2, { f: 'read' }, 0)],
      ],
      observes: ['invoked', 'completed'],
      needs:
        "The clients' operations and responses must have [the form that the model expects](docs/reference/models.md).",
    },
    {
      id: 'linearizable-register',
      promise:
        'The keys of the core behave like registers with versions: a read returns the latest write, and each write of a key gets a higher version. The model `siblings`, for [concurrent writes](#concurrent-writes), has the same id.',
      history: [
        [
          'c0 writes 1 to the key `x`, and gets version 5.',
          ...call(c0, 1, { f: 'put', key: 'x', value: 1 }, { version: 5 }),
        ],
        [
          'c0 writes 2 to `x`, and gets version 6.',
          ...call(c0, 2, { f: 'put', key: 'x', value: 2 }, { version: 6 }),
        ],
        [
          'Afterwards, c1 reads `x` at a deposed leader, and gets 1.',
          ...call(c1, 3, { f: 'get', key: 'x' }, { value: 1, version: 5 }),
        ],
      ],
      observes: ['invoked', 'completed'],
    },
    {
      id: 'linearizable-cas-register',
      promise:
        'Each key behaves like a plain register with read, write and compare-and-set. Stormglass checks the clients of your own Raft against this model.',
      history: [
        ['c0 writes 1, and gets an acknowledgement.', ...call(c0, 1, { f: 'write', value: 1 }, null)],
        ['c0 writes 2, and gets an acknowledgement.', ...call(c0, 2, { f: 'write', value: 2 }, null)],
        ['Afterwards, c1 reads and gets 1.', ...call(c1, 3, { f: 'read' }, 1)],
      ],
      observes: ['invoked', 'completed'],
      needs: '`raftScenario()` adds this checker only if its clients can both write and read.',
    },
    {
      id: 'linearizable-lock',
      promise:
        'For each lock of the core, the responses fit a sequential lock with a lease, a queue of waiters and fencing tokens.',
      history: [
        [
          'c0 acquires a lock with a lease of 5 seconds.',
          ...call(c0, 1, acquire, granted(7), { session: 1, number: 1 }),
        ],
        [
          'One second later, c1 acquires the same lock, although c0 has not released it.',
          wait(1),
          ...call(c1, 2, acquire, granted(8), { session: 2, number: 1 }),
        ],
      ],
      observes: ['invoked', 'completed'],
    },
    {
      id: 'linearizable-barrier',
      promise:
        "The responses to the core's [barrier](#barriers) operations fit sequential barriers, each of which trips only when enough participants have arrived.",
      history: [
        [
          'c0 creates a barrier that waits for all its participants, and c0 and c1 register at it.',
          ...call(
            c0,
            1,
            { f: 'createBarrier', barrier: 'start' },
            { creation: 1, generation: 1 },
            { session: 1 },
          ),
          ...call(
            c0,
            2,
            { f: 'register', ...ofBarrier, participant: 'c0' },
            { registered: true, generation: 1 },
            { session: 1 },
          ),
          ...call(
            c1,
            3,
            { f: 'register', ...ofBarrier, participant: 'c1' },
            { registered: true, generation: 1 },
            { session: 2 },
          ),
        ],
        [
          'c0 arrives and is told that it may go on, although c1 has not arrived.',
          ...call(
            c0,
            4,
            { f: 'arrive', ...ofBarrier, participant: 'c0', generation: 1 },
            { outcome: 'tripped', generation: 1 },
            { session: 1 },
          ),
        ],
      ],
      observes: ['invoked', 'completed'],
    },
    {
      id: 'linearizable-writes',
      promise:
        "This is `linearizable-register` without the reads. The core can serve reads from a leader's lease, and such reads may be stale if the clocks drift more than the core allows for. Writes must stay linearizable whatever the clocks do.",
      history: [
        [
          'c0 creates the key `x` with a compare-and-set that succeeds only if `x` does not exist.',
          ...call(c0, 1, { f: 'cas', key: 'x', version: 0, value: 1 }, { done: true, version: 5 }),
        ],
        [
          'c1 does the same, and also succeeds.',
          ...call(c1, 2, { f: 'cas', key: 'x', version: 0, value: 2 }, { done: true, version: 6 }),
        ],
      ],
      observes: ['invoked', 'completed'],
    },
  ],
};

export const membership: Section = {
  title: 'Membership changes',
  introduction:
    'The core changes the members of a Raft group by joint consensus. A _configuration_ is a log entry that lists the voters and the learners, and a _learner_ is a server that receives the log but does not vote.',
  entries: [
    {
      id: 'configuration-order',
      promise:
        'All servers commit the same sequence of configurations. Any majority of one configuration overlaps any majority of the next, because the voters change only through a joint configuration. A leader appends a new configuration only after the previous one is committed. A server that knows of a commit does not go by older members than that.',
      history: [
        [
          'The committed voters are n0, n1 and n2.',
          members(n0, 0, [n0, n1, n2]),
          (run) => run.commit(n0, 1, 1, true),
        ],
        [
          'n0 commits a configuration in which it is the only voter, without a joint configuration in between.',
          ...changeMembers(2, [n0]),
          (run) => run.commit(n0, 2, 1, true),
        ],
      ],
      observes: ['membersChanged', 'entryAppended', 'committed'],
    },
    {
      id: 'change-answers',
      promise:
        'The members change only when a client has asked for that change, and the response tells the client the truth. A change that was reported as done is committed. A voter that was removed never becomes a member again.',
      history: [
        ['The voters are n0, n1 and n2.', members(n0, 0, [n0, n1, n2])],
        [
          'c0 asks to remove n2, and is told that the change is done, although no server has committed it.',
          ...call(
            c0,
            1,
            { f: 'changeMembers', voters: [n0, n1], learners: [], replaces: 0 },
            { since: 2, voters: [n0, n1], learners: [] },
          ),
        ],
      ],
      observes: ['invoked', 'completed', 'membersChanged', 'applied'],
    },
    {
      id: 'removed-retires',
      promise:
        'A removed server stops asking for votes. At first the server may not know of its removal, because the leader no longer sends it entries. After the faults, it must learn of its removal from a voter that knows.',
      history: [
        ['n2 is told that the group has removed it.', see(n2, 'removed', { since: 5 })],
        ['n2 asks for votes in term 4.', see(n2, 'campaigned', { term: 4, pre: true, byTransfer: false })],
      ],
      observes: ['membersChanged', 'removed', 'campaigned'],
    },
    {
      id: 'caught-up-first',
      promise:
        'A learner becomes a voter only after it has received the log up to the previous configuration. Likewise, a leader transfers its leadership only to a follower that has caught up. Either mistake would delay writes, but too briefly for `progress` to notice.',
      history: [
        ['The leader n0 adds n2 as a learner in entry 5.', ...changeMembers(5, [n0, n1], [n2])],
        [
          'n0 makes n2 a voter in entry 6, while the log of n2 is still empty.',
          ...changeMembers(6, [n0, n1, n2]),
        ],
      ],
      observes: ['entryAppended', 'membersChanged', 'transferStarted', 'campaigned'],
    },
  ],
};

export const repairAndRest: Section = {
  title: 'Log repair and idle groups',
  introduction:
    'These checkers cover two features of the core that the Raft paper lacks. A server whose log is damaged repairs it from the other servers, unless it has also lost its term and vote. And when [many Raft groups share the same hosts](docs/testbed/scenarios.md#change-the-members-or-run-several-groups), an idle group can _sleep_: it stops its heartbeats and election timers until something wakes it.',
  entries: [
    {
      id: 'repair-abstains',
      promise:
        'A server that repairs its damaged log neither votes nor starts an election until it again has all that was committed before the damage. Otherwise its vote could elect a leader that lacks a committed entry.',
      history: [
        [
          'n2 restarts, finds its log damaged, and begins to repair it.',
          (run) => run.restart(n2, { term: 1, votedFor: null, terms: [], repairing: true }),
        ],
        [
          'Before the repair is complete, n2 votes for n1 in term 2.',
          see(n2, 'voted', { term: 2, candidate: n1 }),
        ],
      ],
      observes: ['recovered', 'voted', 'campaigned', 'rejoined'],
    },
    {
      id: 'idle-groups-rest',
      promise:
        "After the faults, a group that may sleep recovers without the help of a client's request. It must elect a leader, and the healed servers that still run must know the commit index. The group must also stop sending messages, unless a client or a cut-off server keeps waking it.",
      history: [
        [
          'n0 is the leader of a sleeping group, and crashes.',
          elected(n0, 1),
          see(n0, 'crashed', { power: true }),
        ],
        ['n0 restarts as a follower, and all faults end.', see(n0, 'started'), healed],
        ['Five seconds later, the group has had no request, and still has no leader.', wait(5)],
      ],
      observes: ['leaderElected', 'committed', 'invoked', 'completed'],
      needs:
        'The group must be idle for the last four seconds of [a phase in which hosts are healed](docs/testbed/faults.md#the-phases-of-a-run).',
    },
    {
      id: 'leader-stays',
      promise:
        'A leader that has committed an entry does not step down while it can reach a majority. It may if the network has lost all its heartbeats for an election timeout.',
      history: [
        [
          'n0 is the leader of term 1, and commits an entry.',
          elected(n0, 1),
          (run) => run.commit(n0, 1, 1, true),
        ],
        ['The link between n0 and n2 fails, but both can still reach n1.'],
        [
          'n2 starts an election, and n0 steps down when it learns of the higher term.',
          see(n0, 'steppedDown', { term: 1, reason: 'higher-term' }),
        ],
      ],
      observes: ['committed', 'steppedDown'],
      needs:
        "The scenario's faults must never separate the leader from a majority, because the checker takes that for granted.",
    },
    {
      id: 'inspection-exact',
      promise:
        'What an operator reads of a running replica agrees with what the replica has done: its status, and the state that its backup restores. Its messages survive their encoding, and a damaged one is refused.',
      history: [
        ['n0 applies entry 1.', (run) => run.apply(n0, 1, 1, { digest: 7 })],
        [
          'A backup of n0 up to entry 1 restores another state.',
          see(n0, 'backupRead', { index: 1, digest: 8 }),
        ],
      ],
      observes: ['applied', 'statusRead', 'backupRead', 'messageRead'],
      needs:
        'Only built-in scenarios that inspect their replicas, such as `inspected-replicas`, make these observations.',
    },
    {
      id: 'odd-requests-answered',
      promise: 'A malformed or invalid request is refused with the error that names its mistake.',
      history: [
        [
          'c0 sends a write whose key is a number.',
          invoke(c0, 1, { f: 'odd', request: 'number as key', error: 'BAD_COMMAND' }),
        ],
        ['The group answers that it has written the value.', complete(c0, 1, { version: 3 })],
      ],
      observes: ['invoked', 'completed'],
      needs: 'It checks the requests of the built-in scenario `odd-requests`.',
    },
    {
      id: 'hosted-members',
      promise:
        'A host of several groups runs a member from its start to its removal. It refuses a request with `WRONG_GROUP` only if no member has got it, because the client then concludes that nothing has happened.',
      history: [
        [
          'n0 starts a member of a group, and passes a write of c0 on to it.',
          see(n0, 'memberAdded', { shares: true, isAdded: true }),
          see(n0, 'attemptPassedOn', { client: c0, attempt: 1 }),
        ],
        ['n0 removes the member.', see(n0, 'memberRemoved', { shares: true, isRemoved: true })],
        [
          'A copy of the write arrives, and n0 refuses it with `WRONG_GROUP`.',
          see(n0, 'refused', { code: 'WRONG_GROUP', client: c0, attempt: 1 }),
        ],
      ],
      observes: ['memberAdded', 'memberRemoved', 'refused'],
      needs: 'It checks the hosts of the built-in scenario `members-come-and-go`.',
    },
  ],
};

const toN1 = { follower: n1, term: 1, epoch: 1 };
const probe = see(n0, 'appendSent', { ...toN1, prev: 5 });
const rejection = see(n0, 'appendAnswered', { ...toN1, success: false, index: 5, boot: 1, repairing: false });

export const protocolRules: Section = {
  title: 'Replication, votes and reads in the core',
  introduction:
    'These checkers read the messages of the core in every built-in scenario, also during the faults. They notice a broken rule even if no client comes to harm by it. They report at the end of the run, unless another checker has ended it.',
  entries: [
    {
      id: 'replication-advances',
      promise:
        'While a leader and a follower that is behind hear each other, replication between them advances. The leader does not keep sending only heartbeats, or the same useless entries or snapshot chunks, and the follower neither rejects entries that follow a committed one nor overlooks a commit. A leader also commits what a quorum holds without waiting for a further write, leaves a joint configuration, and refuses no request for a transfer that is over or for entries that it has applied. Only responses that arrive count, so lost messages and slow disks are no violation.',
      history: [
        [
          'The leader n0 sends n1 the entries after entry 5, and n1 rejects them.',
          elected(n0, 1),
          probe,
          rejection,
        ],
        [
          'n0 sends the same entries twice more, and gets the same response.',
          probe,
          rejection,
          probe,
          rejection,
        ],
        ['n0 sends them again.', probe],
      ],
    },
    {
      id: 'voters-wait',
      promise:
        "A server that has responded to its leader's heartbeat grants no vote or pre-vote within the shortest election timeout. A leader's lease depends on this. After a restart it waits as long, because it has forgotten when it last responded. Votes in a leadership transfer are exempt.",
      history: [
        ['n1 responds to a heartbeat of n0.', see(n1, 'leaderConfirmed', { leader: n0, term: 1 })],
        [
          'n1 restarts, and at once votes for n2.',
          (run) => run.restart(n1, { term: 1, votedFor: null, terms: [] }),
          see(n1, 'voted', { term: 2, candidate: n2 }),
        ],
      ],
    },
    {
      id: 'commits-acknowledged',
      promise:
        'A leader commits an entry only after a quorum has acknowledged it to that leader in its current term. What it had heard in an earlier term does not count.',
      history: [
        ['n0 becomes the leader.', elected(n0, 1)],
        [
          'n0 commits entry 1 before any follower has acknowledged it.',
          see(n0, 'committed', { index: 1, term: 1, leading: true }),
        ],
      ],
    },
    {
      id: 'reads-confirmed',
      promise:
        "A leader answers a read, or a follower's request for a read index, only after a quorum has responded to a heartbeat that was sent since the request arrived. With lease reads, the heartbeat may be older by the shortest election timeout, unless a leadership transfer has begun in this term.",
      history: [
        [
          'The leader n0 gets a read, and has no lease.',
          elected(n0, 1),
          see(n0, 'readArrived', { reader: c0, mayUseLease: false }),
        ],
        [
          'n0 answers before any follower has responded to a heartbeat.',
          see(n0, 'readAnswered', { reader: c0 }),
        ],
      ],
    },
    {
      id: 'invariants-hold',
      promise:
        'Raft, the log on disk, the replica, the machine and the client each state invariants in their code, such as who may campaign and which tables agree. Those about single fields are checked after every input, and those about whole tables after one in 128. If one of these fails, a second run finds the first such input. A finding names the invariant, the values and the input.',
      history: [
        [
          'A timer makes the learner n2 ask for votes.',
          see(n2, 'stateChecked', {
            breach: { invariant: 'only a voter campaigns', values: 'id 2', input: 'a timer' },
          }),
        ],
      ],
      needs: 'Only the built-in scenarios have this checker.',
    },
    {
      id: 'recovery-rehearsed',
      promise:
        'When a snapshot, a truncation or a compaction changes the files of a replica, its real recovery runs on a copy of what a power cut could leave. It must find the term, the vote and all acknowledged entries, nothing that was removed, and the same state of the machine. Of the usual snapshots, compactions and restarts in a run, the first four are rehearsed, and then a falling share.',
      history: [
        [
          'n1 has removed entry 9 and taken a snapshot. A recovery from its files would bring the entry back.',
          see(n1, 'recoveryRehearsed', {
            breach: {
              invariant: 'recovery finds nothing that was removed',
              values: 'index 9',
              input: 'the end of an fsync',
            },
          }),
        ],
      ],
      needs: 'Only the built-in scenarios have this checker.',
    },
  ],
};
