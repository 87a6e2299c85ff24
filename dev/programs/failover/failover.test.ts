import { expect, test } from 'vitest';
import { recorded, simulated } from './failover.test-support.ts';

test('ioredis prints what it prints with real servers', async () => {
  expect((await simulated('ioredis')).lines).toEqual(recorded['ioredis']);
});
