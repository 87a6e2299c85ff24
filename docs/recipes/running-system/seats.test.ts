import { expectLinearizable, recordHistory } from 'stormglass';
import type { Model } from 'stormglass';
import { test } from 'vitest';

type Op = { f: 'buy' | 'refund'; seat: string };
const seats: Model<'free' | 'sold', Op, boolean> = {
  name: 'seats',
  init: () => 'free',
  key: (op) => op.seat,
  step(now, op, done) {
    const possible = now === (op.f === 'buy' ? 'free' : 'sold');
    if (done !== undefined && done !== possible) return null;
    return op.f === 'buy' ? 'sold' : 'free';
  },
};

const sold = new Set<string>();
async function buy(seat: string): Promise<boolean> {
  if (sold.has(seat)) return false;
  await Promise.resolve(); // While the card is charged, other buyers see a free seat.
  sold.add(seat);
  return true;
}

test('a seat is sold once', async () => {
  const history = recordHistory({ model: seats, timeoutMs: 500 });
  const visitor = async () => {
    const client = history.client();
    for (const seat of ['1A', '1B']) await client.do({ f: 'buy', seat }, () => buy(seat));
  };
  await Promise.all([visitor(), visitor()]);
  expectLinearizable(history, seats);
});
