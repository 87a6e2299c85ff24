/**
 * What a program changes in the classes and settings of its thread reaches no other host, and no later run.
 */
import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { folderWith, runHosts } from '../harness.test-support.ts';
import type { Run } from '../harness.test-support.ts';
import { expectSameAsNode } from '../same-as-node.test-support.ts';

/** Runs each text on a host of its own, as CommonJS. */
function runOf(...texts: string[]): Promise<Run> {
  const folder = folderWith(Object.fromEntries(texts.map((text, i) => [`${i}.cjs`, text])));
  return runHosts(folder, Object.fromEntries(texts.map((_, i) => [`host-${i}`, `${i}.cjs`])), {
    durationMs: 200,
  });
}

/** Runs `program.mjs` on two hosts, with two seeds. */
async function linesOfTwoRuns(folder: string): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const seed of [1, 2])
    lines.push(...(await runHosts(folder, { one: 'program.mjs', other: 'program.mjs' }, { seed })).lines);
  return lines;
}

/** Changes all state that programs of one thread could share, and prints the state that it found. */
const program = `
  import channels from 'node:diagnostics_channel';
  import { EventEmitter } from 'node:events';
  import { inspect } from 'node:util';
  import './old-code.cjs';
  const heard = [];
  channels.subscribe('orders', (order, name) => heard.push(name + ' ' + order));
  channels.tracingChannel('work').subscribe({ start: () => heard.push('work') });
  channels.tracingChannel('work').traceSync(() => channels.channel('orders').publish(1));
  console.log(heard.join(), typeof mark, EventEmitter.defaultMaxListeners, inspect.defaultOptions.depth, Error.stackTraceLimit);
  globalThis.mark = 1;
  EventEmitter.defaultMaxListeners = 99;
  inspect.defaultOptions.depth = 99;
  Error.stackTraceLimit = 99;
  setTimeout(() => console.log(Error.stackTraceLimit, undeclared), 10);`;
const oldCode = `undeclared = typeof undeclared;`;

test('programs share no state with other hosts or earlier runs', async () => {
  const folder = folderWith({ 'program.mjs': program, 'old-code.cjs': oldCode });
  const { stackTraceLimit } = Error;
  const first = `work,orders 1 undefined 10 ${inspect.defaultOptions.depth} 10`;
  const lines = await linesOfTwoRuns(folder);
  expect(lines.filter((line) => line !== '99 undefined')).toEqual([first, first, first, first]);
  expect(lines.filter((line) => line === '99 undefined')).toHaveLength(4);
  expect(Error.stackTraceLimit).toBe(stackTraceLimit);
});

test.each([
  ['a new name', 'Array.prototype.last = 1', `'last' in Array.prototype`],
  [
    'a new symbol',
    `Promise.prototype[Symbol('mark')] = 1`,
    'Object.getOwnPropertySymbols(Promise.prototype).length > 1',
  ],
  [
    'a definition',
    `Object.defineProperty(Map.prototype, 'last', { value: 1 })`,
    `Object.hasOwn(Map.prototype, 'last')`,
  ],
  ['another method', 'Set.prototype.has = () => true', 'new Set().has(1)'],
  ['a method less', 'delete Array.prototype.flat', '[].flat === undefined'],
  ['a getter less', 'delete Object.prototype.__proto__', '({}).__proto__ === undefined'],
])('no other program sees a change of a shared class: %s', async (_, change, isChanged) => {
  const print = `console.log(${isChanged})`;
  const lines = await linesOfTwoRuns(
    folderWith({ 'program.mjs': `${print}; ${change}; setTimeout(() => ${print}, 10);` }),
  );
  const ofRun = ['false', 'false', 'true', 'true'];
  expect(lines).toEqual([...ofRun, ...ofRun]);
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
    const { lines } = await runOf(changes, changes);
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
    const { lines } = await runOf(text, text);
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

test('a late change of one program stays, although another program has its own', async () => {
  const early = `Promise.delay = 'early'; setInterval(() => {}, 5);`;
  const late = `
    setTimeout(() => { Promise.delay = 'late'; }, 10);
    setTimeout(() => console.log(Promise.delay), 100);`;
  expect((await runOf(early, late)).lines).toEqual(['late']);
  expect('delay' in Promise).toBe(false);
});

test('what one program changes in parts of Node and JavaScript, no later one sees', async () => {
  const program = `
    const { SourceMap } = require('node:module');
    const os = require('node:os');
    const performance = require('node:perf_hooks');
    const { getPrototypeOf } = Object;
    const histogram = getPrototypeOf(performance.createHistogram());
    const places = {
      sourceMaps: SourceMap.prototype, os: os.constants, signals: os.constants.signals, features: process.features,
      constants: require('node:constants'), performance: performance.constants, histogram, histograms: getPrototypeOf(histogram),
      WebAssembly, memories: WebAssembly.Memory.prototype,
    };
    const changed = () => Object.keys(places).filter((name) => places[name].mine !== undefined);
    console.log('before', changed());
    for (const place of Object.values(places)) place.mine = 1;
    console.log('after', changed());`;
  const lines = await expectSameAsNode(program, 'program.cjs');
  expect(lines[0]).toBe('before []');
  expect((await runOf(program)).lines).toEqual(lines);
});

test('a change of the classes behind UDP sockets and lookups stays with its program', async () => {
  const folder = folderWith({
    'program.mjs': `
      import dgram from 'node:dgram';
      import dns from 'node:dns';
      const socket = dgram.createSocket('udp4');
      const { handle } = socket[Object.getOwnPropertySymbols(socket).find((key) => socket[key]?.handle)];
      const prototypes = [handle, dns.lookup('localhost', () => {})].map(Object.getPrototypeOf);
      const marks = () => prototypes.map((one) => one.mark === process.env.HOSTNAME || typeof one.mark).join();
      console.log(marks(), handle.owner === socket);
      for (const one of prototypes) one.mark = process.env.HOSTNAME;
      setTimeout(() => console.log(marks()), 10);`,
  });
  const lines = await linesOfTwoRuns(folder);
  expect(lines.filter((line) => line.endsWith('undefined,undefined true'))).toHaveLength(4);
  expect(lines.filter((line) => line.endsWith('true,true'))).toHaveLength(4);
});
