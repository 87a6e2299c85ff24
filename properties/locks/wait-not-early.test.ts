import { expect, test } from 'vitest';
import { ObservedRun } from '../observed-run.test-support.ts';
import { waitNotEarly } from './wait-not-early.ts';

const client = 3;

/** An acquire with a wait of 2 s, and its answer. */
function waited(us: number, value: object): ObservedRun {
  const op = { f: 'acquire', lock: 'red', holder: 'h', waitUs: 2_000_000 };
  const run = new ObservedRun([waitNotEarly]).see(client, { kind: 'invoked', process: 1, id: 7, op });
  return run.wait(us).see(client, {
    kind: 'completed',
    process: 1,
    id: 7,
    outcome: 'ok',
    value,
    place: 9,
    session: 1,
    number: 1,
  });
}

test('wait-not-early accepts a timeout after the wait, and a grant before its end', () => {
  expect(waited(2_000_000, { timeout: true }).violated).toEqual([]);
  expect(waited(10, { token: 8, count: 1, ttlUs: 1, nextTtlUs: 1 }).violated).toEqual([]);
});

test('wait-not-early reports a timeout before the end of the wait, with both times', () => {
  expect(waited(1_500_000, { timeout: true }).only()).toEqual({
    rule: 'timed-out-early',
    message: 'c0 asked to wait 2.000 s for lock red, and its request timed out after 1.501 s.',
    about: { operation: 7, lock: 'red' },
    proof: ['invoked', 'completed'],
  });
});
