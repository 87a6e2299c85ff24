import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import type { Usage } from '../author/selection.ts';
import { editOf, type CodeEdit, type Edit } from './edits.ts';
import { effectsOf, type Loads } from './effects.ts';

const file = resolve('shop.js');
const text = 'function pay() {}\nfunction ship() {}\nfunction retry() {}\nfunction init() {}\nlet limit;';
const [PAY, SHIP, RETRY, INIT] = [1, 2, 3, 4];
const usage: Usage = {
  actors: [
    { name: 'POST /pay', functions: new Set([PAY]), tables: ['orders'] },
    { name: 'timer shop.js:2', functions: new Set([SHIP]), tables: ['orders', 'parcels'] },
    { name: 'GET /', functions: new Set(), tables: [] },
  ],
  atStart: new Set([INIT]),
  ran: new Set([PAY, SHIP, INIT]),
  hasWorked: true,
};

function selected(edit: Edit, loads: Partial<Loads> = {}, seen: Partial<Usage> = {}): readonly string[] {
  const numbers = new Map(edit.type === 'code' ? edit.parts.map((part, i) => [part, i]) : []);
  const none = new Set<string>();
  const usual = { numbers, byServices: new Set([file]), byScenario: none, bySetUp: none, stale: new Map() };
  const facts = { loads: { ...usual, ...loads }, usages: [{ ...usage, ...seen }], named: none };
  return effectsOf(edit, facts).flatMap((one) => (one.type === 'some' ? one.actors : one.type));
}

const changing = (from: string, to = from.replace('()', '(a)')): CodeEdit =>
  editOf({ file, before: text, after: text.replace(from, to) }) as CodeEdit;

test('a function selects those that run it, or else those that run its file', () => {
  expect(selected(changing('pay()'))).toEqual(['POST /pay']);
  expect(selected(changing('retry()'))).toEqual(['POST /pay', 'timer shop.js:2']);
  expect(selected(changing('retry()'), {}, { actors: [] })).toEqual(['unreached']);
});

test('what cannot be attributed selects all', () => {
  const pay = changing('pay()');
  expect(selected(changing('limit', 'limit = 1'))).toEqual(['all']);
  expect(selected(changing('init()'))).toEqual(['all']);
  expect(selected(changing('retry()'), {}, { ran: new Set([RETRY]) })).toEqual(['all']);
  expect(selected(pay, { byScenario: new Set([file]) })).toEqual(['all']);
  expect(selected(pay, { stale: new Map([[file, 'dist/shop.js']]) })).toEqual(['all']);
  expect(selected(pay, { numbers: new Map() })).toEqual(['all']);
});

test('a file that no program loads is unreached, unless it may act in another way', () => {
  const pay = changing('pay()');
  const unloaded = { byServices: new Set<string>() };
  expect(selected(pay, unloaded)).toEqual(['unreached']);
  expect(selected(pay, { ...unloaded, withoutMap: 'dist/shop.js' })).toEqual(['all']);
  expect(selected(pay, { ...unloaded, bySetUp: new Set([file]) })).toEqual(['all']);
  expect(selected({ ...pay, file: resolve('tsup.config.ts') })).toEqual(['all']);
  expect(selected({ ...pay, file: resolve('shop.test.ts') })).toEqual([]);
});

test('a table selects those that use it', () => {
  expect(selected({ type: 'schema', file, tables: ['parcels', 'new'] })).toEqual([
    'timer shop.js:2',
    'unreached',
  ]);
  expect(selected({ type: 'migration', file, words: new Set(['up', 'parcels']) })).toEqual([
    'timer shop.js:2',
  ]);
  expect(selected({ type: 'migration', file, words: new Set(['up']) })).toEqual(['all']);
});
