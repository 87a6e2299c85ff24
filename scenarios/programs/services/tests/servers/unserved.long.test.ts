/** These tests take too long for `unserved.test.ts`. */
import { expect, test } from 'vitest';
import { crashes } from '../../../../../sim/faults/nemesis/crashes.ts';
import { partitions } from '../../../../../sim/faults/nemesis/partitions.ts';
import { inMacrotask } from '../../../../engine/run/macrotask.ts';
import { runSeed } from '../../../../engine/run/run-seed.ts';
import { shop } from './unserved.test-support.ts';

test.each(['late.mjs', 'wrong-answers.mjs', 'right.mjs'] as const)(
  '%s is not blamed under any faults',
  async (file) => {
    const world = shop(file, { faults: [crashes(), partitions()] });
    for (let seed = 1; seed <= 5; seed += 1) {
      const { unserved } = await inMacrotask(() => runSeed(world, seed));
      expect(unserved).toBeUndefined();
    }
  },
);
