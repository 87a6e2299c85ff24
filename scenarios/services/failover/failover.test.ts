/** Programs whose master goes away. They print the same with real servers on Node and with simulated ones. */
import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, test } from 'vitest';
import { scenario } from '../../author/define.ts';
import { exactly } from '../../author/exactly.ts';
import { inMacrotask } from '../../run/macrotask.ts';
import { runSeed } from '../../run/run-seed.ts';
import { verifySeed } from '../../run/verify-run.ts';
import { redis } from '../redis.ts';
import { missing } from '../../../sim/servers/redis/testing/both-servers.test-support.ts';
import { Group } from '../../../sim/servers/redis/testing/group.test-support.ts';
import { sentinel } from '../sentinel.ts';
import { services } from '../services.ts';

const folder = resolve('scenarios/services/failover');
const SENTINELS = [1, 2, 3];
/** Then the master may go. */
const READY = 'the master may go';

async function withRealServers(program: string): Promise<readonly string[]> {
  const group = new Group();
  let child: ChildProcess | null = null;
  try {
    await group.start('master', 'real');
    await group.start('replica', 'real', ['--replicaof', '127.0.0.1 @master']);
    await group.until('connected_slaves:1', 'master', 'INFO', 'replication');
    const settings = { 'down-after-milliseconds': '1000' };
    for (const n of SENTINELS) await group.startSentinel(`sentinel${n}`, 'real', 'master', settings);
    for (const n of SENTINELS) await group.until('slaves=1,sentinels=3', `sentinel${n}`, 'INFO', 'sentinel');
    const addresses = SENTINELS.map((n) => `127.0.0.1:${group.portOf(`sentinel${n}`)}`).join();
    child = spawn(process.execPath, [join(folder, `${program}.mjs`)], {
      env: { ...process.env, SENTINELS: addresses },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const lines: string[] = [];
    const ended = once(child, 'close');
    for await (const line of createInterface(child.stdout!)) {
      lines.push(line);
      if (line === READY) await group.stop('master');
    }
    await ended;
    return lines;
  } finally {
    child?.kill('SIGKILL');
    await group.end();
  }
}

/** The master goes at this time, when the programs have long been ready. */
const GOES_MS = 8_000;

const worldOf = (program: string) =>
  exactly(
    scenario({
      name: program,
      durationMs: 30_000,
      properties: [],
      process: services(
        {
          program: {
            run: `./${program}.mjs`,
            env: { SENTINELS: SENTINELS.map((n) => `sentinel-${n}:26379`).join() },
          },
          redis: redis(),
          replica: redis({ replicaOf: 'redis' }),
          sentinel: sentinel({ master: 'redis', downAfterMilliseconds: 1_000 }),
        },
        { from: folder },
      ),
    }),
    {
      servers: 6,
      untilMs: 30_000,
      faults: [{ atMs: GOES_MS, fault: 'crash', hosts: ['redis'], forMs: 20_000 }],
    },
  );

async function simulated(program: string): Promise<readonly string[]> {
  const lines: string[] = [];
  const listener = {
    printed: ({ text }: { text?: unknown }, { node }: { node: number }) => {
      if (node === 0) lines.push(String(text));
    },
  };
  const world = worldOf(program);
  const { findings, hash } = await inMacrotask(() => runSeed(world, 1, { listener }));
  expect(findings).toEqual([]);
  expect(await inMacrotask(() => verifySeed(world, 1, hash))).toEqual({ same: true });
  return lines;
}

test.skipIf(missing !== null).each(['ioredis', 'node-redis', 'bullmq'])(
  '%s',
  async (program) => {
    const expected = await withRealServers(program);
    expect(expected).toContain(READY);
    expect(await simulated(program)).toEqual(expected);
  },
  120_000,
);
