import { expect, test } from 'vitest';
import { campaign, outcome } from '../../result/campaign.test-support.ts';
import type { Counters } from '../../result/counters.ts';
import { style } from '../../words/style.ts';
import { formatShortEnd } from './short-summary.ts';

const triedWith = (counters: Counters): string =>
  formatShortEnd(campaign([{ ...outcome(1), counters }]), style(false), {
    traces: false,
    listsUntried: false,
  }).at(-1)!;

test('a function that was not called does not look like one that has failed', () => {
  expect(triedWith({ calls: { 'ok pay': 3, 'ok refund': 0 } })).toMatch(
    /1 of 2 functions succeeded, .*; 1 function not called;/,
  );
  expect(triedWith({ calls: { 'ok pay': 3, 'fail refund': 1 } })).not.toContain('not called');
});

test('the number of pairs may grow while a kind of experiment has had no seed', () => {
  const pairs = { 'atomic-pairs': { a: 1 } };
  expect(triedWith({ ...pairs, experiments: { trials: 1, sweep: 0 } })).toContain(
    '1 of 1 pair listed so far;',
  );
  expect(triedWith({ ...pairs, experiments: { trials: 1, sweep: 1 } })).toContain('1 of 1 pair;');
});
