/** `healthy()` must accuse none of these services under `production()`. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import {
  program,
  programOfCheckout,
  runCommand,
  runNode,
  withCache,
} from '../../../scenarios/cli/tests/installed-package.test-support.ts';

/**
 * Three seeds have one run of each kind. `CORRECT_SEEDS=300` is the full trial: about two hours of one core.
 */
const seeds = Number(process.env['CORRECT_SEEDS'] ?? 3);
const scenarios = join(import.meta.dirname, 'production.mjs');

interface Report {
  readonly scenarios: readonly { readonly warnings?: readonly unknown[] }[];
}

test.each([
  ...['transfers', 'seats', 'parcels', 'shares', 'reservations'],
  ...['chat', 'orders', 'prices', 'notes', 'renders'],
  ...['checkout', 'accounts', 'uploads'],
])(
  'no violation and no warning: %s',
  async (name) => {
    const words = ['run', name, '--scenario', scenarios, '--seeds', `${seeds}`, '--workers', '1'];
    const { code, out, err } = await runCommand(withCache(folderWith({})), [
      ...words,
      '--no-shrink',
      '--json',
    ]);
    expect(code, out + err).toBe(0);
    expect((JSON.parse(out) as Report).scenarios.map(({ warnings = [] }) => warnings)).toEqual([[]]);
  },
  900_000 + seeds * 100_000,
);

test('the command line of another installation injects the same faults', () => {
  const words = ['run', 'transfers', '--scenario', scenarios, '--seeds', '3', '--verbose', '--workers', '1'];
  const [own, other] = [programOfCheckout, program].map(
    (main) => /^ {2}hash.*/m.exec(runNode(withCache(folderWith({})), [main, ...words]).out)![0],
  );
  expect(other).toBe(own);
});
