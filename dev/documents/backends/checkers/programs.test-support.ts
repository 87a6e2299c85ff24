/** The checkers of ordinary programs: report cards, notes, backends, and the scenario `serve`. */
import { c0, c1, n0, n1, record, see, wait, type Section } from './entry.test-support.ts';

export const cards: Section = {
  title: 'Report cards',
  introduction:
    'A [report card](docs/protocols/lock.md) tests a library for locks, elections or barriers. You write an _adapter_, which is one function that calls the library. Stormglass calls the adapter from several worker processes while it injects faults, and it supplies the protected work itself, so it sees who is working at each moment.\n\nThe card distinguishes a _mistake_, which a correct library would have prevented, from a _limit_, such as a lease that expires while its holder is paused. Each checker except `card-limits` reports the mistakes in one column of the card.',
  entries: [
    {
      id: 'card-exclusion',
      promise:
        'No more callers work at once than the lock allows, and an election has one leader at a time. An overlap is not a mistake if a correct lock of the stated kind could also have allowed it. If the adapter passes a signal, it aborts once a holder that has lost the lock has run and reached its server for a lease.',
      history: [
        'Worker A gets a lock with a lease of 2 seconds, and begins its work.',
        'After 100 ms without any fault, worker B gets the same lock and begins its work, too.',
      ],
      needs: 'State the length of the lease as `ttlMs`, and whether the library renews it as `renews`.',
    },
    {
      id: 'card-fencing',
      promise:
        'Fencing tokens rise in the order of the grants, so that a resource can recognise the writes of a former holder. Consecutive grants to one worker may share a token.',
      history: [
        'Worker A gets the lock with token 8, does its work, and releases the lock.',
        'Worker B asks for the lock afterwards, and gets it with token 7. There has been no fault.',
      ],
      needs:
        'The adapter must pass the token to the work, as in `work({ token })`. Tokens are not checked for readers, semaphores, or locks on several names at once.',
    },
    {
      id: 'card-not-early',
      promise: 'In its first round, a barrier releases nobody before all participants have arrived.',
      history: [
        'Workers A and B arrive at a barrier for three participants.',
        'A is released, although worker C has not arrived.',
      ],
      needs: 'Nothing besides the adapter.',
    },
    {
      id: 'card-generations',
      promise: 'A barrier that is used again waits for all participants in each later round, too.',
      history: [
        'Workers A, B and C arrive at a barrier for three participants, and all are released.',
        'A arrives for the second round, and is released at once, because the barrier still counts the first three arrivals.',
      ],
      needs: 'State `reusable: true`. Otherwise each round uses a barrier with a new name.',
    },
    {
      id: 'card-progress',
      promise:
        'A healthy caller does not [wait for long](../reference/card-rules.md#waiting) while nobody works, unless a fault of that caller, of the holder or of their server explains it. Likewise, a semaphore loses no permit, and a barrier releases its participants once all of them have arrived. With `majoritySuffices: true`, callers also get through while a minority of the servers is away.',
      history: [
        'Worker A holds the lock, and worker B waits for it.',
        'A finishes its work and releases the lock, but the library does not wake B.',
        'B is still waiting long after any lease would have expired, although there was no fault.',
      ],
      needs:
        'If the library deliberately sleeps for a long time between two attempts, state that time as `retryMaxMs`.',
    },
    {
      id: 'card-errors',
      promise:
        "The library does not crash its worker process, and a call does not reject after its work has begun, unless that work throws. If you state that the lock is re-entrant, a holder's nested call must also get the lock, and must not reject. Each failure is excused if the holder may have lost the lock.",
      history: [
        'Worker A gets the lock, and finishes its work well within the lease and without any fault.',
        'The library throws while it releases the lock, so the call of A rejects.',
      ],
      needs: 'The adapter, and for a lock or an election the length of its lease as `ttlMs`.',
    },
    {
      id: 'card-limits',
      promise:
        'This id labels the limits on a card. A limit does not fail the test. It gets a repro file all the same, so that you can [replay](docs/testbed/read-a-failure.md#replay-it) the run and see what happens.',
      history: [
        'Worker A gets a lock with a lease of 2 seconds, and begins its work.',
        'A fault pauses A for 5 seconds, so its lease expires.',
        'Worker B gets the lock and begins its work, while the work of A is unfinished.',
      ],
      needs: 'The same as the checker whose failure is a limit.',
    },
  ],
};

export const notes: Section = {
  title: 'Jobs, messages and stored data',
  introduction:
    "These checkers read notes that your services make with `record(name, fields)` from `stormglass/notes`. For example, a worker calls `record('done', { job: 7 })` when it has finished job 7. [The page on notes](docs/protocols/notes.md#jobs-messages-and-stored-data) lists them. Renaming a note can add a suffix to the checker's id: `allDone({ done: 'paid' })` has the id `all-done-paid`.",
  entries: [
    {
      id: 'all-done',
      promise:
        "Every job that was accepted is eventually done. After the faults and the clients' calls have ended, the run waits for open jobs for up to `settleMs`, which is three minutes of simulated time by default. If jobs are still being finished then, the run is undecided.",
      history: [
        ['The API records `accepted` for job 7.', record(n0, 'accepted', { job: 7 })],
        ['A worker takes job 7 from the queue, and crashes.'],
        ['Three minutes after the faults, no program has recorded `done` for job 7.', wait(180)],
      ],
      needs: "The notes `record('accepted', { job })` and `record('done', { job })`.",
    },
    {
      id: 'converges',
      promise:
        'The replicas of [a sync engine](docs/protocols/sync.md) have equal states once the faults and the edits have stopped. With `additions: true`, they also have each edit exactly once, and with `durable: true` even after a crash of its author.',
      history: [
        'A client sends an edit, and a reset of its connection loses it.',
        'The client reconnects, but does not send the edit again.',
        'Three minutes after the faults, only that client has the edit.',
      ],
      needs: 'Clients that open their replicas with `syncReplica()`.',
    },
    {
      id: 'at-most-once',
      promise: 'No job is done twice, whether by the same program or by two different ones.',
      history: [
        [
          'Worker A records `done` for job 7, and crashes before it acknowledges the job to the queue.',
          record(n0, 'done', { job: 7 }),
        ],
        [
          'The queue delivers job 7 again, and worker B records `done` for it.',
          record(n1, 'done', { job: 7 }),
        ],
      ],
      needs: "The note `record('done', { job })`.",
    },
    {
      id: 'in-order',
      promise:
        'The jobs of each key are done in the order of their numbers. Jobs without numbers must be done in the order in which they were accepted, unless they were submitted concurrently. If a job is done twice, only the first time counts.',
      history: [
        [
          'Worker A records `done` for job number 2 of the key `cart-1`.',
          record(n0, 'done', { key: 'cart-1', n: 2 }),
        ],
        [
          'Worker B records `done` for job number 1 of the same key.',
          record(n1, 'done', { key: 'cart-1', n: 1 }),
        ],
      ],
      needs:
        "The note `record('done', { key, n })`. Without numbers, it needs `record('accepted', { key, job })` and `record('done', { job })`.",
    },
    {
      id: 'at-most-holders',
      promise:
        'A key has at most as many holders at once as the argument of `atMostHolders()` allows, which is one by default. A holder whose process has ended no longer counts. Unlike [`lock-exclusion`](#lock-exclusion), this checker knows nothing of leases, so it also reports a holder that works on after a long pause.',
      history: [
        ['Worker A records `acquired` for the key `report`.', record(n0, 'acquired', { key: 'report' })],
        [
          'Worker B records `acquired` for the same key, before A has recorded `released`.',
          record(n1, 'acquired', { key: 'report' }),
        ],
      ],
      needs:
        "The note `record('acquired', { key })` after you get the lock, and `record('released', { key })` before you release it.",
    },
    {
      id: 'nothing-lost',
      promise:
        "Every acknowledged write is kept. When a replica of a service lists its data, the list must have all that was stored before that replica last exited or crashed. When a client lists the data, the list must have all that was stored before the client's oldest open call began.",
      history: [
        ['A service records `stored` for order 7.', record(n0, 'stored', { id: 7 })],
        ['Its host loses power, and restarts.', see(n0, 'crashed', { power: true })],
        [
          'The service reads its files, and records a list of orders that lacks order 7.',
          record(n0, 'listed', { ids: [] }),
        ],
      ],
      needs:
        "The notes `record('stored', { id })` and `record('listed', { ids })`. Call `record('removing', { id })` before you delete something on purpose.",
    },
    {
      id: 'in-sequence',
      promise:
        'Each process receives the numbered messages of a stream one after another, without a gap, a repeat or a swap. A stream may begin with any number.',
      history: [
        [
          'A subscriber records `received` for message 1 of the stream `prices`.',
          record(n0, 'received', { key: 'prices', n: 1 }),
        ],
        ['The subscriber loses its connection, and connects again.'],
        ['The next message that it records is number 3.', record(n0, 'received', { key: 'prices', n: 3 })],
      ],
      needs: "The note `record('received', { key, n })`, where `key` names the stream.",
    },
  ],
};

export const races: Section = {
  title: 'Races in a backend',
  introduction:
    'These two checkers need neither assertions nor notes, because they watch the requests that your services send and receive. They work only with [`services()`](docs/reference/options.md#services).',
  entries: [
    {
      id: 'atomic-calls',
      promise:
        'Two concurrent requests have the same outcome as if one of them had run before the other, although a request may fail if it leaves no data behind and no deadlock is the cause. A request that is hit by a fault stores all of its writes or none. Stormglass learns the allowed outcomes by running your application on the same requests one at a time. [The guide to `atomicCalls()`](docs/backends/checks.md#races-and-partial-writes) also covers the races of jobs, timers, start-ups and caches, which are reported under the same id.',
      history: [
        'One seat is left. When two requests to book it run one after the other, the second is refused.',
        'Request A sees that the seat is free, and Stormglass pauses A before its write.',
        'Request B books the seat, and succeeds.',
        'Request A resumes, books the same seat, and also succeeds.',
      ],
      needs: 'The scenario must have a workload that sends the requests. It needs no faults.',
    },
    {
      id: 'lost-updates',
      promise:
        'No request overwrites a change that another request has made since the first one read the data. [The guide](docs/backends/checks.md#lost-updates) has an example.',
      history: [
        'Request A reads a balance of 100 from Redis.',
        'Request B reads 100, subtracts 20, and writes 80.',
        'Request A subtracts 10 from the value that it read, and writes 90.',
      ],
      needs: 'The data must be in PostgreSQL, Redis, MongoDB or a file.',
    },
  ],
};

export const health: Section = {
  title: 'The health of a backend',
  introduction:
    "[`healthy()`](docs/backends/checks.md#hangs-crashes-and-leaks) returns checkers for what every backend should do, such as recovering after a fault. They work only with [`services()`](docs/reference/options.md#services), and need neither assertions nor notes. A _call_ is one execution of a function of your test's clients, such as `placeOrder()`. The 120 seconds below are simulated time, and the option `withinMs` changes them.",
  entries: [
    {
      id: 'calls-end',
      promise: 'Once the faults are over, every call ends within 120 seconds, whether it succeeds or fails.',
      history: [
        'A client calls `getOrder()`, and the service sends a query to its database.',
        'A fault silently drops that connection, and the query has no timeout.',
        'The faults end, and 120 seconds later the call is still waiting.',
      ],
      option: 'hangs',
    },
    {
      id: 'handlers-end',
      promise:
        'Once the faults are over, every HTTP handler ends within 120 seconds of the last call that a client makes. A client with a timeout would hide a handler that waits for ever, so this checker looks inside the service. Streams and long polls that also occur without faults are exempt.',
      history: [
        'The handler of `POST /orders` awaits a response on a connection that a fault has silently dropped.',
        'The client times out, and its later calls succeed.',
        'The handler is still waiting 120 seconds after the last call of a client.',
      ],
      needs:
        'The handler must wait on a promise, because the checker does not see plain callbacks. A handler that has already ended its response is not checked.',
      option: 'hangs',
    },
    {
      id: 'calls-recover',
      promise:
        'Once the faults are over, each function of the clients that has worked before works again within 120 seconds.',
      history: [
        'A call of `getCart()` succeeds.',
        'Redis restarts, and the service never connects to it again.',
        'After the faults, every call of `getCart()` fails for 120 seconds.',
      ],
      option: 'recovery',
    },
    {
      id: 'no-crashes',
      promise:
        'No program dies of an uncaught error or an unhandled rejection, even if it is restarted afterwards.',
      history: [
        'A service is serving requests, and a fault resets its connection to the database.',
        "The connection emits an `'error'` event that has no listener, so the process dies and is restarted.",
      ],
      option: 'crashes',
    },
    {
      id: 'stops-in-time',
      promise:
        'After SIGTERM, a program exits within its grace period (`graceMs`), unless another fault holds it up. A replica must not stop listening while its load balancer still sends it requests, either.',
      history: [
        'A deployment sends SIGTERM to a service.',
        'The service closes its server, but an interval timer keeps the process alive.',
        'The grace period ends, and the process is killed.',
      ],
      needs:
        'The faults must include [deployments](docs/recipes/graceful-shutdown/README.md), as `faults: production()` does.',
      option: 'shutdown',
    },
    {
      id: 'no-leaks',
      promise:
        'The numbers of connections, repeating timers, event listeners and open transactions do not keep growing. To reveal such growth, one client makes several rounds of calls after the faults. The checker does not measure memory.',
      history: [
        'Each call of `exportReport()` makes the service open a database connection, which it never closes.',
        'After each round of calls, the service has more connections than after the previous round.',
        'The connections are still open after a long idle period.',
      ],
      needs:
        'The scenario must have a workload, and only some runs have these rounds. With the flag `--until-covered`, `stormglass run` includes such a run.',
      option: 'leaks',
    },
    {
      id: 'no-errors',
      promise:
        'Once the services have started, no call gets a 5xx status, a connection reset or a timeout unless a fault may explain it. Only errors that reach a client count, because a retry between services may still save the call.',
      history: [
        'Calls of `signUp()` succeed, and no fault has been injected.',
        'Two calls overlap, and one of them gets status 500.',
      ],
      option: 'errors',
    },
  ],
};

export const warnings: Section = {
  title: 'Warnings about a backend',
  introduction:
    'The remaining checkers of `healthy()` report behaviour that looks wrong but may be intended, so they print a [warning](docs/backends/checks.md#hangs-crashes-and-leaks) and do not fail the run. Most of them compare the run with a _baseline run_, which has no faults. The option that turns a warning off can also make it a violation, as in `healthy({ twice: { rule: true } })`. `warnings()` returns only the first three checkers.',
  entries: [
    {
      id: 'half-done',
      promise:
        'This checker warns of a partial write: a request that stores only some of the writes that it always makes in the baseline run.',
      history: [
        'In the baseline run, each call of `placeOrder()` inserts a row into `orders` and a row into `payments`.',
        'In another run, the service crashes between the two inserts.',
        'Nothing adds the payment or removes the order afterwards.',
      ],
      option: 'halfDone',
    },
    {
      id: 'done-twice',
      promise:
        'This checker looks for a call that inserts the same row twice, or sends the same `POST` or `PATCH` to an outside service twice without the same idempotency key.',
      history: [
        'In the baseline run, each call of `placeOrder()` sends one `POST /charges` to a payment provider.',
        "In another run, the provider's response is lost.",
        'The service sends the same request again, without an idempotency key.',
      ],
      option: 'twice',
    },
    {
      id: 'amplified',
      promise:
        'This checker warns of a retry storm: one call whose quick retries cause many times more requests than any call of that function in the baseline run.',
      history: [
        'In the baseline run, each call of `getPrice()` causes at most two requests.',
        'In another run, a fault makes the price service fail.',
        'Two layers of services both retry without a pause, so one call causes 30 requests.',
      ],
      option: 'amplified',
    },
    {
      id: 'replicas-used',
      promise:
        'This checker warns if a program that normally uses the replicas of a service in turn keeps leaving one of them out after the faults.',
      history: [
        'Without faults, a gateway sends its requests to `shop-1` and `shop-2` in turn.',
        '`shop-2` crashes and restarts.',
        'After the faults, the gateway sends 40 requests in more than 120 seconds, and all go to `shop-1`.',
      ],
      option: 'replicas',
    },
    {
      id: 'drains',
      promise:
        'This checker warns if a program drops or fails an HTTP request that it was working on when SIGTERM came.',
      history: [
        'A service has served `POST /orders` several times, each time within a second.',
        'A deployment sends SIGTERM while the service is working on another such request.',
        'The service exits at once, without a response.',
      ],
      needs: 'The faults must include [deployments](docs/recipes/graceful-shutdown/README.md).',
      option: 'drops',
    },
    {
      id: 'logged-errors',
      promise:
        'This checker warns if a service prints the same error again and again, either after the start-up and without any fault, or until long after the faults. Errors of requests that get a 4xx or 5xx status do not count.',
      history: [
        'A fault resets the connection between a worker and its queue.',
        'The worker prints `Error: Channel closed` once a second, which it never does without faults.',
        'It still prints that error more than 120 seconds after the faults have ended.',
      ],
      option: 'logs',
    },
    {
      id: 'background-resumes',
      promise:
        'This checker warns if a polling loop, a timer or a subscription has stopped after the faults. It also warns if a subscription now exists twice, or if a service keeps reconnecting.',
      history: [
        'In the baseline run, a worker polls the table `jobs` once a second.',
        'In another run, one poll fails, and the worker does not schedule the next one.',
        'After the faults, the worker sends no query for 120 seconds.',
      ],
      option: 'background',
    },
  ],
};

export const serve: Section = {
  title: "Stormglass's own server",
  introduction:
    'The built-in scenario [`serve`](docs/recipes/replicated-service/README.md) runs the command `stormglass serve`, which is the core as a real server, together with its client library. Besides `healthy()`, `linearizable-register` and `at-most-holders`, it has these checkers of its own.',
  entries: [
    {
      id: 'fences-in-order',
      promise:
        'Each holder of the lock gets a higher fencing token than the one before. No write with a token takes effect after a write with a higher token.',
      history: [
        ['A write with token 9 takes effect as version 20.', record(c1, 'fenced', { token: 9, version: 20 })],
        ['A write with token 7 takes effect as version 21.', record(c0, 'fenced', { token: 7, version: 21 })],
      ],
      needs: "The notes `acquired` and `fenced`, which the scenario's clients record.",
    },
    {
      id: 'watches-without-gaps',
      promise: 'A watch reports each change once, in order, and with the value that was written.',
      history: [
        [
          'c1 is told that its write took effect at index 11.',
          record(c1, 'written', { index: 11, key: 'x', value: 1 }),
        ],
        [
          'A watch of c0 that was at index 10 reports the change at index 12 next.',
          record(c0, 'watched', { after: 10, index: 12, key: 'x', value: 2 }),
        ],
      ],
      needs: "The notes `written` and `watched`, which the scenario's clients record.",
    },
    {
      id: 'failed-writes-unseen',
      promise: 'If a client is told that its write did not happen, no watch ever reports that write.',
      history: [
        ['c1 is told that its write of the value 5 did not happen.', record(c1, 'failed', { value: 5 })],
        ['A watch of c0 reports that write.', record(c0, 'watched', { value: 5 })],
      ],
      needs: "The notes `failed` and `watched`, which the scenario's clients record.",
    },
    {
      id: 'writes-at-most-once',
      promise: 'A write takes effect at most once, however often the client library sends it.',
      history: [
        ['A watch of c0 reports a write of c1 at index 11.', record(c0, 'watched', { index: 11, value: 5 })],
        [
          'c1 has sent that write again, and is told that it took effect at index 12.',
          record(c1, 'written', { index: 12, value: 5 }),
        ],
      ],
      needs: "The notes `written` and `watched`, which the scenario's clients record.",
    },
    {
      id: 'no-false-alarms',
      promise:
        'No replica logs an internal error, damaged data, a wrong data directory or an invalid message. No fault of the scenario can cause these, so each points to a bug.',
      history: [
        [
          'A replica loses power in the middle of a write, and restarts.',
          see(n1, 'crashed', { power: true }),
        ],
        [
          'The replica mistakes the unfinished write for damage, and logs that its data is corrupt.',
          see(n1, 'printed', { text: 'CORRUPT' }),
        ],
      ],
      needs: 'The output of the replicas.',
    },
    {
      id: 'groupRecovers',
      promise:
        'After the faults, the group becomes healthy again. No ephemeral key outlives its client, and no replica keeps more connections than the clients need.',
      history: [
        'A replica stops because its disk is full.',
        'The faults end, and the disk has room again.',
        'The replica never rejoins the group.',
      ],
      needs:
        "Only the replicas' responses, because it is an [`atEnd()`](docs/backends/checks.md#your-own-assertions) function.",
    },
  ],
};
