import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { scenario } from '../../../scenario.ts';
import { exactly } from '../../../../engine/author/exactly.ts';
import { inMacrotask } from '../../../../engine/run/macrotask.ts';
import { runSeed } from '../../../../engine/run/run-seed.ts';
import { verifySeed } from '../../../../engine/run/verify-run.ts';
import { redis } from '../../../servers/redis.ts';
import { sentinel } from '../../../servers/sentinel.ts';
import { services } from '../../services.ts';

let from = '';
beforeAll(() => {
  from = mkdtempSync(join(tmpdir(), 'failover-'));
  symlinkSync(resolve('node_modules'), join(from, 'node_modules'));
  writeFileSync(
    join(from, 'counter.ts'),
    `import { setTimeout as sleep } from 'node:timers/promises';
     import { Redis } from 'ioredis';
     const sentinels = [1, 2, 3].map((n) => ({ host: 'sentinel-' + n, port: 26379 }));
     const redis = new Redis({ name: 'mymaster', sentinels });
     redis.on('error', () => undefined);
     for (;;) {
       console.log(await redis.incr('count'));
       await sleep(100);
     }`,
  );
});
afterAll(() => rmSync(from, { recursive: true }));

const wrong: readonly (readonly [make: () => unknown, message: RegExp, next: RegExp])[] = [
  [
    () => sentinel({} as never),
    /host of the master is missing; got undefined/,
    /sentinel\(\{ master: 'redis' \}\)/,
  ],
  [() => sentinel({ master: 'redis', quorum: 0 }), /quorum must be a whole number from 1; got 0/, /Correct/],
  [() => sentinel({ master: 'redis', name: 'my master' }), /"my master" is not a valid name/, /mymaster/],
  [() => sentinel({ master: 'redis', quorom: 2 } as never), /quorom/, /quorum/],
  [() => redis({ replicaOf: 'a b c' }), /"a b c 6379" is no value for "replicaof"/, /Correct/],
  [() => redis({ replicaof: 'redis' } as never), /replicaof/, /replicaOf/],
  [
    () => services({ redis: redis(), sentinel: sentinel({ master: 'redsi' }) }),
    /master of "sentinel" is "redsi", which is no host/,
    /Name one of redis\.$/,
  ],
  [
    () => services({ redis: redis(), sentinel: sentinel({ master: 'redis', quorum: 9 }) }),
    /"sentinel" has 3 Sentinels, and 9 must say that the master is down/,
    /replicas: 9/,
  ],
  [
    () => services({ redis: redis({ replicaOf: 'redis' }) }),
    /master of "redis" is "redis", so it would copy its own data/,
    /Leave out replicaOf/,
  ],
  [
    () => services({ a: redis({ replicaOf: 'b' }), b: redis({ replicaOf: 'a' }) }),
    /master of "a" is "b", so it would copy its own data/,
    /Leave out replicaOf/,
  ],
  [
    () => services({ redis: redis(), a: redis({ replicaOf: 's-1' }), s: sentinel({ master: 'redis' }) }),
    /master of "a" is "s-1", which does not run redis\(\)/,
    /Name one of redis\.$/,
  ],
  [() => redis({ save: 'x' }), /^save of redis\(\): "x" is no value for "save"\.$/, /Correct/],
  [
    () => services({ redis: { ...redis(), replicas: 2 }, replica: redis({ replicaOf: 'redis' }) }),
    /master of "replica" is "redis", which stands for 2 hosts/,
    /Name one of redis-1, redis-2/,
  ],
  [() => redis({ minReplicasToWrite: -1 }), /"-1" is no value for "min-replicas-to-write"/, /Correct/],
];

test('undefined options have no effect', () => {
  expect(redis({ requirepass: undefined, save: undefined } as never)).toEqual(redis());
  expect(sentinel({ master: 'redis', failoverTimeout: undefined, quorum: undefined } as never)).toEqual(
    sentinel({ master: 'redis' }),
  );
});

test.each(wrong)('wrong options %# are refused, with what to write', (make, message, next) => {
  let error: { message?: string; next?: string } = {};
  try {
    make();
  } catch (thrown) {
    error = thrown as typeof error;
  }
  expect(error.message).toMatch(message);
  expect(error.next).toMatch(next);
});

test('a failover loses the writes that the master acknowledged while it was cut off from its replica', async () => {
  const servers = {
    counter: './counter.ts',
    redis: redis({ replDisklessSyncDelay: 0 }),
    replica: redis({ replicaOf: 'redis' }),
    sentinel: sentinel({ master: 'redis', downAfterMilliseconds: 1_000 }),
  };
  const world = exactly(
    scenario({ name: 'failover', durationMs: 20_000, properties: [], process: services(servers, { from }) }),
    {
      servers: 6,
      untilMs: 20_000,
      faults: [
        { atMs: 5_000, fault: 'partition', hosts: ['counter', 'redis'], forMs: 3_000 },
        { atMs: 8_000, fault: 'crash', hosts: ['redis'], forMs: 5_000 },
      ],
    },
  );
  const counts: number[] = [];
  const listener = {
    printed: ({ text }: { text?: unknown }, { node }: { node: number }) => {
      if (node === 0) counts.push(Number(text));
    },
  };
  const { findings, hash } = await inMacrotask(() => runSeed(world, 1, { listener }));
  expect(findings).toEqual([]);
  const back = counts.findIndex((count, i) => i > 0 && count <= counts[i - 1]!);
  expect(back).toBeGreaterThan(0);
  // Some ten a second, for three seconds.
  const lost = counts[back - 1]! - counts[back]! + 1;
  expect(lost).toBeGreaterThan(20);
  expect(lost).toBeLessThan(35);
  expect(await inMacrotask(() => verifySeed(world, 1, hash))).toEqual({ same: true });
});
