/** docs/core/machine.md, from `init machine` to three real processes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { GroupClient, type StateMachine } from '../../core/host/index.ts';
import { freePorts } from '../../core/host/real-group.test-support.ts';
import { Started } from '../../scenarios/cli/group/started.test-support.ts';
import { projectOf } from './manual.test-support.ts';

const project = projectOf(['core/machine'], ['fast-check']);
const ledgerFile = 'stormglass/ledger.mts';

beforeAll(() => {
  project.write(
    'stormglass.config.mjs',
    "export default { scenarios: 'stormglass/*.scenario.ts', workers: 1 };",
  );
});

test('init machine writes the files that the page shows', async () => {
  expect((await project.run('init machine --dir written')).code).toBe(0);
  for (const name of ['ledger.mts', 'ledger.scenario.ts'])
    expect(readFileSync(join(project.folder, 'written', name), 'utf8')).toBe(
      project.files.get(`stormglass/${name}`),
    );
});

test('the ledger passes, and fails with the planted bug as the page shows', async () => {
  await project.expectToHold('stormglass/ledger.scenario.ts', 10);
  project.fix(ledgerFile, /store\.put\(`account\/\$\{from\}`.*\n.*/);
  await project.expectAsShown('run ledger', 1);
  project.write(ledgerFile, project.files.get(ledgerFile)!);
});

test('serve runs the ledger, and the group changes to its second version', async () => {
  const peers = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const serve = (file: string, id: number) => {
    const place = [
      '--id',
      String(id),
      '--dir',
      join(project.folder, `data/${id}`),
      '--peers',
      peers.join(','),
    ];
    return new Started(['serve', '--machine', join(project.folder, 'stormglass', file), ...place]);
  };
  const load = async (file: string): Promise<StateMachine> =>
    (await import(pathToFileURL(join(project.folder, 'stormglass', file)).href)).default;
  const replicas = peers.map((_, id) => serve('ledger.mts', id));
  await Promise.all(replicas.map((replica) => replica.says(/leads/)));
  const client = new GroupClient({ peers, giveUpUs: 60_000_000 });
  try {
    const second = await load('ledger-2.mts');
    const bank = client.machine(second);
    await bank['deposit']!({ to: 'ada', amount: 100 });
    for (const [id, replica] of replicas.entries()) {
      replica.child.kill('SIGTERM');
      await replica.ended;
      await serve('ledger-2.mts', id).says(/leads/);
      await bank['transfer']!({ from: 'ada', to: 'bob', amount: 10 });
    }
    expect(await client.upgradeMachine(second)).toEqual({ version: 2 });
    await bank['transfer']!({ from: 'ada', to: 'bob', amount: 70 });
    await bank['close']!('ada');
    expect((await client.list('account/')).entries).toMatchObject([{ key: 'account/bob', value: 100 }]);
  } finally {
    client.close();
  }
});

test.each([
  ['missing.ts', 'there is no file missing.ts'],
  ['stormglass.config.mjs', 'Its default export is no state machine'],
])('serve refuses the machine %s', async (file, words) => {
  const { code, out } = await project.run(`serve --machine ${file} --id 0 --dir unused --peers 127.0.0.1:1`);
  expect([code, out]).toEqual([2, expect.stringContaining(words)]);
});
