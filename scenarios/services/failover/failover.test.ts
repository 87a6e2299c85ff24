import { expect, test } from 'vitest';
import { recorded, simulated } from './failover.test-support.ts';

test.each(Object.entries(recorded))('%s prints what it prints with real servers', async (program, lines) => {
  expect((await simulated(program)).lines).toEqual(lines);
});
