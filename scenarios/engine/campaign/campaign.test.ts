import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { addHashes } from '../../../reports/result/campaign-hash.ts';
import { toRunDocument } from '../../../reports/result/json.ts';
import { verdictOf } from '../../../reports/result/verdict.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import type { CampaignOptions } from './campaign-options.ts';
import { runCampaign } from './campaign.ts';
import { lifelessResult } from './lost-run.ts';
import { WorkerLost } from './worker-thread.ts';
import type { RunWorker, AcquireWorker } from './worker-thread.ts';
import { InputError } from '../input/input-error.ts';
import type { SeedResult } from '../run/run-contract.ts';
import type { Reply, Request } from './worker-messages.ts';
import type { ScenarioDescription } from '../project/scenario-ref.ts';

function described(name: string): ScenarioDescription {
  const ref = { from: 'catalogue', name, file: `${name}.js`, exportName: 'default' } as const;
  return {
    ref,
    name,
    summary: '',
    traits: {},
    minSeeds: 50,
    properties: [],
    assumptions: [],
    faults: [],
    goals: [],
    progressBoundUs: null,
  };
}

const options: CampaignOptions = {
  scenarios: [described('one'), described('two')],
  first: 5,
  seeds: 10,
  shard: { index: 1, of: 1 },
  workers: 3,
  verifyEvery: 0,
  failFast: false,
  timeLimitMs: Infinity,
  watchdogMs: 1_000,
};

/** Until the test ends, time passes for a campaign only when the test advances it. */
function useFakeTime(): void {
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
}

/** `again`: the request is to find the event that did not end. */
type Answer = (request: Request & { type: 'run' }, again: boolean) => Reply | WorkerLost;

/**
 * Workers without threads. Answers may arrive in another order than requests.
 * @param emit answers with what led to a violation
 */
function pretend(
  answer: Answer,
  emit: (seed: number, findIsolation: boolean) => Reply = ledTo,
): AcquireWorker {
  let turn = 0;
  return (): RunWorker => ({
    async ask(request) {
      turn += 1;
      for (let wait = (turn * 7) % 5; wait > 0; wait -= 1) await Promise.resolve();
      if (request.type === 'plan') return { type: 'planned', plan: plan as never, seedEpoch: 1 };
      if (request.type === 'tell-seed') return emit(request.seed, request.findIsolation);
      if (request.type !== 'run') throw new Error('a campaign runs seeds, also again');
      const reply = answer(request, request.locate === true);
      if (reply instanceof WorkerLost) throw reply;
      return reply;
    },
    async stop() {},
    release() {},
  });
}

function ledTo(seed: number): Reply {
  const step = { seq: 1, at: 0, host: 0, kind: 'start', hash: '', text: `seed ${seed}` };
  return { type: 'seed-explained', ledTo: { lastEvents: [step], timeline: [] } };
}

const plan = { world: { servers: 3 }, configuration: null, clients: [] };

function ran(request: Request & { type: 'run' }, violated: boolean): Reply & { type: 'ran' } {
  const { ref, seed } = request;
  const blank = lifelessResult(ref, seed, new WorkerLost('died', '', 0), 0, plan.world);
  const findings = violated ? [{ ...blank.findings[0]!, property: 'monotonic', message: 'went back' }] : [];
  const hash = (seed * 0x1234567 + ref.name.length).toString(16).padStart(12, '0');
  const counts = { ...blank.counts, activeRuns: 1 };
  const result: SeedResult = { ...blank, hash, counts, findings };
  return { type: 'ran', result, plan: violated ? (plan as never) : null, seedEpoch: 1, difference: null };
}

const document = async (more: Partial<CampaignOptions>, answer: Answer) =>
  // The number of workers and the duration depend on the machine.
  ({
    ...toRunDocument(await runCampaign({ ...options, ...more }, pretend(answer))),
    workers: 0,
    wallMs: 0,
  });

describe('a campaign', () => {
  test('writes the same document for any number of workers', async () => {
    const answer: Answer = (request) => ran(request, request.seed % 4 === 0);
    const one = await document({ workers: 1 }, answer);
    expect(await document({ workers: 2 }, answer)).toEqual(one);
    expect(await document({ workers: 7 }, answer)).toEqual(one);
    expect(one.scenarios.map((s) => s.violations.map((v) => v.seed))).toEqual([
      [8, 12],
      [8, 12],
    ]);
  });

  test.each([1, 7])(
    'ends a scenario in which no call works after one seed, with %i workers',
    async (workers) => {
      const answer: Answer = (request) => {
        const isIdle = request.ref.name === 'one';
        const reply = ran(request, isIdle && request.seed === 6);
        return isIdle ? { ...reply, result: { ...reply.result, isBaselineIdle: true } } : reply;
      };
      const { scenarios, complete } = await runCampaign(
        { ...options, workers, failFast: true },
        pretend(answer),
      );
      expect([scenarios.map(({ seeds }) => seeds), complete]).toEqual([[1, 10], false]);
    },
  );

  test('runs only the lowest seed of a violation again, to tell what led to it', async () => {
    for (const workers of [1, 2, 7]) {
      const events: number[] = [];
      const acquire = pretend(
        (request) => ran(request, request.seed >= 7),
        (seed) => {
          events.push(seed);
          return ledTo(seed);
        },
      );
      const tally = await runCampaign({ ...options, workers }, acquire);
      expect(events).toEqual([7, 7]);
      const kinds = tally.scenarios.flatMap((scenario) => scenario.kinds);
      expect(kinds.map((kind) => kind.example.lastEvents[0]?.text)).toEqual(['seed 7', 'seed 7']);
    }
  });

  test('tells the first violation before its scenario ends, for any number of workers', async () => {
    for (const workers of [1, 2, 7]) {
      const heard: string[] = [];
      await runCampaign(
        { ...options, workers },
        pretend((request) => ran(request, request.ref.name === 'two' && request.seed >= 7)),
        {
          onFirstTimeline: ({ example }) =>
            heard.push(`${example.scenario} ${example.seed}: ${example.lastEvents[0]?.text}`),
          onScenario: ({ about }) => heard.push(about.name),
        },
      );
      expect(heard).toEqual(['one', 'two 7: seed 7', 'two']);
    }
  });

  test('names each scenario that ended, also if the first violation could not be told', async () => {
    const heard: string[] = [];
    const lost: AcquireWorker = () => ({
      async ask(request, watchdogMs) {
        if (request.type === 'tell-seed') throw new WorkerLost('died', '', 0);
        return pretend((one) => ran(one, true))().ask(request, watchdogMs);
      },
      async stop() {},
      release() {},
    });
    await runCampaign(options, lost, {
      onFirstTimeline: () => heard.push('told'),
      onScenario: ({ about }) => heard.push(about.name),
    });
    expect(heard).toEqual(['one', 'two']);
  });

  test('leaves it to the smallest run to find out about transactions, if there will be one', async () => {
    for (const willShrink of [true, false]) {
      const asked: boolean[] = [];
      const acquire = pretend(
        (request) => ran(request, true),
        (seed, findIsolation) => {
          asked.push(findIsolation);
          return ledTo(seed);
        },
      );
      await runCampaign({ ...options, willShrink }, acquire);
      expect(new Set(asked)).toEqual(new Set([!willShrink]));
    }
  });

  test('gives its workers back, because a search for smaller runs needs what they have loaded', async () => {
    const workers = pretend((request) => ran(request, true));
    const back: string[] = [];
    const acquire: AcquireWorker = () => ({
      ...workers(),
      release: () => void back.push('released'),
      stop: async () => void back.push('stopped'),
    });
    await runCampaign({ ...options, workers: 1 }, acquire);
    expect(back).toEqual(['released']);
  });

  test('says which violation could not be told', async () => {
    const failed = { type: 'failed', message: 'no such step', trace: '' } as const;
    const acquire = pretend(
      (request) => ran(request, request.seed === 7),
      () => failed,
    );
    const tally = await runCampaign(options, acquire);
    expect(tally.failures).toMatchObject([{ seed: 7, message: 'no such step' }, { seed: 7 }]);
    expect(tally.scenarios[0]?.kinds).toHaveLength(1);
  });

  test('equals the sum of its shards', async () => {
    const answer: Answer = (request) => ran(request, false);
    const whole = await document({}, answer);
    const shards = await Promise.all([1, 2, 3].map((index) => document({ shard: { index, of: 3 } }, answer)));
    expect(shards.map((s) => s.hash).reduce(addHashes)).toBe(whole.hash);
    expect(shards.map((s) => s.scenarios[0]?.seeds)).toEqual([4, 3, 3]);
  });

  test('with failFast reports the lowest violating seed, even if another one was found first', async () => {
    for (const workers of [1, 2, 5]) {
      const result = await document({ workers, failFast: true }, (r) => ran(r, r.seed >= 8));
      expect(result.scenarios.map((s) => s.violations.map((v) => v.seed))).toEqual([[8], []]);
      expect(result.scenarios[0]?.seeds).toBe(4);
      expect(result.complete).toBe(false);
    }
  });

  test('reports an endless event as a violation of process-alive, with a repro, and continues', async () => {
    const kept: Repro[] = [];
    const tally = await runCampaign(
      options,
      pretend((r) =>
        r.seed === 7 && r.ref.name === 'one' ? new WorkerLost('silent', '', 1_250) : ran(r, false),
      ),
      {
        keep: (repro) => {
          kept.push(repro);
          return 'out/one-7.json';
        },
      },
    );
    const [one] = toRunDocument(tally).scenarios;
    expect(one?.seeds).toBe(10);
    expect(one?.violations).toEqual([
      {
        seed: 7,
        property: 'process-alive',
        message:
          'An event after 1.250 s of virtual time did not end within 1 s of processor time, and its worker was stopped.',
        repro: 'out/one-7.json',
      },
    ]);
    expect(kept[0]).toMatchObject({ hash: null, seed: 7, violation: { property: 'process-alive' } });
  });

  test('finds the endless event with a second run that reports each event', async () => {
    const at = { seq: 42, atUs: 1_250_007, host: 2 };
    const tally = await runCampaign(
      options,
      pretend((r, again) =>
        r.seed === 7 ? new WorkerLost('silent', '', 1_000, again ? at : null) : ran(r, false),
      ),
    );
    const { finding } = tally.scenarios[0]!.kinds[0]!.example;
    expect(finding).toMatchObject({ at: 1_250_007, seq: 42, nodes: [2] });
    expect(finding.message).toMatch(/^Event 42 on n2 did not end within 1 s of processor time/);
  });

  test('accepts the result of a slow run', async () => {
    const slow = (r: Request & { type: 'run' }, again: boolean): Reply | WorkerLost =>
      r.seed === 7 && !again ? new WorkerLost('silent', '', 1_000) : ran(r, false);
    expect(await document({}, slow)).toEqual(await document({}, (r) => ran(r, false)));
  });

  test('reports nondeterminism if two runs of a seed differ', async () => {
    const tally = await runCampaign(
      { ...options, verifyEvery: 5 },
      pretend(
        (r) =>
          ({ ...ran(r, false), difference: r.verify && r.seed === 10 ? 'event 7 differs' : null }) as Reply,
      ),
    );
    expect(verdictOf(tally)).toBe('nondeterministic');
    expect(tally.nondeterminism.map((t) => t.seed)).toEqual([10, 10]);
  });

  test('verifies every nth seed of its shard, and counts them', async () => {
    const tally = await runCampaign(
      { ...options, shard: { index: 2, of: 2 }, verifyEvery: 2 },
      pretend((r) => ran(r, false)),
    );
    expect(tally.scenarios.map((s) => s.verified)).toEqual([3, 3]);
  });

  test('can run the first seed of every scenario first, with the same results', async () => {
    const order: string[] = [];
    const answer: Answer = (request) => {
      order.push(`${request.ref.name} ${request.seed}`);
      return ran(request, request.seed % 4 === 0);
    };
    const bySeed = await document({ workers: 1, isBySeed: true }, answer);
    expect(order.slice(0, 4)).toEqual(['one 5', 'two 5', 'one 6', 'two 6']);
    expect(bySeed).toEqual(await document({ workers: 1 }, answer));
  });

  const paces = [
    { first: 50, every: 100 },
    { first: 0, every: 1 },
  ];

  test('has the same results with paces, if it runs to its end', async () => {
    const answer: Answer = (request) => ran(request, request.seed % 4 === 0);
    expect(await document({ paces }, answer)).toEqual(await document({}, answer));
  });

  test('stops at the violation that its paces put first, with any number of workers', async () => {
    const answer: Answer = (request) => ran(request, request.seed % 4 === 0);
    const one = await document({ paces, failFast: true, workers: 1 }, answer);
    expect(one.scenarios.map((s) => s.violations.map((v) => v.seed))).toEqual([[], [8]]);
    expect(await document({ paces, failFast: true, workers: 7 }, answer)).toEqual(one);
  });

  test.each([
    [false, [1, 6], 'held'],
    [true, [0, 7], 'undecided'],
  ])('shares a time limit by its paces, with failFast %s', async (failFast, seeds, verdict) => {
    useFakeTime();
    const slow = pretend((r) => {
      vi.advanceTimersByTime(15);
      return ran(r, false);
    });
    const tally = await runCampaign({ ...options, paces, failFast, workers: 1, timeLimitMs: 100 }, slow);
    expect(tally.scenarios.map((s) => s.seeds)).toEqual(seeds);
    expect(tally.scenarios.map((s) => s.part)).toEqual(['cut-short', undefined]);
    expect(verdictOf(tally)).toBe(verdict);
  });

  test('tries every scenario even if the time limit ends it', async () => {
    useFakeTime();
    const slow = pretend((r) => {
      vi.advanceTimersByTime(15);
      return ran(r, false);
    });
    const tally = await runCampaign({ ...options, workers: 1, seeds: 1_000, timeLimitMs: 100 }, slow);
    expect(tally.scenarios.map((s) => s.seeds)).toEqual([4, 3]);
    expect(verdictOf(tally)).toBe('held');
  });

  test('keeps its verdict if a repro cannot be written, and reports the error', async () => {
    const tally = await runCampaign(
      options,
      pretend((r) => ran(r, r.seed === 7)),
      {
        keep: () => {
          throw new InputError('OUT_NOT_WRITABLE', 'cannot write into out (ENOSPC).', []);
        },
      },
    );
    expect(verdictOf(tally)).toBe('violated');
    expect(tally.reproLost).toBe('cannot write into out (ENOSPC).');
    expect(tally.scenarios[0]?.violations[0]?.repro).toBeNull();
  });

  test('says why a run was impossible, and goes on: that is no violation', async () => {
    const problem = { code: 'CANNOT_RUN', message: 'PostgreSQL did not start.', next: ['try: again'] };
    const tally = await runCampaign(
      options,
      pretend((r) => (r.seed === 7 ? { type: 'refused', problem } : ran(r, false))),
    );
    expect(verdictOf(tally)).toBe('internal-error');
    expect(tally.scenarios.map((s) => [s.seeds, s.troubled])).toEqual([
      [9, 1],
      [9, 1],
    ]);
    expect(tally.failures[0]).toMatchObject({ seed: 7, message: 'PostgreSQL did not start. try: again' });
  });

  test('reports the place of an error outside the simulated world', async () => {
    const tally = await runCampaign(
      options,
      pretend((r) =>
        r.seed === 7
          ? { type: 'failed', message: 'no such key', trace: 'at fold (kv.mjs:3:7)' }
          : ran(r, false),
      ),
    );
    expect(verdictOf(tally)).toBe('internal-error');
    expect(tally.scenarios.map((s) => s.troubled)).toEqual([1, 1]);
    expect(tally.failures[0]).toMatchObject({ seed: 7, trace: 'at fold (kv.mjs:3:7)' });
  });

  test.each(['Ctrl-C', 'the time limit'])('keeps the findings of a seed that %s cuts off', async (cause) => {
    useFakeTime();
    const stop = new AbortController();
    const endless = (): RunWorker => {
      let lose = (_: unknown): void => {};
      return {
        ask: (request, _, onPart) =>
          new Promise((_resolve, reject) => {
            lose = reject;
            const { result, plan: own } = ran(request as Request & { type: 'run' }, true);
            onPart!({ type: 'found', soFar: { ...result, runs: [{ plan: own!, result }] }, seedEpoch: 1 });
            if (cause === 'Ctrl-C') stop.abort();
            else vi.advanceTimersByTime(51);
          }),
        stop: async () => lose(new WorkerLost('died', '', 0)),
        release() {},
      };
    };
    const shown: string[] = [];
    const limit = cause === 'Ctrl-C' ? {} : { timeLimitMs: 50, graceMs: 1 };
    const tally = await runCampaign(
      { ...options, workers: 1, ...limit },
      endless,
      { onFinding: (_, { finding }) => shown.push(finding.message) },
      stop.signal,
    );
    expect(shown).toEqual(['went back']);
    expect(tally.scenarios[0]?.kinds.map(({ example }) => example.finding.message)).toEqual(shown);
    expect(tally).toMatchObject({ complete: false, interrupted: cause === 'Ctrl-C' });
  });

  const hang = () => Promise.reject(new WorkerLost('silent', '', 0));
  test.each([
    ['hangs in another trial', hang, ['monotonic', 'process-alive'], 0],
    ['hangs in a smaller run, whose plan no repro has', hang, ['monotonic'], 0],
    ['fails', async () => ({ type: 'failed', message: 'our fault', trace: '' }), ['monotonic'], 1],
  ])('keeps the finding of a seed that then %s', async (how, end, properties, failures) => {
    const worker = (): RunWorker => ({
      async ask(request, _ms, onPart) {
        if (request.type === 'plan') return { type: 'planned', plan: plan as never, seedEpoch: 1 };
        if (request.type !== 'run') return ledTo(5);
        const { result, plan: drawn } = ran(request, true);
        const own = { ...drawn!, ...(how.includes('trial') && { trials: { type: 'trial' } }) };
        onPart!({ type: 'found', soFar: { ...result, runs: [{ plan: own, result }] }, seedEpoch: 1 });
        return (await end()) as Reply;
      },
      async stop() {},
      release() {},
    });
    const tally = await runCampaign({ ...options, scenarios: [described('one')], seeds: 1 }, worker);
    expect(tally.scenarios[0]?.kinds.map(({ property }) => property).sort()).toEqual(properties);
    expect(tally.failures).toHaveLength(failures);
  });

  test('keeps its results when it is interrupted', async () => {
    const stop = new AbortController();
    const tally = await runCampaign(
      options,
      pretend((r) => {
        if (r.seed === 9) stop.abort();
        return ran(r, false);
      }),
      {},
      stop.signal,
    );
    expect(verdictOf(tally)).toBe('interrupted');
    expect(tally.scenarios[0]?.seeds).toBeGreaterThanOrEqual(4);
  });
});

describe('until all is covered', () => {
  /** Seeds 1, 3 and 5 of "one" have trials. Each run takes the same time. */
  async function orderOf(more: Partial<CampaignOptions>): Promise<string[]> {
    useFakeTime();
    const order: string[] = [];
    const running = pretend((request) => {
      order.push(`${request.ref.name} ${request.seed}`);
      vi.advanceTimersByTime(1_000);
      return ran(request, false);
    });
    const acquire: AcquireWorker = () => ({
      ...running(),
      ask: async (request, watchdogMs) =>
        request.type === 'last-seed'
          ? { type: 'last-seed', seed: 5, ofTrials: request.ref.name === 'one' ? [1, 3, 5] : [] }
          : running().ask(request, watchdogMs),
    });
    const own = {
      ...options,
      first: 1,
      seeds: 1,
      workers: 1,
      untilCovered: { seedsWithoutPairs: 1 },
      ...more,
    };
    expect((await runCampaign(own, acquire)).complete).toBe(true);
    return order;
  }

  test('the seeds of trials come first, and each seed runs once', async () =>
    expect((await orderOf({})).join()).toBe('one 1,two 1,one 3,one 5,one 2,two 2,two 3,one 4,two 4,two 5'));

  test('a shard puts its own trials first', async () =>
    expect((await orderOf({ seeds: 2, shard: { index: 1, of: 2 } })).join()).toBe(
      'one 1,two 1,one 3,one 5,two 3,two 5',
    ));

  test('with failFast, the seeds keep their order', async () =>
    expect((await orderOf({ failFast: true })).slice(0, 4).join()).toBe('one 1,two 1,one 2,two 2'));
});
