/** The command that `restore` prints. */
import { execFileSync } from 'node:child_process';
import { realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { installed } from '../../../dev/build/built-package.ts';
import { backUpGroup, stateMachine } from '../../../core/host/index.ts';
import { RealGroup } from '../../../core/host/real-group.test-support.ts';
import { runCommand } from '../tests/installed-package.test-support.ts';
import { Started } from './started.test-support.ts';

let group: RealGroup;
beforeEach(async () => {
  group = await RealGroup.ofSize(1);
});
afterEach(() => group.end());

const machine = stateMachine({ name: 'mark', commands: { mark: (store) => store.put('marked', 1) } });
const at = (name: string): string => join(realpathSync(group.root), name);

async function markAndBackUp(): Promise<void> {
  await group.client().machine(machine).mark();
  await backUpGroup({ peers: group.peers, cluster: group.cluster, to: at('backup') });
}

async function restore(from: string, dir: string): Promise<string> {
  const words = ['--from', at(from), '--dir', at(dir), '--cluster', 'new', '--listen', group.peers[0]!];
  return (await runCommand(group.root, ['restore', ...words])).out;
}

test('it has the file of the machine, from a backup or a folder, and a shell can run it', async () => {
  const file = at("ada's machine.mjs");
  const host = pathToFileURL(join(installed, 'dist/core/host/index.js'));
  writeFileSync(
    file,
    `import { stateMachine } from '${host.href}';
    export default stateMachine({ name: 'mark', commands: { mark: (store) => store.put('marked', 1) } });`,
  );
  const place = ['--id', '0', '--peers', group.peers[0]!, '--cluster', group.cluster, '--dir', at('n0')];
  const old = new Started(['serve', ...place, '--machine', file]);
  await markAndBackUp();
  old.child.kill('SIGTERM');
  await old.ended;
  for (const from of ['backup', 'n0']) {
    const [, line] = /npx stormglass (serve .*)/.exec(await restore(from, `of $${from}`))!;
    const words = execFileSync('sh', ['-c', `printf '%s\\n' ${line}`], { encoding: 'utf8' });
    const serve = new Started(words.trim().split('\n'));
    await serve.says(/it has .*mark[^]*listens on/);
    expect(await group.client({ cluster: 'new' }).get('marked')).toMatchObject({ value: 1 });
    serve.child.kill('SIGTERM');
    await serve.ended;
  }
  rmSync(file);
  expect(await restore('backup', 'elsewhere')).toContain(`${file} does not exist here`);
});

test('if the file is not known, restore says that --machine is needed', async () => {
  await group.start(0, { machine });
  await markAndBackUp();
  expect(await restore('backup', 'new')).toContain('Add --machine FILE');
});
