import { expect, test } from 'vitest';
import { WorkerLost } from './worker-thread.ts';
import type { RunWorker, AcquireWorker } from './worker-thread.ts';
import { InputError } from '../input/input-error.ts';
import type { WhatIfQuestion } from '../replay/what-if.ts';
import type { Reply } from './worker-messages.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { whatIfInWorkers } from './what-if-runs.ts';

const ref: ScenarioRef = { from: 'catalogue', name: 'a', file: '', exportName: 'default' };

/** Three faults, and two instants with two runs each. Tests identify a run by its number, from 0. */
const question: WhatIfQuestion = {
  subject: {
    plan: null as never,
    decisions: [],
    resolutions: [],
    beside: [],
    property: 'vote-once',
    atUs: 9,
    seq: 9,
    untilUs: 10,
    violation: { rule: 'voted-twice', places: ['2'], atUs: 9 },
  },
  tasks: [
    ...[0, 1, 2].map((episode) => ({ without: episode })),
    ...[2, 2, 5, 5].map((seq, i) => ({ reseedAt: { seq, salt: 1 + (i % 2) }, atUs: seq })),
  ],
  without: [0, 1, 2].map((episode) => ({ episode, fault: `fault ${episode}`, fromUs: episode })),
  instants: [
    { seq: 1, atUs: 1, step: 1 },
    { seq: 4, atUs: 4, step: 2 },
  ],
  runs: 2,
};

type Answer = (run: number) => Reply | Error;

/** Workers without threads, which answer later runs first. */
function pretend(answer: Answer): { readonly acquire: AcquireWorker; readonly left: () => number } {
  let acquired = 0;
  const acquire = (): RunWorker => {
    acquired += 1;
    return {
      async ask(request) {
        if (request.type !== 'what-if') throw new Error('not asked here');
        const run = question.tasks.indexOf(request.run);
        for (let wait = 10 - run; wait > 0; wait -= 1) await Promise.resolve();
        const reply = answer(run);
        if (reply instanceof Error) throw reply;
        return reply;
      },
      async stop() {
        acquired -= 1;
      },
      release() {
        acquired -= 1;
      },
    };
  };
  return { acquire, left: () => acquired };
}

const came = (outcome: 'held' | 'still'): Reply => ({
  type: 'answered',
  outcome: { outcome, property: null, atUs: outcome === 'held' ? null : 9 },
});

test('each answer belongs to its run, in any order of the answers', async () => {
  const held = new Set([1, 4]);
  for (const workers of [1, 2, 50]) {
    const { acquire, left } = pretend((run) => came(held.has(run) ? 'held' : 'still'));
    const events: number[] = [];
    const runs = { ref, workers, watchdogMs: 1_000, onRun: (done: number) => events.push(done) };
    const { without, reseeded } = (await whatIfInWorkers(question, runs, acquire))!;
    expect(without.map(({ outcome }) => outcome)).toEqual(['still', 'held', 'still']);
    expect(reseeded?.instants.map(({ violated }) => violated)).toEqual([1, 2]);
    expect(reseeded?.inevitableStep).toBe(2);
    expect(events).toEqual([1, 2, 3, 4, 5, 6, 7]);
    expect(left()).toBe(0);
  }
});

test('a run whose worker is lost has an endless event, and the other runs continue', async () => {
  const { acquire } = pretend((run) =>
    run === 0 ? new WorkerLost('silent', 'it is gone', 7) : came('held'),
  );
  const { without } = (await whatIfInWorkers(question, { ref, workers: 2, watchdogMs: 1_000 }, acquire))!;
  expect(without.map(({ outcome, property, atUs }) => [outcome, property, atUs])).toEqual([
    ['other', 'process-alive', 7_000],
    ['held', null, null],
    ['held', null, null],
  ]);
});

test.each([
  [1, null],
  [4, { without: Array(3).fill({ outcome: 'held' }), reseeded: null }],
])('if the time is over after %i runs, the answer has only its complete parts', async (runs, expected) => {
  const time = new AbortController();
  const onRun = (done: number) => void (done === runs && time.abort());
  const asked = { ref, workers: 1, watchdogMs: 1_000, spent: time.signal, onRun };
  expect({
    answer: await whatIfInWorkers(question, asked, pretend(() => came('held')).acquire),
  }).toMatchObject({ answer: expected });
});

test('a run that fails to start is undecided', async () => {
  const { acquire } = pretend((run) =>
    run === 2 ? { type: 'failed', message: 'no such host', trace: '' } : came('held'),
  );
  const { without } = (await whatIfInWorkers(question, { ref, workers: 2, watchdogMs: 1_000 }, acquire))!;
  expect(without.map(({ outcome }) => outcome)).toEqual(['held', 'held', 'undecided']);
});

test('a scenario that no longer loads ends all runs and workers', async () => {
  const problem = { code: 'SCENARIO_GONE', message: 'it is gone.', next: [] };
  const { acquire, left } = pretend((run) => (run === 1 ? { type: 'refused', problem } : came('held')));
  const answer = whatIfInWorkers(question, { ref, workers: 2, watchdogMs: 1_000 }, acquire);
  await expect(answer).rejects.toThrow(InputError);
  await new Promise((resolve) => setImmediate(resolve));
  expect(left()).toBe(0);
});
