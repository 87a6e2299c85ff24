import { expect, test } from 'vitest';
import { timelineSentence } from '../../../reports/timeline/step.ts';
import {
  atMostHolders,
  inMacrotask,
  lockProperties,
  redis,
  runSeed,
  scenario,
  services,
} from '../../../scenarios/backends/index.ts';
import { compareWithTrace } from './compare.test-support.ts';
import { timelineOfLock } from './locks.test-support.ts';
import { projectWith } from './project.test-support.ts';

test('a timeline has each write of a script to the key of a lock, also one that only sets its expiry', async () => {
  const steps = await timelineOfLock(
    () => redis(),
    `import Redis from 'ioredis';
    const client = new Redis({ host: 'store' });
    const run = (command, value) => client.eval('return redis.call(' + command + ')', 1, 'mutex:7', value);
    const take = (owner) => run('"SET", KEYS[1], ARGV[1], "NX", "PX", 60000', owner);
    // The last write before the note is not that of the lock.
    const acquire = async (owner) => (await take(owner), client.incr('tokens'));
    const meddle = async () => {
      await run('"PEXPIRE", KEYS[1], ARGV[1]', 50000);
      await run('"DEL", KEYS[1]', 'anyway');
    };
    const writeOther = (name) => client.set('orders:' + name, 1);`,
  );
  expect(
    steps.flatMap((step) => /^store answered (\w+).* mutex:7 (\w+) →/.exec(step)?.slice(1).join(' ') ?? []),
  ).toEqual(['first first', 'third 50000', 'third anyway', 'second second']);
});

test('a response that comes between the second grant of a lock and its report is not called missing', async () => {
  const client = `
    import { setTimeout as sleep } from 'node:timers/promises';
    import Redis from 'ioredis';
    import { lock } from 'stormglass/notes';
    const client = new Redis({ host: 'redis' });
    const acquire = async () => (await client.set('mutex', 1), lock.acquired('orders', { ttlMs: 60_000 }));`;
  const from = projectWith({
    // The double grant is certain only when the first holder shows that it still held the lock.
    'first.mjs': `${client} await acquire(); await sleep(3_000); lock.releasing('orders');`,
    'second.mjs': `${client} await sleep(1_500); await acquire(); await sleep(50); await client.rpush('mark1x1x', 1);`,
    'waiter.mjs': `${client} await client.blpop('mark1x1x', 0);`,
  });
  const all = { redis: redis(), first: './first.mjs', second: './second.mjs', waiter: './waiter.mjs' };
  const process = services(all, { from });
  const staged = scenario({
    name: 'late',
    durationMs: 4_000,
    process,
    faults: [],
    properties: lockProperties,
  });
  expect((await compareWithTrace(staged, 1)).wrong).toEqual([]);
  const { timeline = [] } = await inMacrotask(() => runSeed(staged, 1));
  expect(timeline.map(({ text }) => text).join('\n')).toMatch(
    /mark1x1x 0, and answered it later, at 1\.\d+ s/,
  );
});

/** Runs the program on one host, where it starts two copies of itself. */
async function onOneHost(start: string, work: string, properties = lockProperties) {
  const box = `
    import { fork } from 'node:child_process';
    import { setTimeout as sleep } from 'node:timers/promises';
    import { isMainThread, Worker } from 'node:worker_threads';
    import { lock, record } from 'stormglass/notes';
    if (isMainThread && process.send === undefined) for (const _ of [1, 2]) ${start};
    else { ${work} }`;
  const process = services({ redis: redis(), box: './box.mjs' }, { from: projectWith({ 'box.mjs': box }) });
  const staged = scenario({ name: 'one-host', durationMs: 2_000, process, faults: [], properties });
  const { findings, timeline = [] } = await inMacrotask(() => runSeed(staged, 1));
  return {
    finding: findings[0]!,
    steps: timeline.map((step) => timelineSentence(step, staged.plan(1).world)),
  };
}

const hold = `lock.acquired('orders', { ttlMs: Infinity }); await sleep(500); lock.releasing('orders');`;

test.each([
  ['pid', "fork('./box.mjs')"],
  ['thread', "new Worker('./box.mjs')"],
])('two holders on one host are told apart by their %s', async (kind, start) => {
  const { finding, steps } = await onOneHost(start, hold);
  const [second, first] = finding.message.match(new RegExp(String.raw`box \(${kind} \d+\)`, 'g'))!;
  expect(first).not.toBe(second);
  expect(steps).toEqual([`${first} acquired lock orders`, `${second} acquired lock orders`]);
});

test('the requests of two processes of a host have their names, and are not folded together', async () => {
  const { finding, steps } = await onOneHost(
    "fork('./box.mjs')",
    `const client = new (await import('ioredis')).Redis({ host: 'redis' });
    for (let i = 0; i < 4; i += 1) await client.get('stock');
    record('acquired');
    await sleep(500);
    record('released');`,
    [atMostHolders(1)],
  );
  const names = finding.message.match(/box \(pid \d+\)/g)!;
  expect(new Set(names).size).toBe(2);
  // The last response of the second holder led to the violation, so it has a step of its own.
  const polls = steps.flatMap(
    (step) => /^redis answered (.*): GET stock → nil\. Again [23] times/.exec(step)?.[1] ?? [],
  );
  expect(polls.toSorted()).toEqual(names.toSorted());
});
