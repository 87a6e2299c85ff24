/** These tests take too long for `redis.test.ts`. */
import { expect, test } from 'vitest';
import { CALLS_PER_SECOND, forgotten } from './redis.test-support.ts';

test('Redis loses as much in a crash as its settings allow', async () => {
  expect(await forgotten({}, 0)).toBeGreaterThan(0);
  expect(await forgotten({ appendonly: true }, 0)).toBe(0);
  expect(await forgotten({ appendonly: true, appendfsync: 'always' }, 1)).toBe(0);
  expect(await forgotten({ appendonly: true, appendfsync: 'no' }, 1)).toBeGreaterThan(2 * CALLS_PER_SECOND);
});

test('it starts again after each cut of the power, without the writes of the last seconds', async () => {
  for (const seed of [1, 2, 3]) {
    const lost = await forgotten({ appendonly: true }, 1, seed);
    expect(lost).toBeGreaterThan(0);
    expect(lost).toBeLessThan(2 * CALLS_PER_SECOND);
  }
});
