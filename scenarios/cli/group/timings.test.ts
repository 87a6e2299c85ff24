import { expect, test } from 'vitest';
import { timings } from '../../../core/errors.ts';
import { timingsOf } from './timings.ts';

test('without flags, the timings are those that worlds test', () => {
  expect(timingsOf(undefined, undefined)).toEqual(timings);
});

test('the other timings follow the election timeout', () => {
  expect(timingsOf('100ms', '1.5s')).toMatchObject({
    heartbeatUs: 100_000,
    electionMinUs: 1_500_000,
    electionMaxUs: 3_000_000,
    preVoteUs: 1_000_000,
    checkQuorumUs: 3_000_000,
  });
});

test.each([
  ['100ms', undefined, 'less than 3 heartbeats of 100 ms'],
  ['1ms', undefined, '--heartbeat takes 5 ms to 20 s; got 1 ms'],
  ['100', '1000', 'got 100000 ms'],
  [undefined, '1000', '--election-timeout takes at most 60 s'],
  ['soon', undefined, '--heartbeat takes a time'],
])('--heartbeat %s with --election-timeout %s is refused', (heartbeat, election, said) => {
  expect(() => timingsOf(heartbeat, election)).toThrow(said);
});
