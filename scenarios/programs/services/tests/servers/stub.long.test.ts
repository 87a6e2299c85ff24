/** These tests take too long for `stub.test.ts`. */
import { expect, test } from 'vitest';
import { inMacrotask } from '../../../../engine/run/macrotask.ts';
import { verifySeed } from '../../../../engine/run/verify-run.ts';
import { shop, violated } from './stub.test-support.ts';

test('with an idempotency key for each order, no order is charged twice', async () => {
  expect(await violated('careful')).toEqual([]);
  expect(await inMacrotask(() => verifySeed(shop('careful'), 1))).toMatchObject({ same: true });
});
