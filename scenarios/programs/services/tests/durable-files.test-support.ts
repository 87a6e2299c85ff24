/** A service that keeps its last number in a file, under faults of its process and its disk. */
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import {
  crashes,
  fsyncErrors,
  fullDisks,
  inMacrotask,
  linearizable,
  runSeed,
  scenario,
  services,
} from '../../../backends/index.ts';
import type { Nemesis } from '../../../backends/index.ts';

/** Usual ways to keep a small state in a file. */
const ways = {
  'written in place': `
    import { writeFile } from 'node:fs/promises';
    export const save = (file, text) => writeFile(file, text);`,
  'written anew and renamed': `
    import { rename, writeFile } from 'node:fs/promises';
    export async function save(file, text) {
      await writeFile(file + '.new', text);
      await rename(file + '.new', file);
    }`,
  'synced, but errors of the disk are ignored': `
    import { open, rename } from 'node:fs/promises';
    export async function save(file, text) {
      const next = await open(file + '.new', 'w');
      await next.writeFile(text);
      await next.sync().catch(() => {});
      await next.close();
      await rename(file + '.new', file);
      const folder = await open('/var/lib/numbers');
      await folder.sync().catch(() => {});
      await folder.close();
    }`,
  'synced, then renamed': `
    import { open, rename } from 'node:fs/promises';
    export async function save(file, text) {
      const next = await open(file + '.new', 'w');
      await next.writeFile(text);
      await next.sync();
      await next.close();
      await rename(file + '.new', file);
      const folder = await open('/var/lib/numbers');
      await folder.sync();
      await folder.close();
    }`,
  'synced, then renamed, without promises': `
    import { closeSync, fsyncSync, openSync, renameSync, writeFileSync } from 'node:fs';
    export function save(file, text) {
      const next = openSync(file + '.new', 'w');
      writeFileSync(next, text);
      fsyncSync(next);
      closeSync(next);
      renameSync(file + '.new', file);
      const folder = openSync('/var/lib/numbers');
      fsyncSync(folder);
      closeSync(folder);
    }`,
};
export type Way = keyof typeof ways;

export const safeWays = ['synced, then renamed', 'synced, then renamed, without promises'] as const;

const files = {
  'numbers.mjs': `import { createServer } from 'node:http';
     import { mkdirSync, readFileSync } from 'node:fs';
     const { save } = await import('./save.mjs');
     const file = '/var/lib/numbers/last.json';
     mkdirSync('/var/lib/numbers', { recursive: true });
     let last = 0;
     try {
       last = JSON.parse(readFileSync(file, 'utf8')).last;
     } catch {
       console.log('no state: starting with 0');
     }
     let saving = Promise.resolve();
     createServer((request, response) => {
       saving = saving.then(async () => {
         await save(file, JSON.stringify({ last: last + 1 }));
         last += 1;
         response.end(String(last));
       });
     }).listen(80);`,
  'client.mjs': `export async function addAndGet() {
       const answer = await fetch('http://numbers/', { signal: AbortSignal.timeout(500) });
       return Number(await answer.text());
     }`,
};

/** @returns the first seed in which the service answered with a wrong number; `null` if there is none */
export async function violating(
  way: Way,
  faults: Nemesis[],
  seeds: readonly number[],
): Promise<number | null> {
  const from = folderWith({ ...files, 'save.mjs': ways[way] });
  const world = scenario({
    name: 'numbers',
    nodes: 1,
    clients: 2,
    durationMs: 6_000,
    faults,
    properties: [linearizable('counter')],
    process: services(
      { numbers: { run: './numbers.mjs', restartMs: 100 } },
      { client: './client.mjs', from },
    ),
    workload: {
      draw: ({ random, totalUs }) => ({
        mode: 'closed',
        operations: Array.from({ length: totalUs / 100_000 }, () => ({
          waitUs: random.below(100_000),
          op: { f: 'addAndGet', value: 1 },
        })),
      }),
    },
  });
  for (const seed of seeds) {
    const { findings } = await inMacrotask(() => runSeed(world, seed, { withTimeline: false }));
    if (findings.length > 0) return seed;
  }
  return null;
}

const often = { everyMs: [500, 1_000], downMs: [50, 200] } as const;
export const kills = [crashes({ ...often, power: 0 })];
export const powerCuts = [crashes({ ...often, power: 1 })];
export const noRoom = [fullDisks({ everyMs: [500, 1_000], lastMs: [100, 500], roomBytes: [0, 50] })];
export const failingSyncs = [fsyncErrors({ everyMs: [300, 800], lastMs: [100, 500] }), ...powerCuts];
