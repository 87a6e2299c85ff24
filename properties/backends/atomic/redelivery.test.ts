import { expect, test } from 'vitest';
import type { DataChange } from './outcome.ts';
import { added, charge, key, outcome, roles, row } from './outcomes.test-support.ts';
import { doubledBy } from './redelivery.ts';

function verdictOf(once: readonly DataChange[], twice: readonly DataChange[], status = 200): string {
  const known = roles({ logs: ['db/trail'] });
  const { rows, harmful } = doubledBy(
    outcome([200, null], once),
    outcome([200, status], twice),
    known.read,
    known,
    () => false,
  );
  return rows.length === 0 ? 'passed' : harmful.length > 0 ? 'violation' : 'warning';
}

const moved = (table: string, column: string, to: number | string) => [
  row(table, 1, { [column]: typeof to === 'string' ? '10.00' : 10 }, { [column]: to }),
];
const rows = (table: string, count: number) => Array.from({ length: count }, (_, id) => added(table, id));
const paid = [row('invoices', 2, { state: 'open' }, { state: 'paid' })];

test.each([
  ['an amount moves twice', moved('invoices', 'paid', 15), moved('invoices', 'paid', 20), 'violation'],
  ['a decimal does', moved('products', 'stock', '9.90'), moved('products', 'stock', '9.80'), 'violation'],
  ['a number that no request reads does', [key('sum', 0, 5)], [key('sum', 0, 10)], 'warning'],
  ['a row is added twice', rows('items', 1), rows('items', 2), 'warning'],
  ['so is an entry', rows('ledger_entries', 1), rows('ledger_entries', 2), 'warning'],
  ['a charge is made twice', [charge({ n: 1 })], [charge({ n: 1 }), charge({ n: 1 })], 'warning'],
  ['an amount moves once', moved('invoices', 'paid', 15), moved('invoices', 'paid', 15), 'passed'],
  ['a count moves twice', moved('invoices', 'version', 11), moved('invoices', 'version', 12), 'violation'],
  [
    'it does so, although the second delivery skips no work',
    [...paid, ...moved('orders', 'sold', 11)],
    [...paid, ...moved('orders', 'sold', 12)],
    'violation',
  ],
  [
    'it does so beside data that changes once',
    [...paid, ...moved('invoices', 'sold', 11)],
    [...paid, ...moved('invoices', 'sold', 12)],
    'warning',
  ],
  [
    'an amount does so',
    [...paid, ...moved('orders', 'attempts', 15)],
    [...paid, ...moved('orders', 'attempts', 20)],
    'violation',
  ],
  ['an unread row does so', [...paid, ...rows('calls', 1)], [...paid, ...rows('calls', 2)], 'passed'],
  ['each delivery is in a log', rows('trail', 1), rows('trail', 2), 'passed'],
])('%s', (_, once, twice, expected) => {
  expect(verdictOf(once, twice)).toBe(expected);
});

test('a second delivery that is refused has no verdict of its own', () => {
  expect(verdictOf(rows('items', 1), rows('items', 2), 409)).toBe('passed');
});
