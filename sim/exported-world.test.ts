import { expect, test } from 'vitest';
import { planOf } from './chatter.test-support.ts';
import { lockstep, plainCodec, World } from './index.ts';

function worldOfServers(): World {
  const server = { receive() {}, wake() {}, listData: () => ['a = 1'], store: { obstacle: () => 'busy' } };
  return new World({ plan: planOf(), factory: () => server, codec: plainCodec, faults: [], observe() {} });
}

test('the exported class keeps the deprecated methods for the data of a server', () => {
  const world = worldOfServers();
  expect([world.listData(0), world.storeOf(0)]).toEqual([null, null]);
  world.run();
  expect([world.listData(0), world.storeOf(0)?.obstacle()]).toEqual([['a = 1'], 'busy']);
});

test('lockstep takes the exported class', () => {
  expect(lockstep(worldOfServers, worldOfServers)).toBeNull();
});
