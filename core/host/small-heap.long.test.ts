import { spawnSync } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { RealGroup } from './real-group.test-support.ts';

const program = `
import { GroupClient, startReplica } from '${new URL('index.ts', import.meta.url).href}';
const [folder, ...peers] = process.argv.slice(1);
const start = () => startReplica({ id: 0, peers, folder, replica: { quotaBytes: 50e6 } });
const replica = await start();
const client = new GroupClient({ peers, giveUpUs: 120e6, attemptTimeoutUs: 20e6 });
try {
  for (let key = 0; key < 500; key += 1) await client.put('k' + key, '€' + 'x'.repeat(131_000));
} catch (error) {
  console.log(error.code);
}
await replica.stop();
await start();
console.log((await client.delete('k0')).existed);
process.exit();
`;

test('a replica reaches its quota and starts again, although its values as strings exceed the heap', async () => {
  const group = await RealGroup.ofSize(1);
  onTestFinished(() => group.end());
  const flags = ['--max-old-space-size=48', '--input-type=module', '--eval', program];
  const { stdout, stderr } = spawnSync(process.execPath, [...flags, group.root, ...group.peers], {
    encoding: 'utf8',
  });
  expect(stdout, stderr).toMatch(/QUOTA_EXCEEDED\n.*true/);
});
