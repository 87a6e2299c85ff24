import { expect, test } from 'vitest';
import { PacedOrder } from './paced-order.ts';

const paces = [
  { first: 5, every: 10 },
  { first: 0, every: 2 },
];

/** The first turns, such as `b0` for the first of the second scenario. */
function turnsOf(order: PacedOrder, count: number): string {
  const turns = Array.from({ length: count }, (_, number) => order.at(number));
  return turns.map(({ scenario, ordinal }) => `${'ab'[scenario]}${ordinal}`).join(' ');
}

test('the run that is due first comes first, until its scenario has had all seeds', () => {
  expect(turnsOf(new PacedOrder(paces, 4), 8)).toBe('b0 b1 b2 a0 b3 a1 a2 a3');
});

test('a first round gives each scenario one turn, and then the paces go on', () => {
  expect(turnsOf(new PacedOrder(paces, 4, true), 8)).toBe('b0 a0 b1 b2 b3 a1 a2 a3');
});

test('a campaign without an end also reaches the rare scenario again and again', () => {
  expect(turnsOf(new PacedOrder(paces, Number.MAX_SAFE_INTEGER), 16)).toMatch(/a0 .* a1 .* a2/);
});
