/** Programs whose master goes away, in a simulated world. */
import { resolve } from 'node:path';
import { expect } from 'vitest';
import {
  exactly,
  inMacrotask,
  redis,
  runSeed,
  scenario,
  sentinel,
  services,
} from '../../../scenarios/backends/index.ts';

export const folder = resolve('dev/programs/failover');
export const SENTINELS = [1, 2, 3];

/** The output of each program with real servers. The long test checks that. */
export const recorded: { readonly [program: string]: readonly string[] } = {
  ioredis: [
    'replicas that have it: 1',
    "1 { by: 'script' } slave",
    "READONLY You can't write against a read only replica.",
    'the master may go',
    "2 { by: 'script' }",
    'true',
    "[ 'news', 'still here' ]",
  ],
  'node-redis': ['replicas that have it: true', '1', 'the master may go', '2 2', "[ 3, '3' ]"],
  bullmq: [
    'before to ann',
    'replicas that have it: 1',
    'the master may go',
    'after 1 to eve',
    'after 2 to eve',
    'after 3 to eve',
    "[ 'after 1', 'after 2', 'after 3', 'before' ] { completed: 4, failed: 0, waiting: 0, delayed: 1, active: 0 }",
  ],
};

/** The master goes at this time, when the programs have long been ready. */
const GOES_MS = 8_000;

export const worldOf = (program: string) =>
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

export async function simulated(program: string): Promise<{ lines: readonly string[]; hash: string }> {
  const lines: string[] = [];
  const listener = {
    printed: ({ text }: { text?: unknown }, { node }: { node: number }) => {
      if (node === 0) lines.push(String(text));
    },
  };
  const { findings, hash } = await inMacrotask(() => runSeed(worldOf(program), 1, { listener }));
  expect(findings).toEqual([]);
  return { lines, hash };
}
