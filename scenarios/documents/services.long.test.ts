/** The examples of services that take long: PostgreSQL, a failover, shrinking, `--print`, and many seeds. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { examples } from './fixes.test-support.ts';
import { projectOf } from './manual.test-support.ts';

const project = projectOf(
  [
    ...examples.map(({ page }) => page),
    'start/your-own-application',
    'recipes/lost-update',
    'recipes/killed-worker',
    'guides/shrink',
    'guides/replay-and-debug',
  ],
  ['express', 'ioredis', 'pg', '@electric-sql', '@grpc'],
);

test('the backend loses an update in PostgreSQL, and holds if the database does the sum', async () => {
  await project.expectAsShown('run --scenario points.ts --seed 1 --no-shrink', 1);
  project.fix('src/server.ts', /const \{ rows \}[^]*\[id, points\]\);/);
  await project.expectToHold('points.ts', 10);
});

test('the failover fails as its page shows', () =>
  project.expectAsShown('run --scenario failover.ts --seed 5 --no-shrink', 1));

test('the replay of the wallet shows its variables', async () => {
  await project.run('run --scenario wallet-scenario.ts --seed 2 --no-shrink');
  await project.expectAsShown(
    "replay stormglass-out/wallet-2.json --print 'wallet.ts:9 [amount, balance]'",
    1,
  );
});

test('the invoices fail as their page shows, and shrink writes the test that the guide shows', async () => {
  const emitted = join(project.folder, 'paid-twice.test.ts');
  rmSync(emitted);
  await project.expectAsShown('run --scenario invoices.ts --seed 1 --no-shrink', 1);
  await project.expectAsShown('shrink stormglass-out/invoices-1.json --emit vitest=paid-twice.test.ts', 1);
  expect(readFileSync(emitted, 'utf8')).toBe(project.files.get('paid-twice.test.ts'));
});

test('a killed child process pays twice, and the job that checks first holds', async () => {
  await project.expectAsShown('run --scenario payouts-scenario.ts --seed 1', 1);
  expect((await project.run('replay stormglass-out/payouts-1.shrunk.json')).out).toContain(
    'lost its child process',
  );
  project.fix('payout-job.ts', /appendFileSync\(.*;/);
  await project.expectToHold('payouts-scenario.ts', 5);
});

// It comes last, because the other tests need the mistakes.
test.each(examples)('with the fix of $file, twenty seeds hold', async ({ scenario, file, mistake }) => {
  project.fix(file, mistake);
  await project.expectToHold(scenario, 20);
});
