/** The examples of services in the manual print what their pages show, and hold with the fixes of these pages. */
import { expect, test } from 'vitest';
import { projectOf } from './manual.test-support.ts';

const project = projectOf(
  [
    'start/first-scenario',
    'guides/faults',
    'guides/replay-and-debug',
    'servers/http-stubs',
    'recipes/lock-lost-in-failover',
    'recipes/grpc-retry',
    'recipes/killed-worker',
  ],
  ['express', 'ioredis', '@grpc'],
);

test('the wallet is overdrawn, its replay shows logs and variables, and the fix holds', async () => {
  await project.expectAsShown('run --scenario wallet-scenario.ts --seed 2 --no-shrink', 1);
  await project.expectAsShown('replay stormglass-out/wallet-2.json --trace --focus wallet', 1);
  await project.expectAsShown(
    "replay stormglass-out/wallet-2.json --print 'wallet.ts:9 [amount, balance]'",
    1,
  );
  project.fix('wallet.ts', /const isCovered[^]*balance -= amount;/);
  await project.expectToHold('wallet-scenario.ts', 20);
});

test('the faults of the guide hit the wallet', async () => {
  const { code, out } = await project.run('run --scenario wallet-faults.ts --seed 1');
  expect(out).toMatch(/weather +[1-9]\d* crashes.* [1-9]\d* partitions/);
  expect(code).toBe(0);
});

test('the check of the stub finds an order that was paid twice', async () => {
  project.write(
    'repeater.ts',
    `export { nobodyPaidTwice } from './provider-check.ts';
     export const pay = () => fetch('http://bank/charges', { method: 'POST', body: '{"order":7}' });`,
  );
  project.write(
    'repeated.ts',
    `import { atEnd, calls, scenario, services, stub } from 'stormglass';
     const process = services({ bank: stub('./provider.ts') }, { client: './repeater.ts' });
     export default scenario({
       name: 'repeated', durationMs: 500, process, workload: calls({ pay: {} }), properties: [atEnd('nobodyPaidTwice')],
     });`,
  );
  const { out } = await project.run('run --scenario repeated.ts --seed 1 --no-shrink');
  expect(out).toMatch(/✗ nobodyPaidTwice[^]*1 !== \d+/);
});

test('a failover loses a lock, and the hall that has the last word prevents the harm', async () => {
  const command = 'run --scenario failover.ts --seed 5 --no-shrink';
  expect(project.captures.get(`npx stormglass ${command}`)!.replaceAll(/\s+/g, ' ')).toMatch(
    /seat \d+ was sold twice.*redis had given this lock already, and replica did not know of it/,
  );
  await project.expectAsShown(command, 1);
  project.fix('hall.ts', "if (request.method === 'POST') tickets.push(seat);");
  await project.expectToHold('failover.ts', 7);
});

test('a gRPC service loses an answer, and the bank that remembers invoices holds', async () => {
  const command = 'run --scenario invoices.ts --seed 1 --no-shrink';
  expect(project.captures.get(`npx stormglass ${command}`)).toContain('The network failed');
  await project.expectAsShown(command, 1);
  project.fix('bank-server.ts', 'payments.push(request);');
  await project.expectToHold('invoices.ts', 5);
});

test('a killed child process pays twice, and the job that checks first holds', async () => {
  await project.expectAsShown('run --scenario payouts-scenario.ts --seed 1', 1);
  expect((await project.run('replay stormglass-out/payouts-1.shrunk.json')).out).toContain(
    'lost its child process',
  );
  project.fix('payout-job.ts', /appendFileSync\(.*;/);
  await project.expectToHold('payouts-scenario.ts', 5);
});
