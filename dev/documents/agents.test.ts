import { copyFileSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { RealGroup } from '../../core/host/real-group.test-support.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

test('the three agents of the manual follow one plan and pass both barriers, though one of them restarts', async () => {
  const group = await RealGroup.ofSize(3);
  onTestFinished(() => group.end());
  await group.startAll({ cluster: 'stormglass' });
  await group.leader();
  copyFileSync(join(root, 'docs/recipes/agents/agent.mjs'), join(group.root, 'agent.mjs'));
  mkdirSync(join(group.root, 'node_modules'));
  symlinkSync(root, join(group.root, 'node_modules/stormglass'));

  const names = ['red', 'green', 'blue'];
  const run = (name: string, ...flags: string[]) =>
    execa(process.execPath, ['agent.mjs', name, group.peers.join(','), ...flags], { cwd: group.root });
  const restarted = async () => {
    await expect(run('blue', '--crash')).rejects.toMatchObject({ exitCode: 1, stdout: 'blue crashes' });
    return run('blue');
  };
  const outputs = (await Promise.all([run('red'), run('green'), restarted()])).map(({ stdout }) => stdout);
  const [, leader] = /the plan of (\w+)/.exec(outputs[0]!)!;
  expect(outputs).toEqual(
    names.map((name) => `${name} follows the plan of ${leader}\n${name} has passed both barriers`),
  );
  const client = group.client({ cluster: 'stormglass' });
  expect(await client.leader('fleet')).toBeNull();
  expect((await client.list('agents/')).entries).toEqual([]);
  expect(await client.barriers()).toEqual([]);
});
