import { expect, test } from 'vitest';
import { whyTooFewWrites } from './raft-messages.ts';

test.each([
  [{ runs: 10, acknowledged: 30, committed: 30 }, null],
  [{ runs: 10, acknowledged: 30 }, null],
  [
    { runs: 10, acknowledged: 900, committed: 0 },
    'almost nothing was committed in 10 runs: clients saw 900 writes succeed, and leaders announced 0 committed entries',
  ],
  [{ runs: 1 }, 'almost nothing was committed in 1 run: clients saw 0 writes succeed'],
])('the writes %j', (counts, why) => expect(whyTooFewWrites({ 'raft-writes': counts })).toBe(why));

test('other scenarios need no writes', () => expect(whyTooFewWrites({})).toBeNull());
