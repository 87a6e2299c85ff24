/** Threads where Node cannot be the reference: races, faults and refusals. */
import { namedNode } from '../../program/seen-node.ts';
import { expect, test } from 'vitest';
import { crash, powerCut } from '../../../faults/nemesis/crashes.ts';
import { runProgram } from '../../harness.test-support.ts';
import type { Host, Run, RunOptions } from '../../harness.test-support.ts';
import { countLeaks } from '../../program/leaks.ts';

/** @param text a program that starts its own file as a thread with `start` */
function run(text: string, options: RunOptions & Partial<Host> = {}): Promise<Run> {
  const head = `import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads'; const start = (workerData) => new Worker(new URL(import.meta.url), { workerData }); const shared = workerData ?? new Int32Array(new SharedArrayBuffer(8));`;
  return runProgram(head + text, { durationMs: 1_000, ...options });
}

test('on Node 20, the transfer of a short buffer copies it, because other buffers use the same memory', async () => {
  const text = `
    for (const given of ['abc', [97, 98, 99]]) {
      const [sent, kept] = [Buffer.from(given), Buffer.from(given)];
      new MessageChannel().port1.postMessage(sent, [sent.buffer]);
      console.log(String(sent), String(kept));
    }`;
  expect((await run(text, { node: namedNode('20') })).lines).toEqual(['abc abc', 'abc abc']);
});

test('some seeds find a lost update between two threads, and none does with an atomic addition', async () => {
  const sumsOf = async (add: string): Promise<readonly string[]> => {
    const text = `
      if (isMainThread) {
        start(shared); start(shared);
        process.on('exit', () => console.log(shared[0]));
      } else {
        const before = shared[0];
        setTimeout(() => ${add}, 10);
      }`;
    const sums = new Set<string>();
    for (let seed = 1; seed <= 12; seed += 1) sums.add((await run(text, { seed })).lines.join());
    return [...sums].sort();
  };
  expect(await sumsOf('(shared[0] = before + 1)')).toEqual(['1', '2']);
  expect(await sumsOf('Atomics.add(shared, 0, 1)')).toEqual(['2']);
});

/** The thread writes to the disk, so that it shows even if nobody hears it. */
const beating = (end: string): string => `
  import { appendFileSync, existsSync, readFileSync } from 'node:fs';
  const beats = () => (existsSync('/tmp/beats') ? readFileSync('/tmp/beats').length : 0);
  if (isMainThread) {
    const before = beats();
    setTimeout(() => {
      console.log(beats() === before ? 'alone' : 'an old thread runs', start().threadId);
      ${end}
    }, 100);
  } else setInterval(() => appendFileSync('/tmp/beats', '.'), 20);`;

test('a crash of the host ends the threads, and leaves nothing for the next run', async () => {
  const faults = [crash, powerCut].map((fault, i) => ({
    fault,
    hosts: ['program'],
    atMs: 300 + 400 * i,
    forMs: 100,
  }));
  const first = await run(beating(''), { faults });
  expect(first.lines.length).toBeGreaterThan(1);
  expect([...new Set(first.lines)]).toEqual(['alone 1']);
  expect(countLeaks()).toBe(0);
  expect(await run(beating(''), { faults })).toEqual(first);
});

test('the end of a program ends its threads, and it starts again without them', async () => {
  const { lines } = await run(beating('setTimeout(() => process.exit(1), 100);'), { restartMs: 50 });
  expect(lines.length).toBeGreaterThan(1);
  expect([...new Set(lines)]).toEqual(['alone 1']);
});

test('an error of a thread that its parent does not hear is a failure of the program', async () => {
  await expect(run(`if (isMainThread) start(); else throw new Error('no ink');`)).rejects.toThrow('no ink');
});

test('the result of a thread that computes for a while comes after that time', async () => {
  const text = `
    if (isMainThread) {
      start().on('message', console.log);
      setTimeout(() => console.log('meanwhile'), 200);
    } else {
      for (const end = Date.now() + 400; Date.now() < end; );
      parentPort.postMessage('result');
    }`;
  expect((await run(text)).lines).toEqual(['meanwhile', 'result']);
});

/** The program's reaction to the error must not count as a violation. */
const waits = 'try { start(shared); Atomics.wait(shared, 0, 0, 5_000); } catch { process.exit(1); }';
const refused: { readonly [why: string]: string } = {
  'another thread needs its promises to run': `
    if (isMainThread) { ${waits} } else { await null; Atomics.notify(shared, 0); }`,
  'another thread may need the network': `import { createServer } from 'node:net';
    if (isMainThread) { ${waits} } else createServer(() => Atomics.notify(shared, 0)).listen(80);`,
  'another thread is inside a wait of its own': `
    if (isMainThread) { ${waits} } else { Atomics.notify(shared, 0); Atomics.wait(shared, 1, 0); }`,
  'no thread is left that could end it': `
    if (isMainThread) start(shared); else Atomics.wait(shared, 0, 0);`,
  'the other threads went on for a long time': `
    if (isMainThread) { start(shared); setInterval(() => {}, 1); } else Atomics.wait(shared, 0, 0);`,
};

test.each(Object.entries(refused))('a wait ends the run without a verdict if %s', async (why, text) => {
  const place = String.raw`Atomics\.wait in (the main thread|thread 1) of program \(.*program\.mjs:2\)`;
  await expect(run(text)).rejects.toMatchObject({
    code: 'UNSUPPORTED',
    message: expect.stringMatching(new RegExp(`${place} cannot be simulated: ${why}`)) as string,
    next: expect.stringContaining('Atomics.waitAsync') as string,
  });
});

test('if it is pino that waits, the advice is about its transport', async () => {
  const text = `import pino from 'pino';
    await null; pino({ transport: { target: 'pino/file' } }).fatal('no database');`;
  await expect(run(text)).rejects.toMatchObject({
    code: 'UNSUPPORTED',
    next: expect.stringContaining('without a transport') as string,
  });
});
