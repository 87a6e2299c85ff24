/** Functions that misbehave, on real replicas. The test waits for their errors, and measures no time. */
import { expect, onTestFinished, test } from 'vitest';
import { waitMs } from '../../../dev/build/time-limits.ts';
import { refused } from '../../machine/user/execute.ts';
import { timings } from '../../errors.ts';
import { stateMachine } from '../index.ts';
import { RealGroup } from '../real-group.test-support.ts';
import { TimeLimit } from './time-limit.ts';
import type { SlowCall } from './time-limit.ts';

const sleep = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
function forEver(): never {
  for (;;);
}
const runs: string[] = [];
const deep = (n: number): number => 1 + deep(n + 1);

const machine = stateMachine({
  name: 'wild',
  commands: {
    loop: (store) => (store.put('half', 1), forEver()),
    slow: (store) => (runs.push('slow'), sleep(100), store.put('slow', 1)),
    recurse: () => deep(0),
    throwLoop() {
      throw Object.defineProperty(new Error('no'), 'code', { get: forEver });
    },
    refuse() {
      throw new RangeError('too much');
    },
    flood(store) {
      for (let i = 0; i < 20; i += 1) store.put(`k${i}`, 'x'.repeat(100_000));
    },
  },
  queries: { spin: forEver },
});

async function groupWith(callTimeoutMs: number) {
  const group = await RealGroup.ofSize(1);
  onTestFinished(() => group.end());
  await group.startAll({ machine, callTimeoutMs });
  const client = group.client({ giveUpUs: waitMs * 1_000 });
  return { group, client, calls: client.machine(machine) };
}

test.each(['loop', 'spin', 'throwLoop'] as const)(
  '%s() gives its caller an error, and is logged',
  async (name) => {
    const { group, client, calls } = await groupWith(100);
    await expect(calls[name]()).rejects.toThrow(`TIME_LIMIT: ${name} was refused (limitMs 100).`);
    await group.noticed(new RegExp(`TIME_LIMIT: ${name}\\(\\) was refused`));
    await client.put('after', 1);
    expect((await client.list('')).entries).toMatchObject([{ key: 'after' }]);
  },
);

test('other requests pass the calls that wait for their whole time', async () => {
  const { client, calls } = await groupWith(200);
  await calls.refuse().catch(() => {});
  let ended = 0;
  const loops = [1, 2, 3].map(() => calls.loop().catch(() => (ended += 1)));
  await client.put('between', 1);
  expect(ended).toBeLessThan(3);
  await Promise.all(loops);
});

test('a function that is always slow is interrupted only once', async () => {
  const { calls } = await groupWith(60_000);
  for (let i = 0; i < 4; i += 1) await calls.slow();
  // On a busy machine, the first call may have been interrupted before it began.
  expect([4, 5]).toContain(runs.length);
});

test('a crash and an exceeded limit are logged, and a refusal is not', async () => {
  const { group, calls } = await groupWith(60_000);
  await expect(calls.refuse()).rejects.toMatchObject({ code: 'THREW' });
  await expect(calls.recurse()).rejects.toThrow('recurse changed nothing, because it threw RangeError');
  await expect(calls.flood()).rejects.toMatchObject({ code: 'WRITES_TOO_LARGE' });
  expect(group.notices.filter((line) => /\(\)/.test(line))).toEqual([
    expect.stringMatching(
      /recurse\(\) crashed at .*time-limit\.test\.ts\S*:\d+:\d+, and changed nothing: RangeError/,
    ),
    expect.stringContaining('WRITES_TOO_LARGE: flood() was refused'),
  ]);
});

test('a call that another replica has begun and not ended is refused without running', async () => {
  const told: SlowCall[] = [];
  const [first, next] = [0, 1].map(
    () =>
      new TimeLimit(20, {
        timings,
        tellPeers: (one) => told.push(one),
        hasPaused() {},
        wake() {},
        notice() {},
      }),
  ) as [TimeLimit, TimeLimit];
  let tries = 0;
  const call = { name: 'loop', identity: () => '1 1', run: () => ((tries += 1), forEver()) };
  const resultAt = (limit: TimeLimit) => {
    let results: readonly unknown[] = [];
    limit.turn(() => (results = limit.run([call])).length > 0);
    return results;
  };
  const refusal = [refused({ error: 'TIME_LIMIT', limitMs: 20 })];
  await expect.poll(() => resultAt(first)).toEqual(refusal);
  expect(told).toMatchObject([{ forMs: 20 }]);
  tries = 0;
  next.heard(told[0]!);
  await expect.poll(() => resultAt(next)).toEqual(refusal);
  expect(tries).toBe(0);
});

test.each([0, NaN, '3', 60_001])('callTimeoutMs %o is refused', async (callTimeoutMs) => {
  await expect(groupWith(callTimeoutMs as number)).rejects.toMatchObject({ code: 'BAD_CONFIGURATION' });
});
