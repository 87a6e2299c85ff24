/**
 * A replay whose worker stops answering. Only an event that is seen twice without an end counts as endless.
 */
import { describe, expect, test } from 'vitest';
import { WorkerLost } from './worker-thread.ts';
import type { AcquireWorker } from './worker-thread.ts';
import { replayRun } from './replay-run.ts';
import type { ReplayOptions } from './replay-run.ts';
import type { Reply, Request } from './worker-messages.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';

const ref: ScenarioRef = { from: 'catalogue', name: 'a', file: '', exportName: 'default' };
const plan = { world: { servers: 3, clients: 1 } };
const options: ReplayOptions = { ref, seed: 1, repro: null, watchdogMs: 100, exports: ['chrome'] };

/** Workers that give these answers in turn. `limits` has the time limit of each request. */
function pretend(...answers: readonly ((request: Request & { type: 'replay' }) => object | WorkerLost)[]) {
  const limits: number[] = [];
  const acquire: AcquireWorker = () => ({
    async ask(request, watchdogMs) {
      if (request.type === 'second-run') return { type: 'second-run', nearMisses: {} };
      if (request.type !== 'replay') return { type: 'planned', plan, seedEpoch: 1 } as unknown as Reply;
      const answer = answers[limits.length]!(request);
      limits.push(watchdogMs);
      if (answer instanceof WorkerLost) throw answer;
      return {
        type: 'ran',
        result: { findings: [], resolutions: [] },
        plan,
        seedEpoch: 1,
        ...answer,
      } as unknown as Reply;
    },
    stop: () => Promise.resolve(),
    release: () => {},
  });
  return { acquire, limits };
}

const silent = (event: WorkerLost['event'] = null) => new WorkerLost('silent', '', 1_000, event);

test('a run that ends while each event is watched is repeated with more time for its exports', async () => {
  const { acquire, limits } = pretend(
    () => silent(),
    ({ locate, exports }) => ({ located: locate === true && exports === undefined }),
    ({ exports }) => ({ exports: { chrome: exports!.join() } }),
  );
  const replayed = await replayRun(options, acquire);
  expect(replayed).toMatchObject({ ended: true, exports: { chrome: 'chrome' } });
  expect(limits[2]).toBeGreaterThan(limits[0]!);
});

test('a run counts as ended even if its exports take too long again', async () => {
  const { acquire } = pretend(
    () => silent(),
    () => ({}),
    () => silent(),
  );
  const replayed = await replayRun(options, acquire);
  expect(replayed).toMatchObject({ ended: true, result: { findings: [] } });
  expect(replayed.exports).toBeUndefined();
});

test('an event at which two workers stopped answering is endless', async () => {
  const at = { seq: 7, atUs: 1_000, host: 2 };
  const { acquire } = pretend(
    () => silent(),
    () => silent(at),
  );
  const replayed = await replayRun(options, acquire);
  expect(replayed).toMatchObject({
    ended: false,
    result: { findings: [{ property: 'process-alive', seq: 7 }] },
  });
});

describe('the repro of a run that reached an event that never ends', () => {
  const violation = { property: 'process-alive', message: 'Event 7 did not end.', at: 1_000, seq: 7 };
  const repro = { seed: 1, seedEpoch: 1, plan, hash: null, event: 7, violation } as unknown as Repro;
  const at = (seq: number) => silent({ seq, atUs: 1_000, host: 2 });

  test('needs one more run to say that it is the same', async () => {
    const { acquire, limits } = pretend(({ locate }) => (locate === true ? at(7) : {}));
    const replayed = await replayRun({ ...options, repro }, acquire);
    expect(replayed).toMatchObject({ ended: false, result: { findings: [{ seq: 7 }] } });
    expect(limits).toHaveLength(1);
  });

  test('says nothing of another event, which may only be slow', async () => {
    const { acquire } = pretend(
      () => at(5),
      () => ({}),
      () => ({}),
    );
    expect(await replayRun({ ...options, repro }, acquire)).toMatchObject({
      ended: true,
      result: { findings: [] },
    });
  });

  test('has a page that ends before that event, without another run into it', async () => {
    const { acquire, limits } = pretend(({ until }) => ({ page: { until } }));
    const page = { property: null, finding: null, failingSeeds: null, command: '', whatIf: false };
    const replayed = await replayRun({ ...options, repro, isEndless: true, page }, acquire);
    expect(replayed).toMatchObject({ ended: false, result: { findings: [violation] }, page: { until: 6 } });
    expect(limits).toHaveLength(1);
  });
});
