import assert from 'node:assert';
import { describe, expect, test } from 'vitest';
import { uncheckedIn } from '../../../../reports/result/unchecked.ts';
import type { ExactFault, Property } from '../../../backends/index.ts';
import {
  allDone,
  atMostHolders,
  atMostOnce,
  checkNotes,
  exactly,
  inOrder,
  inSequence,
  nothingLost,
} from '../../../backends/index.ts';
import { noting, resultOf } from './noting.test-support.ts';

type Programs = string | { readonly [file: string]: string };

async function run(property: Property, programs: Programs, faults?: readonly ExactFault[]) {
  const world = noting(typeof programs === 'string' ? { 'a.js': programs } : programs, [property]);
  return resultOf(faults === undefined ? world : exactly(world, { servers: 2, untilMs: 5_000, faults }));
}

/** The rule that was broken, or `held`, `undecided` or `unchecked`. */
async function verdict(...given: Parameters<typeof run>): Promise<string | undefined> {
  const result = await run(...given);
  if (result.undecided.length > 0) return 'undecided';
  return result.findings[0]?.rule ?? (uncheckedIn(result).length > 0 ? 'unchecked' : 'held');
}

describe('allDone', () => {
  const worker = (ms: number): string =>
    `record('accepted', { job: 7 }); await sleep(${ms}); record('done', { job: '7', by: 'a' });`;

  test('waits for minutes, and no longer than it must', async () => {
    const { findings, virtualUs } = await run(allDone(), worker(150_000));
    expect([findings, Math.floor(virtualUs / 1e6)]).toEqual([[], 150]);
    expect(await verdict(allDone({ settleMs: 60_000 }), worker(150_000))).toBe('never-done');
  });

  test('names the job, and a note that may be meant', async () => {
    const { findings } = await run(
      allDone(),
      `record('accepted', { order: 7 }); record('Done', { order: 7 });`,
    );
    expect(findings).toMatchObject([
      {
        about: { order: '7' },
        details: [expect.any(String), "No note 'done' came. These did: Done, accepted. Did you mean 'Done'?"],
      },
    ]);
  });

  test.each([
    ['done comes first', `record('done', { id: 1 }); record('accepted', { id: 1 });`, 'held'],
    ['no note comes', ``, 'unchecked'],
    [
      'a note names no job',
      `record('accepted', { job: 1 }); record('done', { order: 1, by: 2 });`,
      'undecided',
    ],
    [
      'a service accepts jobs for ever',
      `for (let job = 0; ; job++) { record('accepted', { job }); sleep(3000).then(() => record('done', { job })); await sleep(1000); }`,
      'held',
    ],
    [
      'a backlog is still shrinking',
      `for (let job = 0; job < 99; job++) record('accepted', { job });
       for (let job = 0; job < 99; job++) { await sleep(10_000); record('done', { job }); }`,
      'undecided',
    ],
  ])('%s', async (_, program, expected) => expect(await verdict(allDone(), program)).toBe(expected));
});

test('atMostOnce finds a job that comes again after a minute', async () => {
  const twice = (job: number): string =>
    `record('done', { job: 1 }); await sleep(60_000); record('done', { job: ${job} });`;
  expect(await verdict(atMostOnce(), twice(1))).toBe('twice');
  expect(await verdict(atMostOnce(), twice(2))).toBe('held');
});

describe('inOrder', () => {
  test.each([
    [`[['a', 1], ['b', 5], ['a', 3], ['a', 1]]`, 'held'],
    [`[['a', 1], ['a', 3], ['a', 2]]`, 'out-of-order'],
  ])('numbers %s', async (jobs, expected) => {
    expect(await verdict(inOrder(), `for (const [key, n] of ${jobs}) record('done', { key, n });`)).toBe(
      expected,
    );
  });

  test.each([
    ['shift', 'held'],
    ['pop', 'out-of-order'],
  ])('a queue that takes jobs with %s, and acknowledges them late', async (take, expected) => {
    const programs = {
      'a.js': `import { createServer } from 'node:http'; const jobs = [];
        createServer(async ({ url }, response) => { jobs.push(url.slice(1)); await sleep(Math.random() * 300); response.end(); }).listen(80);
        await sleep(5000); while (jobs.length > 0) record('done', { job: jobs.${take}() });`,
      'client.js': `export const call = async ({ job }) => { await fetch('http://a/' + job); record('accepted', { job }); };`,
    };
    expect(await verdict(inOrder(), programs)).toBe(expected);
  });

  const inRequest = "record('accepted', { job })";
  test.each([
    ['shift', inRequest, '', 'held'],
    ['shift', inRequest, '.catch(() => {})', 'held'],
    ['shift', 'stored.push(job)', '', 'held'],
    ['pop', inRequest, '', 'out-of-order'],
  ])(
    'a job that is accepted after its call has timed out: %s, %s%s',
    async (take, accept, caught, expected) => {
      const programs = {
        'a.js': `import { createServer } from 'node:http'; const jobs = []; const stored = [];
        createServer(async (_, response) => {
          const job = 'job-' + jobs.length;
          await sleep(jobs.push(job) % 4 === 1 ? 600 : 1); ${accept}; await sleep(20); response.end();
        }).listen(80);
        setInterval(() => stored.splice(0).forEach((job) => ${inRequest}), 10);
        await sleep(3000); while (jobs.length > 0) record('done', { job: jobs.${take}() });`,
        'client.js': `export const call = async () => { await fetch('http://a/', { signal: AbortSignal.timeout(100) })${caught}; };`,
      };
      expect(await verdict(inOrder({ settleMs: 2_000 }), programs)).toBe(expected);
    },
  );
});

test.each([
  ['4, 5, 6', {}, 'held'],
  ['4, 6', {}, 'gap'],
  ['4, 5, 4', {}, 'twice'],
  ['4, 5, 4, 6', { repeats: true }, 'held'],
  ['4, 3', {}, 'out-of-order'],
  ['4', {}, 'unchecked'],
])('inSequence: %s %o', async (numbers, options, expected) => {
  const program = `for (const n of [${numbers}]) for (const key of 'xy') record('received', { key, n });`;
  expect(await verdict(inSequence(options), { 'a.js': program, 'b.js': program })).toBe(expected);
});

describe('atMostHolders', () => {
  const holds = (fromMs: number, forMs: number): string =>
    `await sleep(${fromMs}); record('acquired', { key: 'k' }); await sleep(${forMs}); record('released', { key: 'k' });`;
  const both = (forMs: number) => ({ 'a.js': holds(0, forMs), 'b.js': holds(1_000, 100) });
  const pause: ExactFault = { fault: 'pause', hosts: ['a'], atMs: 200, forMs: 2_000 };

  test('counts the holders of a key', async () => {
    expect(await verdict(atMostHolders(1), both(500))).toBe('held');
    expect(await verdict(atMostHolders(1), both(1_500))).toBe('too-many');
    expect(await verdict(atMostHolders(2), both(1_500))).toBe('held');
  });

  test('a holder that has ended holds no more', async () => {
    const crash: ExactFault = { fault: 'crash', hosts: ['a'], atMs: 200, forMs: 3_000 };
    expect(await verdict(atMostHolders(), both(1_500), [crash])).toBe('held');
    const parent = `import { fork } from 'node:child_process'; const child = fork('./holder.js'); await sleep(700); child.kill('SIGKILL'); await sleep(9000);`;
    expect(await verdict(atMostHolders(), { ...both(0), 'a.js': parent, 'holder.js': holds(0, 5_000) })).toBe(
      'held',
    );
  });

  test('a paused holder counts if it wakes up', async () => {
    expect(await verdict(atMostHolders(), both(500), [pause])).toBe('paused-holder');
    expect(await verdict(atMostHolders(1, { exceptPaused: true }), both(500), [pause])).toBe('held');
    const crash: ExactFault = { fault: 'crash', hosts: ['a'], atMs: 1_500, forMs: 3_000 };
    expect(await verdict(atMostHolders(), both(500), [pause, crash])).toBe('held');
  });
});

describe('nothingLost', () => {
  const store = (write: string): string => `import fs from 'node:fs';
    fs.appendFileSync('ids', ''); const ids = fs.readFileSync('ids', 'utf8').split(' ').slice(1);
    record('listed', { ids });
    if (ids.length < 2) { const id = ids.length + 1; ${write} record('stored', { id }); await sleep(100); process.exit(1); }`;

  test('a service must list what was stored before it started', async () => {
    expect(await verdict(nothingLost(), store(`fs.appendFileSync('ids', ' ' + id);`))).toBe('held');
    expect(
      await verdict(nothingLost(), store(`sleep(500).then(() => fs.appendFileSync('ids', ' ' + id));`)),
    ).toBe('lost');
    expect(await verdict(nothingLost(), store(`record('removing', { id });`))).toBe('unchecked');
  });

  test('a power cut may be excused, also one of a host that is down', async () => {
    const programs = { 'a.js': store(`fs.appendFileSync('ids', ' ' + id);`), 'b.js': '' };
    const faults = [
      { fault: 'crash', hosts: ['a'], atMs: 50, forMs: 500 },
      { fault: 'power-cut', hosts: ['a'], atMs: 60, forMs: 500 },
    ];
    expect(await verdict(nothingLost(), programs, faults)).toBe('lost-after-power-cut');
    expect(await verdict(nothingLost({ exceptPowerCuts: true }), programs, faults)).toBe('unchecked');
  });

  test.each([
    ['[...ids]', 'held'],
    ['ids.slice(-3)', 'lost'],
  ])('a client must list what was stored before its call: %s', async (list, expected) => {
    const programs = {
      'a.js': `import { createServer } from 'node:http'; const ids = [];
        createServer(async ({ url }, response) => {
          const list = ${list}; ids.push(url.slice(1)); await sleep(Math.random() * 200); response.end(JSON.stringify(list));
        }).listen(80);`,
      'client.js': `export async function call({ job }) {
        record('listed', { ids: await (await fetch('http://a/' + job)).json() }); record('stored', { job });
      }`,
    };
    expect(await verdict(nothingLost(), programs)).toBe(expected);
  });
});

describe('checkNotes', () => {
  const program = `record('paid', { order: 1, left: 5 }); await sleep(50_000); record('paid', { order: 2, left: -1 });`;

  test('an assertion or fail() is a violation, and end may wait', async () => {
    const each = checkNotes('no-debt', { each: ({ fields }) => assert(fields['left'] > 5, 'too little') });
    expect((await run(each, program)).findings).toMatchObject([{ rule: 'each', message: 'too little' }]);
    const count = (n: number) =>
      checkNotes('count', { end: (all, fail) => all.length === n || fail('no', all[0]!) });
    expect(await verdict(count(2), program)).toBe('held');
    expect((await run(count(3), program)).findings).toMatchObject([
      { evidence: [{ text: 'recorded paid: order 1, left 5' }] },
    ]);
  });

  test('a mistake in the check is no violation', async () => {
    const typo = checkNotes('typo', { each: ({ fields }) => fields['order'].id.length });
    await expect(run(typo, program)).rejects.toMatchObject({ code: 'BAD_SCENARIO' });
    await expect(run(checkNotes('late', { each: async () => {} }), program)).rejects.toThrow(
      'returned a promise',
    );
  });
});

test('wrong options are refused', () => {
  expect(() => allDone({ acepted: 'x' } as never)).toThrow('there is no option "acepted"');
  expect(() => atMostOnce('done' as never)).toThrow('it takes an object of options');
  expect(() => inOrder({ per: [] })).toThrow('per is []');
  expect(() => atMostHolders(0)).toThrow('the limit is 0');
  expect(() => checkNotes('empty', {})).toThrow('it checks nothing');
  expect([allDone().id, allDone({ done: 'mail sent' }).id]).toEqual(['all-done', 'all-done-mail-sent']);
});

describe('ids that are objects', () => {
  const done = (...ids: readonly string[]): string =>
    `class Id { #n; constructor(n) { this.#n = n; } }
    const deep = (n) => JSON.parse('['.repeat(9) + n + ']'.repeat(9));
    for (const job of [${ids.join()}]) record('done', { job });`;

  test.each([
    ['bytes', done('Uint8Array.of(1).buffer', 'Uint8Array.of(2).buffer'), 'held'],
    ['fields in another order', done('{ a: 1, b: 2 }', '{ b: 2, a: 1 }'), 'twice'],
    ['private fields', done('new Id(1)', 'new Id(2)'), 'undecided'],
    ['a difference below the depth of a note', done('deep(1)', 'deep(2)'), 'undecided'],
  ])('%s', async (_, program, expected) => {
    expect(await verdict(atMostOnce({ settleMs: 1 }), program)).toBe(expected);
  });
});
