import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import type { Usage } from '../../programs/schedule/selection.ts';
import { editOf, type CodeEdit, type Edit } from './edits.ts';
import { effectsOf, type Facts, type Loads } from './effects.ts';
import type { SchemaChange } from './tables.ts';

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

function selected(
  edit: Edit,
  loads: Partial<Loads> = {},
  seen: Partial<Usage> = {},
  more: Partial<Facts> = {},
) {
  const numbers = new Map(edit.type === 'code' ? edit.parts.map((part, i) => [part, i]) : []);
  const none = new Set<string>();
  const files = { byServices: new Set([file]), byScenario: none, bySetUp: none, asData: none };
  const facts: Facts = {
    loads: { numbers, ...files, stale: new Map(), olderBuildOf: () => undefined, ...loads },
    usages: [{ ...usage, ...seen }],
    named: none,
    isNamedByServices: () => false,
    isSchema: () => false,
    isServerInSetUp: false,
    schemaChange: () => null,
    ...more,
  };
  return effectsOf(edit, facts).flatMap((effect) => (effect.type === 'some' ? effect.actors : effect.type));
}

const changing = (from: string, to = from.replace('()', '(a)')): CodeEdit =>
  editOf({ file, before: text, after: text.replace(from, to) }) as CodeEdit;

test('a function selects those that run it, and all if it never ran', () => {
  expect(selected(changing('pay()'))).toEqual(['POST /pay']);
  expect(selected(changing('retry()'))).toEqual(['all']);
});

test('an experiment in whose run a function never ran tries all its operations', () => {
  const other = {
    ...usage,
    ran: new Set<number>(),
    actors: [{ name: 'buy()', functions: new Set<number>(), tables: [] }],
  };
  expect(selected(changing('pay()'), {}, {}, { usages: [usage, other] })).toEqual(['POST /pay', 'buy()']);
});

test('a build that lacks the change is stale', () => {
  const pay = changing('pay()');
  expect(selected(pay, { stale: new Map([[file, 'dist/shop.js']]) })).toEqual(['stale']);
  expect(selected(pay, { byServices: new Set(), olderBuildOf: () => 'dist/all.js' })).toEqual(['stale']);
});

test('what cannot be attributed selects all', () => {
  const pay = changing('pay()');
  expect(selected(changing('limit', 'limit = 1'))).toEqual(['all']);
  expect(selected(changing('init()'))).toEqual(['all']);
  expect(selected(changing('retry()'), {}, { ran: new Set([RETRY]) })).toEqual(['all']);
  expect(selected(pay, { byScenario: new Set([file]) })).toEqual(['all']);
  expect(selected(pay, { bySetUp: new Set([file]) })).toContain('all');
  expect(selected(pay, { numbers: new Map() })).toEqual(['all']);
});

test('a file that no program loads is unreached, unless it may act in another way', () => {
  const pay = changing('pay()');
  const unloaded = { byServices: new Set<string>() };
  expect(selected(pay, unloaded)).toEqual(['unreached']);
  expect(selected(pay, { ...unloaded, withoutMap: 'dist/shop.js' })).toEqual(['all']);
  expect(selected(pay, { ...unloaded, bySetUp: new Set([file]) })).toEqual(['all']);
  expect(selected(pay, unloaded, {}, { isNamedByServices: () => true })).toEqual(['all']);
  expect(selected({ ...pay, file: resolve('tsup.config.ts') })).toEqual(['all']);
  expect(selected({ ...pay, file: resolve('shop.test.ts') })).toEqual([]);
});

test('SQL selects those that use its tables, if the old schema shows them', () => {
  const sql: Edit = { type: 'sql', file: resolve('a.sql') };
  const of = (change: SchemaChange | null, loads = {}) =>
    selected(sql, loads, {}, { isSchema: () => true, schemaChange: () => change });
  const parcels = { tables: [{ name: 'parcels', isNew: false }] };
  expect(of(parcels)).toEqual(['timer shop.js:2']);
  expect(of({ tables: [{ name: 'other', isNew: true }] })).toEqual(['unreached']);
  expect(of({ tables: [{ name: 'other', isNew: false }] })).toEqual(['all']);
  expect(of(null)).toEqual(['all']);
  expect(of(parcels, { asData: new Set([sql.file]) })).toEqual(['all']);
  expect(selected(sql)).toEqual(['unreached']);
});
