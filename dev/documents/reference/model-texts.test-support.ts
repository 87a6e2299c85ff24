/** The operations of each built-in model. `reference.test.ts` verifies that the model has them. */

export const modelTexts: {
  readonly [name: string]: { readonly about: string; readonly operations: readonly string[] };
} = {
  'cas-register': {
    about: 'A register with compare-and-set. It starts as `null`.',
    operations: [
      '`read` → the value',
      '`write` (`value`)',
      '`cas` (`from`, `to`) → `true`, or `false` if the value was not `from`',
    ],
  },
  'versioned-register': {
    about:
      'A register whose version starts at 0, and rises by 1 with each change. Its compare-and-set compares values. A response may leave out fields.',
    operations: [
      '`read` → `{ version, value }`',
      '`write` (`value`) → `{ version }`',
      '`cas` (`from`, `to`) → `{ version }` or `false`',
    ],
  },
  register: {
    about:
      'A register whose compare-and-set compares versions. A missing key has the value `null` and version 0. Each write must get a higher version than the earlier writes of its key.',
    operations: [
      '`get` → `{ value, version }`',
      '`put` (`value`) → `{ version }`',
      '`delete` → `{ existed }`',
      '`cas` (`version`, `value`) → `{ done: true, version }` or `{ done: false, value, version }`',
    ],
  },
  kv: {
    about: "A string under each key. It starts as `''`.",
    operations: ['`get` → the string', '`put` (`value`)', '`append` (`value`)'],
  },
  transactions: {
    about:
      "Atomic reads and writes of several registers, which start as `null`. A step is `['r', key, null]` or `['w', key, value]`. For appends to lists, for a bank, and for weaker isolation levels, see [the page on transactions](../histories/transactions.md).",
    operations: ['`txn` (`ops`) → the same list of steps, with the values that were read'],
  },
  counter: {
    about: 'A counter that starts at 0.',
    operations: ['`read` → the count', '`add` (`value`)', '`addAndGet` (`value`) → the new count'],
  },
  set: {
    about:
      'A set that starts empty. `add` and `remove` may respond with `null` if your system does not report a change.',
    operations: [
      '`read` → an array of all elements',
      '`contains` (`value`) → a boolean',
      '`add` (`value`) → whether the set changed',
      '`remove` (`value`) → whether the set changed',
    ],
  },
  queue: {
    about: 'A first-in, first-out queue that starts empty.',
    operations: ['`enqueue` (`value`)', '`dequeue` → the oldest element, or `null` if there is none'],
  },
  'unordered-queue': {
    about: 'A queue that may deliver its elements in any order.',
    operations: ['`enqueue` (`value`)', '`dequeue` → any element, or `null` if there is none'],
  },
  stack: {
    about: 'A stack that starts empty.',
    operations: ['`push` (`value`)', '`pop` → the newest element, or `null` if there is none'],
  },
  mutex: {
    about: 'A lock that any client may release.',
    operations: [
      '`acquire` → `true`, or `false` if the lock is held',
      '`release` → `true`, or `false` if the lock is free',
    ],
  },
  'owned-mutex': {
    about: 'A lock that only its holder may release.',
    operations: [
      '`acquire` (`client`) → `true` or `false`',
      '`release` (`client`) → `true`, or `false` if that client does not hold the lock',
    ],
  },
  'reentrant-mutex': {
    about: 'A lock that its holder may acquire twice, or `n` times with `reentrantMutexOf(n)`.',
    operations: ['`acquire` (`client`) → `true` or `false`', '`release` (`client`) → `true` or `false`'],
  },
  'fenced-mutex': {
    about: 'A lock whose fencing token is a positive integer that rises with each grant.',
    operations: ['`acquire` (`client`) → a token or `false`', '`release` (`client`) → `true` or `false`'],
  },
  'leased-lock': {
    about:
      'A lock that another client may take once the lease, which is in microseconds, has run out. Give each line of the history its time from one clock, as `timeUs`. Without times, `check` refuses a history that needs a lease to have expired.',
    operations: [
      '`acquire` (`client`, `leaseUs`) → `true` or `false`',
      '`renew` (`client`, `leaseUs`) → `true` or `false`',
      '`release` (`client`) → `true` or `false`',
    ],
  },
  semaphore: {
    about:
      'A semaphore with two permits, or with `n` for `semaphoreOf(n)`. The field `permits` defaults to 1.',
    operations: [
      '`acquire` (`client`, `permits`) → `true` or `false`',
      '`release` (`client`, `permits`) → `true` or `false`',
    ],
  },
  etcd: {
    about:
      'The key–value store of etcd, in which one revision orders the writes of all keys. A question mark marks an optional field. A condition is `{ key, field: "modRevision" or "version", equals }`. A step is a `put` (`key`, `value`, `lease?`) with the result `{}`, a `delete` (`key`) with `{ deleted }`, or a `range` with `{ count, kvs }`. A refused request has the response `{ error: "compacted" }` or `{ error: "future" }`.',
    operations: [
      '`range` (`key`, `end?`, `limit?`, `revision?`) → `{ revision, count, kvs: [{ key, value?, modRevision, version? }] }`',
      '`transaction` (`conditions`, and the lists of steps `onSuccess` and `onFailure`) → `{ revision, succeeded, results }`',
      '`leaseGrant` (`lease`, a string) → `{ revision }`',
      '`leaseRevoke` (`lease`) → `{ revision }`',
      '`compact` (`revision`) → `{}`',
      '`defragment` → `{}`',
    ],
  },
};
