/** These tests take too long for `programs.test.ts`. */
import { expect, test } from 'vitest';
import { atEnd } from '../../engine/author/at-end.ts';
import { scenario } from '../scenario.ts';
import { calls } from '../services/clients/calls.ts';
import { services } from '../services/services.ts';
import { from, shrunk } from './programs.test-support.ts';

const wallet = scenario({
  name: 'wallet',
  clients: 2,
  durationMs: 2_000,
  process: services({ wallet: './wallet.mjs' }, { client: './customer.mjs', from }),
  workload: calls({ pay: ({ random }) => ({ amount: random.between(1, 10) }) }, { thinkMs: 20 }),
  properties: [atEnd('noDebts')],
});
const letters = scenario({
  name: 'letters',
  clients: 1,
  durationMs: 1_000,
  process: services({ box: './box.mjs', clerk: './clerk.mjs' }, { client: './writer.mjs', from }),
  workload: calls({ write: {} }, { thinkMs: 300 }),
  properties: [atEnd('allAreAnswered')],
});

test('where many small payments led to the violation, a few large ones do', async () => {
  const { smallest, runs } = await shrunk({}, wallet);
  expect(smallest.before.operations).toBeGreaterThan(50);
  expect(smallest.after.operations).toBeLessThanOrEqual(6);
  // Calls that wait for one another cannot begin sooner, so that is not tried without end.
  expect(runs).toBeLessThan(130);
});

test('a service stays if the check would fail without it in any case', async () => {
  const { smallest } = await shrunk({}, letters);
  expect(smallest.after.operations).toBe(1);
  expect(smallest.run.plan.world.absent).toBeUndefined();
});

test('the answer names the limit that ended the search', async () => {
  let looks = 0;
  const late = await shrunk({ isLate: () => (looks += 1) > 3 });
  expect([late.isSmallest, late.limit, late.runs]).toEqual([false, 'time', 3]);
  const busy = await shrunk({ eventsMax: 200_000 });
  expect([busy.isSmallest, busy.limit]).toEqual([false, 'work']);
  expect(busy.runs).toBeLessThan(10);
});
