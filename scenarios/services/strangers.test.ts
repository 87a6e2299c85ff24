import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { scenario } from '../author/define.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { runSeed } from '../run/run-seed.ts';
import { services } from './services.ts';

const from = mkdtempSync(join(tmpdir(), 'strangers-'));
afterAll(() => rmSync(from, { recursive: true }));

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
  writeFileSync(join(from, 'program.mjs'), program);
  writeFileSync(join(from, 'old-code.cjs'), oldCode);
  const world = scenario({
    name: 'strangers',
    durationMs: 100,
    properties: [],
    process: services({ program: { run: './program.mjs', replicas: 2 } }, { from }),
  });
  const lines: unknown[] = [];
  const listener = { printed: ({ text }: { text?: unknown }) => void lines.push(text) };
  const { stackTraceLimit } = Error;
  const first = `work,orders 1 undefined 10 ${inspect.defaultOptions.depth} 10`;
  for (const seed of [1, 2]) await inMacrotask(() => runSeed(world, seed, { listener }));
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
])('no other program sees a change of a shared class: %s', async (kind, change, isChanged) => {
  const run = `./${kind.replaceAll(' ', '-')}.mjs`;
  const emit = `console.log(${isChanged})`;
  writeFileSync(join(from, run), `${emit}; ${change}; setTimeout(() => ${emit}, 10);`);
  const world = scenario({
    name: 'changes',
    durationMs: 100,
    properties: [],
    process: services({ program: { run, replicas: 2 } }, { from }),
  });
  const lines: unknown[] = [];
  const listener = { printed: ({ text }: { text?: unknown }) => void lines.push(text) };
  for (const seed of [1, 2]) await inMacrotask(() => runSeed(world, seed, { listener }));
  const ofRun = ['false', 'false', 'true', 'true'];
  expect(lines).toEqual([...ofRun, ...ofRun]);
});
