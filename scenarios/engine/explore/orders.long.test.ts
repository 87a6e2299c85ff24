import { test } from 'vitest';
import { expectAllOrders, generatedProtocols } from './orders.test-support.ts';

test('all orders of 40 generated protocols with up to eight messages are reached', async () => {
  for (const protocol of await generatedProtocols(40, 8, false)) await expectAllOrders(protocol);
});

test('all orders of 100 generated protocols with up to six messages and timers are reached', async () => {
  for (const protocol of await generatedProtocols(100, 6, true)) await expectAllOrders(protocol);
});
