import { expect, test } from 'vitest';
import { AT_START, expectAllOrders, generatedProtocols } from './orders.test-support.ts';

test('all 54 orders are reached if two candidates ask, and each receiver answers', async () => {
  const requests = [0, 1].flatMap((from) =>
    [1, 2].map((hops) => ({ from, to: (from + hops) % 3, cause: AT_START })),
  );
  const answers = requests.map(({ from, to }, cause) => ({ from: to, to: from, cause }));
  expect(await expectAllOrders([...requests, ...answers])).toBe(54);
});

test.each([false, true])(
  'all orders of generated protocols are reached; with timers: %s',
  async (hasTimers) => {
    for (const protocol of await generatedProtocols(10, 5, hasTimers)) await expectAllOrders(protocol);
  },
);
