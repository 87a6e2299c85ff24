import { expect, test } from 'vitest';
import { whyTooFewWrites } from './raft-messages.ts';

test.each([
  [{ runs: 10, acknowledged: 30, committed: 30 }, null],
  [{ runs: 10, acknowledged: 30 }, null],
  [
    { runs: 10, acknowledged: 900, committed: 0 },
    "the logs could not be checked in 10 runs: clients saw 900 writes succeed, but Stormglass recognised 0 committed entries in the leaders' messages",
  ],
  [{ runs: 1 }, 'almost nothing was committed in 1 run: clients saw 0 writes succeed'],
])('the writes %j', (counts, why) => expect(whyTooFewWrites({ 'raft-writes': counts })).toBe(why));

test('other scenarios need no writes', () => expect(whyTooFewWrites({})).toBeNull());

test('messages that could not be decoded are the reason if the writes succeeded', () => {
  const writes = { runs: 2, acknowledged: 83, committed: 0 };
  expect(whyTooFewWrites({ 'raft-writes': writes, 'raft-undecoded': { one: 5, other: 2 } })).toBe(
    'the logs could not be checked in 2 runs: clients saw 83 writes succeed, but 7 messages between the replicas could not be decoded',
  );
});
