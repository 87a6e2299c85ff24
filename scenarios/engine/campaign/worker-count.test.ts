import { expect, test } from 'vitest';
import { usualWorkers } from './worker-count.ts';

test.each([
  [{ cores: 8, bytes: 64e9, limit: 0 }, 8],
  [{ cores: 8, bytes: 7e9, limit: undefined }, 3],
  [{ cores: 8, bytes: 7e9, limit: 2 ** 64 }, 3],
  [{ cores: 64, bytes: 256e9, limit: 4.2e9 }, 2],
  [{ cores: 2, bytes: 8e9, limit: 0.5e9 }, 1],
])('programs on %o get %i workers, and protocols all cores', (machine, workers) => {
  expect(usualWorkers(true, machine)).toBe(workers);
  expect(usualWorkers(false, machine)).toBe(machine.cores);
});
