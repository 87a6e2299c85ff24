import { serialize } from 'node:v8';
import { expect, test } from 'vitest';
import type { Taken } from './count-code.ts';
import type { Reply, Request } from '../../engine/campaign/worker-messages.ts';
import { WorkerLost, type RunWorker } from '../../engine/campaign/worker-thread.ts';
import { Collector } from './collector.ts';

const ref = { from: 'file', name: 'shop', file: '/shop.ts', exportName: 'default' } as const;
const run = (seed: number): Request => ({ type: 'run', ref, seed, verify: false });
const ENDLESS = 13;

/** Its workers report a take as so expensive that only the first and the last one happen. */
function setUp(): { collector: Collector; taken: number[] } {
  const taken: number[] = [];
  const acquire = (): RunWorker => {
    const counted: number[] = [];
    return {
      async ask(request): Promise<Reply> {
        if (request.type === 'take-coverage') {
          const counts: Taken = { scripts: [], counts: new Map(), skipped: new Set(), seeds: counted.length };
          taken.push(...counted.splice(0));
          return { type: 'coverage', taken: serialize(counts), cpuMs: 1e6 };
        }
        if (request.type === 'run' && request.seed === ENDLESS) throw new WorkerLost('silent', 'no sign', 0);
        if (request.type === 'run' && request.coverage === true) counted.push(request.seed);
        return { type: 'failed', message: 'any reply', trace: '' };
      },
      stop: async () => {},
      release() {},
    };
  };
  return { collector: new Collector(acquire, new Set(['shop']), 1_000, 0), taken };
}

test('the seeds whose counts were in a lost worker run again, but not the one that lost it', async () => {
  const { collector, taken } = setUp();
  const worker = collector.acquire();
  for (const seed of [1, 2, 3]) await worker.ask(run(seed), 1_000);
  await expect(worker.ask(run(ENDLESS), 1_000)).rejects.toThrow(WorkerLost);
  await collector.finish(new AbortController().signal);
  expect(taken).toEqual([1, 2, 3]);
  expect([collector.counts.seeds, collector.seedsRan]).toEqual([3, 4]);
});

test('after an interruption no seed runs again, and the report can say how many are missing', async () => {
  const { collector, taken } = setUp();
  const worker = collector.acquire();
  for (const seed of [1, 2, 3]) await worker.ask(run(seed), 1_000);
  await worker.stop();
  await collector.finish(AbortSignal.abort());
  expect(taken).toEqual([1]);
  expect([collector.counts.seeds, collector.seedsRan]).toEqual([1, 3]);
});
