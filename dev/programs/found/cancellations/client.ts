import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

async function ask(method: string, path: string) {
  const answer = await fetch(`http://orders${path}`, { method, signal: AbortSignal.timeout(1_000) });
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return answer.json();
}

/** The service may need a moment after the last fault. */
async function read(path: string) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await ask('GET', path);
    } catch (error) {
      if (attempt === 10) throw error;
      await sleep(500);
    }
  }
}

export const place = ({ order }: { order: string }) => ask('POST', `/${order}/place`);
export const ship = ({ order }: { order: string }) => ask('POST', `/${order}/ship`);
export const cancel = ({ order }: { order: string }) => ask('POST', `/${order}/cancel`);

export async function stockAddsUp() {
  const { orders, stock, parcels } = await read('/report');
  for (const id of parcels)
    assert(orders[id] === 'shipped', `order ${id} has left in a parcel, but is ${orders[id]}`);
  const expected = 100 - Object.values(orders).filter((state) => state !== 'cancelled').length;
  assert(stock === expected, `the stock is ${stock}, not ${expected}`);
}
