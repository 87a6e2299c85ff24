/** What a program leaves on, or changes, in its thread must not reach the next run. */
import { executionAsyncId } from 'node:async_hooks';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { countLeaks } from '../program/leaks.ts';
import { scenario } from '../../../scenarios/author/define.ts';
import type { Scenario } from '../../../scenarios/author/scenario.ts';
import { inMacrotask } from '../../../scenarios/run/macrotask.ts';
import { runSeed, verifySeed } from '../../../scenarios/run/run-seed.ts';
import type { SeedResult } from '../../../scenarios/run/run-contract.ts';
import { services } from '../../../scenarios/services/services.ts';

let from = '';
let programs = 0;
beforeAll(() => void (from = mkdtempSync(join(tmpdir(), 'traces-'))));
afterAll(() => rmSync(from, { recursive: true }));

interface Run extends SeedResult {
  readonly lines: readonly string[];
}

/** A world of hosts with these programs. @param texts in CommonJS */
function worldOf(...texts: string[]): Scenario {
  const hosts = texts.map((text) => {
    // A thread reads each file only once.
    const file = `./program-${(programs += 1)}.cjs`;
    writeFileSync(join(from, file), text);
    return [
      `host-${programs}`,
      { run: file, ...(text.includes('process.exit') && { restartMs: 10 }) },
    ] as const;
  });
  const process = services(Object.fromEntries(hosts), { from });
  return scenario({ name: 'traces', nodes: hosts.length, durationMs: 200, properties: [], process });
}

async function runOf(...texts: string[]): Promise<Run> {
  const world = worldOf(...texts);
  const lines: string[] = [];
  const listener = { printed: ({ text }: { text?: unknown }) => void lines.push(String(text)) };
  const result = await inMacrotask(() => runSeed(world, 1, { listener, tellStory: false }));
  return { ...result, lines };
}

/** Hooks and contexts give each callback of a promise a number. */
async function areHooksOn(): Promise<boolean> {
  const before = executionAsyncId();
  await null;
  return executionAsyncId() !== before;
}

test('async hooks and contexts end with their program, and with the run', async () => {
  const before = await areHooksOn();
  const { lines } = await runOf(`
    const { AsyncLocalStorage, createHook } = require('node:async_hooks');
    new AsyncLocalStorage().enterWith('context');
    let heard = 0;
    createHook({ init: () => void (heard += 1) }).enable();
    (async () => { await null; console.log(heard < 20); process.exit(0); })();`);
  expect(lines.length).toBeGreaterThan(5);
  expect(new Set(lines)).toEqual(new Set(['true']));
  expect(countLeaks()).toBe(0);
  expect(await areHooksOn()).toBe(before);
});

test('a hook hears only its own program, and an error in it ends only that', async () => {
  const { findings, lines } = await runOf(
    `let heard = 0;
     const hook = { init() { if ((heard += 1) > 100) throw new Error('too many'); } };
     require('node:async_hooks').createHook(hook).enable();
     setTimeout(() => console.log(heard < 20), 150);`,
    `(async () => { for (let i = 0; i < 1_000; i += 1) await null; console.log('done'); })();`,
  );
  expect(findings).toEqual([]);
  expect(lines).toEqual(['done', 'true']);
  const failing = await runOf(
    `require('node:async_hooks').createHook({ init() { throw new Error('a mistake'); } }).enable();
     Promise.resolve().then(() => console.log('goes on'));`,
  );
  expect(new Set(failing.lines)).toEqual(new Set(['Uncaught Error: a mistake']));
});

const changes = `
  const { EventEmitter } = require('node:events');
  const util = require('node:util');
  const found = [Promise.delay, [].last, [].first, EventEmitter.prototype.emit.isWrapped, util.extra, 'x'.big];
  console.log(found.map((one) => typeof one).join(), EventEmitter.defaultMaxListeners, Object.isFrozen(Object.prototype));
  Promise.delay ??= (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  Array.prototype.last = function () { return this.at(-1); };
  Object.defineProperty(Array.prototype, 'first', { value() { return this[0]; } });
  delete String.prototype.big;
  const { emit } = EventEmitter.prototype;
  EventEmitter.prototype.emit = Object.assign(function (...args) { return emit.apply(this, args); }, { isWrapped: true });
  util.extra = 1;
  EventEmitter.defaultMaxListeners = 77;
  Object.freeze(Object.prototype);
  Promise.delay(50).then(() => console.log([1, 2].last(), [1, 2].first(), util.extra, EventEmitter.defaultMaxListeners));`;

test('each program has its own changes of classes, modules and settings, and later runs have none of them', async () => {
  const asNew = 'undefined,undefined,undefined,undefined,undefined,function 10 false';
  for (let run = 1; run <= 2; run += 1) {
    const { findings, lines } = await runOf(changes, changes);
    expect(findings).toEqual([]);
    expect(lines).toEqual([asNew, asNew, '2 1 1 77', '2 1 1 77']);
  }
  expect(['last' in Array.prototype, 'first' in Array.prototype, 'big' in String.prototype]).toEqual([
    false,
    false,
    true,
  ]);
});

test('symbols, getters and final properties of classes change as on Node, for one program and one run', async () => {
  const text = `
    const [one, two] = [Symbol.for('one'), Symbol.for('two')];
    console.log(one in Promise.prototype, two in Promise.prototype, new Map().size);
    Promise.prototype[one] = 1;
    Object.defineProperties(Promise.prototype, { [two]: { value: 2 } });
    Object.defineProperty(Map.prototype, 'size', { get: () => 3 });
    Object.defineProperty(Promise, 'prototype', { writable: false });
    try { Object.defineProperty(Promise, 'wrong', undefined); } catch ({ message }) { console.log(message); }
    setTimeout(() => console.log(Promise.prototype[one], Promise.prototype[two], new Map().size), 10);`;
  const refusal = 'Property description must be an object: undefined';
  for (let run = 1; run <= 2; run += 1) {
    const { findings, lines } = await runOf(text, text);
    expect(findings).toEqual([]);
    expect([...lines].sort()).toEqual(['1 2 3', '1 2 3', refusal, refusal, 'false false 0', 'false false 0']);
  }
});

test('what other code of the thread has changed stays', async () => {
  const prototype = Array.prototype as { second?: () => unknown };
  try {
    prototype.second = () => 2;
    const { lines } = await runOf(`console.log([].second());`);
    expect(lines).toEqual(['2']);
    expect(prototype.second()).toBe(2);
  } finally {
    delete prototype.second;
  }
});

test('a change that a program makes later is undone after the run; a violation of other hosts is then in doubt', async () => {
  const late = `setTimeout(() => { Array.prototype.late = 1; }, 10);`;
  const victim = `setTimeout(() => { if ([].late) throw new Error('too late'); }, 100);`;
  const disturbed = await runOf(late, victim);
  expect(disturbed.findings).toEqual([]);
  expect(disturbed.undecided).toEqual([
    {
      property: 'process-alive',
      message: expect.stringMatching(/a program changed Array\.prototype\.late .*too late/) as string,
    },
  ]);
  expect('late' in Array.prototype).toBe(false);
  expect((await runOf(victim)).findings).toEqual([]);
});

test('a violation is not in doubt because a program allowed more listeners while it ran', async () => {
  const late = `setTimeout(() => { require('node:events').defaultMaxListeners = 50; }, 10);`;
  const failing = `setTimeout(() => { throw new Error('a mistake'); }, 100);`;
  const { findings, undecided } = await runOf(late, failing);
  expect(findings).toHaveLength(1);
  expect(undecided).toEqual([]);
});

test('a late change of one program stays, although another program has its own', async () => {
  const early = `Promise.delay = 'early'; setInterval(() => {}, 5);`;
  const late = `
    setTimeout(() => { Promise.delay = 'late'; }, 10);
    setTimeout(() => console.log(Promise.delay), 100);`;
  expect((await runOf(early, late)).lines).toEqual(['late']);
  expect('delay' in Promise).toBe(false);
});

test('a late change does not make a run look as if it depended on more than its seed', async () => {
  const world = worldOf(`setTimeout(() => {
    if (![].late) setTimeout(() => {}, 20);
    Array.prototype.late = 1;
  }, 10);`);
  expect(await inMacrotask(() => verifySeed(world, 1))).toEqual({ same: true });
});

test('each run gets the warnings that Node gives once in a process', async () => {
  const text = `
    const old = require('node:util').deprecate(() => {}, 'old() is deprecated', 'OLD');
    old();
    old();
    new Buffer(1);`;
  const warning = 'DeprecationWarning: old() is deprecated';
  expect([(await runOf(text)).lines, (await runOf(text)).lines]).toEqual([[warning], [warning]]);
});

test('memory behind a short buffer has only what the program wrote', async () => {
  const text = `
    const [first, second] = ['first', 'second', 'ü'.repeat(5_000)].map((text) => Buffer.from(text));
    const { buffer, byteOffset } = second;
    console.log(buffer.byteLength, byteOffset - first.byteOffset, Buffer.from(buffer).toString('latin1').replace(/\\0+/g, ' '));
    console.log(Buffer.from('Zm9v', 'base64').toString(), Buffer.from('4', 'hex').length, Buffer.from('').length);
    try { Buffer.from('a', 'wrong'); } catch ({ code }) { console.log(code); }`;
  const runs = [await runOf(text), await runOf(text)];
  for (const { lines } of runs)
    expect(lines).toEqual(['8192 8 first second ', 'foo 0 0', 'ERR_UNKNOWN_ENCODING']);
});
