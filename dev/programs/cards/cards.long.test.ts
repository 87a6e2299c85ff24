import { cpSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { projectOf } from '../../documents/manual.test-support.ts';

const project = projectOf([], ['ioredis', 'pg', '@electric-sql']);
beforeAll(() => cpSync(import.meta.dirname, project.folder, { recursive: true }));

const onRedis = 'servers: { redis: redis() }, ttlMs: 2_000';
const onThree = 'servers: { redis: { ...redis(), replicas: 3 } }, ttlMs: 2_000';

async function cardOf(adapter: string, options: string, kind = 'lock', flags = '') {
  project.write(
    'card.mjs',
    `import { ${kind}Scenario, postgres, redis } from 'stormglass';
    export default ${kind}Scenario({ adapter: './${adapter}.mjs', ${options} });`,
  );
  const { out } = await project.run(`run --scenario card.mjs --no-shrink --json ${flags}`.trim());
  const { findings, scenarios } = JSON.parse(out.slice(out.indexOf('{\n'), out.lastIndexOf('\n}') + 2));
  const { counters } = scenarios[0];
  const cells: { row: string; column: string; answer: string; causes: string[] }[] = scenarios[0].card.cells;
  return {
    messages: findings.map(({ message }: { message: string }) => message) as string[],
    longestMs: (section: string) =>
      Math.max(...Object.keys(counters[section]).map((key) => JSON.parse(key)[1])),
    causes: cells.flatMap(({ causes }) => causes),
    answerAt: (row: string, column: string) =>
      cells.find((one) => one.row === row && one.column === column)!.answer,
  };
}

test('a race behind three harmless commands is found, also if the seeds begin at 1,000', async () => {
  const { messages } = await cardOf('late-step-never-hit', onRedis, 'lock', '--first 1000');
  expect(messages).toEqual([
    expect.stringMatching(
      /paused between GET \(.*:14\) and DEL \(.*:14\)\. Then the DEL .* deleted the lock of the next/,
    ),
  ]);
});

test('a clock that the lock only reads is not blamed for its missing renewal', async () => {
  const { causes, answerAt } = await cardOf('clock-only-counted', `${onRedis}, renews: true`);
  expect(answerAt('worker-clock', 'exclusion')).toBe('mistake');
  expect(causes).not.toContain('worker-clock');
});

test('steps after the call has returned are tried, too', async () => {
  const { messages } = await cardOf('release-in-background', onRedis);
  expect(messages).toEqual([expect.stringMatching(/^While releasing the lock, .* between GET .* and DEL/)]);
});

test('a candidate that dies in the middle of a queue gives two leaders', async () => {
  const { messages, answerAt } = await cardOf('election-waiter-leaves', onRedis, 'election');
  expect(messages).toEqual([expect.stringMatching(/^While waiting behind the leader/)]);
  expect(answerAt('worker-killed', 'exclusion')).toBe('mistake');
});

test('a lock without a lease is held and paused for long enough to meet a hidden timeout', async () => {
  const { messages, answerAt } = await cardOf('fixed-timeout-passes', 'ttlMs: Infinity');
  expect(messages).toHaveLength(1);
  expect(['long-work', 'long-pauses'].map((row) => answerAt(row, 'exclusion'))).toEqual([
    'mistake',
    'mistake',
  ]);
});

test('a nested call that rejects after its work is a mistake', async () => {
  const { messages } = await cardOf('lock-nested-rejection', `${onRedis}, reentrant: true`);
  expect(messages).toEqual([expect.stringContaining('That call ran its work, but then rejected')]);
});

test('an advisory lock is neither called an orphan, nor told to sync its writes', async () => {
  const { messages, causes } = await cardOf(
    'half-open-called-orphan',
    'servers: { db: postgres() }, ttlMs: Infinity',
  );
  expect(messages).toEqual([]);
  expect(new Set(causes)).toEqual(
    new Set(['half-open', 'connection-lock', 'broken-connection', 'holder-away']),
  );
});

test.each([
  ['', 'limit'],
  [', majoritySuffices: true', 'mistake'],
])('a lock that needs all three servers%s has a %s', async (promise, answer) => {
  const { answerAt } = await cardOf('minority-down-passes', onThree + promise);
  expect(answerAt('minority-away', 'progress')).toBe(answer);
});

test('a frozen caller that keeps its transaction open fails progress under pauses and partitions', async () => {
  const servers = "servers: { db: postgres({ schema: './leases.sql' }) }, ttlMs: 2_000";
  const { messages, answerAt } = await cardOf('frozen-caller-blocks-all', servers);
  expect(messages).toEqual([
    expect.stringMatching(/paused between INSERT .* and COMMIT .* stayed open .* The lease is 2/),
  ]);
  expect(['long-pauses', 'partitions'].map((row) => answerAt(row, 'progress'))).toEqual([
    'mistake',
    'mistake',
  ]);
});

test('a renewal that waits for all three servers gives two holders when one is away', async () => {
  const durable = "{ ...redis({ appendonly: true, appendfsync: 'always' }), replicas: 3 }";
  const options = `servers: { redis: ${durable} }, ttlMs: 2_000, renews: true, majoritySuffices: true`;
  const { messages, answerAt } = await cardOf('minority-while-holding', options);
  expect(messages).toEqual([expect.stringMatching(/redis-\d was cut off\. At .* entered the lock/)]);
  expect(['minority-away', 'server-away'].map((row) => answerAt(row, 'exclusion'))).toEqual([
    'mistake',
    'mistake',
  ]);
});

test('a leader that is never told has a mistake, and one that is told has a short overlap', async () => {
  const cardIf = (tells: boolean) => {
    project.write(
      'own.mjs',
      `import { election } from './signal-never-fires.mjs';\nexport const lead = election(${tells});`,
    );
    return cardOf('own', onRedis, 'election');
  };
  expect((await cardIf(false)).messages).toEqual([expect.stringContaining('Its signal was still silent')]);
  const { messages, longestMs } = await cardIf(true);
  expect(messages).toEqual([]);
  expect(longestMs('card-overlaps')).toBeGreaterThan(500);
  expect(longestMs('card-overlaps')).toBeLessThan(2_000);
});

test('a renewal that outlives its call is one mistake, which no row excuses', async () => {
  const { messages, answerAt } = await cardOf('stall-names-no-holder', `${onRedis}, renews: true`);
  expect(messages).toEqual([
    expect.stringMatching(/had returned, but its EVAL \(.*:15\) took the key "orders" again/),
  ]);
  expect(['server-restarts', 'server-clock'].map((row) => answerAt(row, 'progress'))).toEqual([
    'mistake',
    'mistake',
  ]);
});

test('a lock that polls every five seconds has no mistake', async () => {
  project.write(
    'own.mjs',
    `import { renewingLock } from './on-redis.mjs';\nexport const withLock = renewingLock('none', 5_000);`,
  );
  expect((await cardOf('own', `${onRedis}, renews: true`)).messages).toEqual([]);
});

const libraries = {
  renewingLock: `${onRedis}, renews: true, perProcess: true`,
  semaphore: `${onRedis}, permits: 2`,
  readWriteLock: `${onRedis}, readers: true`,
  barrier: 'servers: { redis: redis() }, reusable: true',
};

async function messagesOf(library: keyof typeof libraries, bug: string) {
  const [kind, name] = library === 'barrier' ? ['barrier', 'wait'] : ['lock', 'withLock'];
  project.write(
    'own.mjs',
    `import { ${library} } from './on-redis.mjs';\nexport const ${name} = ${library}('${bug}');`,
  );
  return (await cardOf('own', libraries[library], kind, bug === 'none' ? '' : '--fail-fast')).messages;
}

test.each(Object.keys(libraries) as (keyof typeof libraries)[])(
  'a correct %s has no mistake',
  async (library) => {
    expect(await messagesOf(library, 'none')).toEqual([]);
  },
);

test.each([
  ['renewingLock', 'expiry-apart', /paused between SET .* and PEXPIRE .* still had the key .* Nobody worked/],
  ['renewingLock', 'renewal-apart', /^While holding the lock, .* paused between GET .* and SET .* overwrote/],
  ['renewingLock', 'few-renewals', /^At 9\.\d+ s, caller \d/],
  ['renewingLock', 'watch-alone', /lost its connection before its MULTI .* arrived/],
  ['semaphore', 'count-apart', /paused between EVAL .* and EVAL .* The lock has 2 permits/],
  ['semaphore', 'permit-without-lease', /paused between ZADD .* A permit stayed taken/],
  ['semaphore', 'long-permit', /A permit stayed taken/],
  ['readWriteLock', 'last-reader-clears', /as a reader against a reader, .* between ZCARD .* and DEL/],
  ['readWriteLock', 'any-reader-leaves', /beside another reader/],
  ['barrier', 'counts-twice', /lost the response to RPUSH/],
] as const)('the %s with the bug %s is found', async (library, bug, message) => {
  expect(await messagesOf(library, bug)).toEqual([expect.stringMatching(message)]);
});
