/** The examples of services that take long: PostgreSQL, a failover, experiments, and many seeds. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { program, runNode } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { examples } from './fixes.test-support.ts';
import { ampleTime, projectOf, readPage, recipe } from './manual.test-support.ts';

const project = projectOf(
  [
    ...examples.map(({ page }) => page),
    recipe('lost-update'),
    recipe('killed-worker'),
    recipe('job-claimed-twice'),
    recipe('upsert-twice'),
    recipe('pool-without-listener'),
    recipe('last-admin'),
    recipe('write-skew'),
    'testbed/test-runners',
    'testbed/read-a-failure',
  ],
  ['express', 'ioredis', 'pg', 'mongodb', '@electric-sql', '@grpc'],
);

test('the backend loses an update in PostgreSQL, and holds if the database does the sum', async () => {
  await project.expectAsShown('run --scenario points.ts --seed 1', 1);
  project.fix('src/server.ts', /const \{ rows \}[^]*\[id, points\]\);/);
  await project.expectToHold('points.ts', 3);
});

test('production() finds the pool without a listener, and the fix holds', async () => {
  await project.expectAsShown('run --scenario orders-scenario.ts --seeds 5', 1);
  project.fix('orders.ts', /const pool = .*;/);
  await project.expectToHold('orders-scenario.ts', 3);
});

test('atomicCalls() finds that the last admins leave at once, and its repro passes after the fix', async () => {
  await project.expectAsShown('run --scenario teams-scenario.ts --seeds 1', 1);
  const [, repro] = /Replay: +npx stormglass (.*)/.exec(
    project.captures.get('npx stormglass run --scenario teams-scenario.ts --seeds 1')!,
  )!;
  project.fix('teams.ts', /const \{ rows \}[^]*name = \$1', \[params.name\]\);/);
  // A new process sees that a file has changed.
  const { code, out } = runNode(project.folder, [program, ...repro!.split(' ')]);
  expect(code, out).toBe(0);
  await project.expectToHold('teams-scenario.ts', 2);
});

test('random transactions find write skew at REPEATABLE READ, and none at SERIALIZABLE', async () => {
  await project.expectAsShown('run --scenario lists-scenario.ts --seed 1', 1);
  project.fix('lists.ts', /await db.query\('BEGIN.*;/);
  await project.expectToHold('lists-scenario.ts', 1);
});

test('the failover fails as its page shows', async () => {
  await project.expectAsShown('run --scenario failover.ts --seed 5 --no-shrink', 1);
  await project.expectAsShown('replay stormglass-out/failover-5.json --trace --focus redis,replica', 1);
  // The fix at the end of this file guards the seats, and not the lock.
  const scenario = project.files.get('failover.ts')!.replace('lockProperties', 'atEnd');
  project.write('seats.ts', scenario.replace('lockProperties', "[atEnd('noSeatIsSoldTwice')]"));
  expect((await project.run('run --scenario seats.ts --seed 5 --no-shrink')).out).toContain('was sold twice');
});

test('the wallet has its condition, and its replay shows its logs and variables', async () => {
  const replay = 'replay stormglass-out/wallet-1.shrunk.json';
  await project.expectAsShown('run --scenario wallet-scenario.ts --seeds 20', 1);
  await project.expectAsShown('show 1', 0);
  await project.expectAsShown(`${replay} --trace --focus wallet`, 1);
  await project.expectAsShown(`${replay} --print 'wallet.ts:9 [amount, balance]'`, 1);
  const [, options] = /Debug: +replay with (.*)/.exec((await project.run(replay)).out)!;
  expect(readPage('testbed/read-a-failure')).toContain(`${replay} ${options}\n`);
});

test('the invoices fail as their page shows, and shrink writes the test that the guide shows', async () => {
  const emitted = join(project.folder, 'paid-twice.test.ts');
  rmSync(emitted);
  await project.expectAsShown('run --scenario invoices.ts --seed 1', 1);
  const shrink = 'shrink stormglass-out/invoices-1.json --emit vitest=paid-twice.test.ts';
  expect(readPage('testbed/test-runners')).toContain(shrink);
  expect(await project.run(`${shrink} ${ampleTime}`)).toMatchObject({ code: 1 });
  // The page shows the file as the formatter prints it.
  const unformatted = (text: string): string => text.replaceAll(/\s+/g, '').replaceAll(/,(?=[\])])/g, '');
  expect(unformatted(readFileSync(emitted, 'utf8'))).toBe(
    unformatted(project.files.get('paid-twice.test.ts')!),
  );
});

test('a killed child process pays twice, and the job that checks first holds', async () => {
  await project.expectAsShown('run --scenario payouts-scenario.ts --seed 2', 1);
  project.fix('payout-job.ts', /fs\.appendFileSync\(.*;/);
  await project.expectToHold('payouts-scenario.ts', 5);
});

test('two workers claim one job, and SKIP LOCKED gives each its own', async () => {
  await project.expectAsShown('run --scenario sender-scenario.ts --seed 2', 1);
  project.fix('sender.ts', /const next = .*;/);
  await project.expectToHold('sender-scenario.ts', 3);
});

test('an upsert makes two documents, and a unique index prevents that', async () => {
  await project.expectAsShown('run --scenario visits-scenario.ts --seed 2', 1);
  project.fix('visits.ts', /const pages = .*;/);
  await project.expectToHold('visits-scenario.ts', 2);
});

// This test comes last, because the other tests need the mistakes.
test.each(examples)('with the fix of $file, twenty seeds hold', async ({ scenario, file, mistake }) => {
  project.fix(file, mistake);
  await project.expectToHold(scenario, 20);
});
