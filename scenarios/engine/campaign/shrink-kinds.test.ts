import { expect, test } from 'vitest';
import type { CampaignTally } from '../../../reports/result/tally.ts';
import { cpuBudget } from './cpu-budget.ts';
import { shrinkKinds } from './shrink-kinds.ts';
import { shrinkViolation } from './shrink-violation.ts';
import { WorkerLost } from './worker-thread.ts';
import type { RunWorker } from './worker-thread.ts';

const example = { scenario: 'one', seed: 1, finding: { property: 'p', rule: 'r' } };
const kind = { seeds: [1], example };
const tally = { scenarios: [{ about: { name: 'one' }, kinds: [kind] }] } as unknown as CampaignTally;
const options = {
  refs: new Map([['one', { from: 'file', name: 'one', file: 'one.ts' } as never]]),
  workers: 1,
  watchdogMs: 1_000,
  cpuMs: 60_000,
  budget: cpuBudget(60_000),
  onProgress: () => {},
  keep: () => 'one-1.shrunk.json',
};

/** A worker that is lost while it answers such a request. When shrinking, it finds a smaller run before. */
const lostAt = (type: 'plan' | 'shrink') => (): RunWorker => ({
  async ask(request, _, onPart) {
    if (request.type !== type) return { type: 'planned', plan: {} as never, seedEpoch: 1 };
    if (type === 'shrink') onPart?.({ type: 'smaller', run: {}, before: {}, after: {} } as never);
    throw new WorkerLost('silent', 'it showed no sign of life', 0);
  },
  async stop() {},
  release() {},
});

test.each(['plan', 'shrink'] as const)(
  'a worker lost at "%s" leaves a violation as it was found',
  async (type) => {
    const searches = await shrinkKinds(tally, options, lostAt(type), new AbortController().signal);
    expect([...searches.values()]).toEqual([{ ended: 'lost' }]);
    expect(tally.scenarios[0]!.kinds).toEqual([
      { seeds: [1], example: { ...example, whyNotShrunk: 'a run did not end' } },
    ]);
  },
);

test('a search that is interrupted says so, also if it had found a smaller run', async () => {
  const stop = new AbortController();
  const size = { faults: 0, operations: 1, servers: 1 };
  const smaller = { run: { plan: { world: { seed: 1 } } }, before: size, after: size };
  const result = { findings: [{ property: 'p' }], seed: 1 };
  let isAsked = false;
  const acquire = (): RunWorker => ({
    async ask(request, _, onPart) {
      if (request.type === 'plan') return { type: 'planned', plan: {} as never, seedEpoch: 1 };
      if (isAsked)
        return { type: 'shrunk', outcome: { answer: 'shrunk', result, limit: 'work', runs: 0 } as never };
      isAsked = true;
      onPart?.({ type: 'smaller', ...smaller } as never);
      stop.abort();
      throw new WorkerLost('died', 'it was stopped', 0);
    },
    async stop() {},
    release() {},
  });
  const searches = await shrinkKinds(tally, options, acquire, stop.signal);
  expect([...searches.values()]).toEqual([{ ended: 'interrupted' }]);
});

test('the total time ends a search in the middle of a run', async () => {
  let isStopped = false;
  const acquire = (): RunWorker => ({
    async ask(request) {
      if (request.type === 'plan') return { type: 'planned', plan: {} as never, seedEpoch: 1 };
      // This run uses processor time, and never ends.
      while (!isStopped) await new Promise(setImmediate);
      throw new WorkerLost('died', 'it was stopped', 0);
    },
    stop: async () => void (isStopped = true),
    release() {},
  });
  const searches = await shrinkKinds(
    tally,
    { ...options, budget: cpuBudget(50) },
    acquire,
    new AbortController().signal,
  );
  expect([...searches.values()]).toEqual([{ ended: 'time' }]);
});

test('the smallest run so far is told although the total time has ended its search', async () => {
  const [before, after] = [5, 1].map((operations) => ({ faults: 0, operations, servers: 1 }));
  const smaller = { run: { plan: { world: { seed: 1 } } }, before, after };
  const result = { findings: [{ property: 'p' }], seed: 1 };
  let isStopped = false;
  const acquire = (): RunWorker => ({
    async ask(_request, _, onPart) {
      if (isStopped) return { type: 'shrunk', outcome: { answer: 'shrunk', result, runs: 0 } as never };
      onPart?.({ type: 'smaller', ...smaller } as never);
      while (!isStopped) await new Promise(setImmediate);
      throw new WorkerLost('died', 'it was stopped', 0);
    },
    stop: async () => void (isStopped = true),
    release() {},
  });
  const task = { eventsMax: 1, watchdogMs: 1_000, spent: cpuBudget(50).signal };
  const outcome = await shrinkViolation(task as never, acquire);
  expect(outcome).toMatchObject({ answer: 'shrunk', smallest: { after }, stopped: 'time' });
});
