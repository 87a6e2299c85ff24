/** `atomicCalls()` must accuse none of these services. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import {
  programOfCheckout,
  runNode,
  withCache,
} from '../../../scenarios/cli/tests/installed-package.test-support.ts';

const scenarios = join(import.meta.dirname, 'atomic.mjs');

// `chat` and `prices` write nothing that a trial could race. `renders` takes minutes.
test.each(['transfers', 'seats', 'parcels', 'shares', 'reservations', 'orders', 'notes'])(
  'no violation, and no pair is left for other seeds: %s',
  (name) => {
    const words = ['run', name, '--scenario', scenarios, '--seeds', '4', '--workers', '1', '--verbose'];
    const { code, out, err } = runNode(withCache(folderWith({})), [programOfCheckout, ...words]);
    expect(code, out + err).toBe(0);
    expect(out).toMatch(/Tested \d+ of \d+ /);
    expect(out).not.toMatch(/Left\s+for\s+other\s+seeds/);
  },
);
