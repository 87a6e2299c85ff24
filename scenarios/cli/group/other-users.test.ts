/** Who gets into a group without TLS. A process with another secret stands for another user. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { backUpGroup, restoreGroup } from '../../../core/host/index.ts';
import { secretFile } from '../../../core/host/network/secret.ts';
import { freePorts, RealGroup } from '../../../core/host/real-group.test-support.ts';
import { runCommand } from '../tests/installed-package.test-support.ts';
import { Started } from './started.test-support.ts';

let group: RealGroup;
beforeEach(async () => {
  group = await RealGroup.ofSize(3);
});
afterEach(() => group.end());

const flags = (): string[] => ['--peers', group.peers.join(), '--cluster', group.cluster];
const asOwner = (...words: string[]) => runCommand(group.root, [...words, ...flags()]);
const freeAddress = async (): Promise<string> => `127.0.0.1:${(await freePorts(1))[0]}`;
const startAsOther = (...words: string[]): Started =>
  new Started(words, { ...process.env, STORMGLASS_SECRET_DIR: join(group.root, 'other') });

async function asOther(...words: string[]): Promise<string> {
  const started = startAsOther(...words);
  return `exit ${await started.ended}: ${started.output}`;
}

/** Its folders lack the setting, as those of 0.11.0 do. */
async function startOlderGroup(): Promise<void> {
  for (const id of group.peers.keys()) {
    await group.stop(await group.start(id));
    const path = join(group.root, `n${id}`, 'boots.json');
    writeFileSync(path, readFileSync(path, 'utf8').replace('"ownerOnly":true,', ''));
  }
  await group.startAll();
}

test('a new group refuses each command of another user, until that one has the secret', async () => {
  await group.startAll();
  await group.client().put('a', 'private');
  const joins = ['--join', group.peers[0]!, '--listen', await freeAddress(), '--dir', join(group.root, 'j')];
  const advice = /copy that file to \S+other\/secret/;
  for (const words of [['get', 'a'], ['watch', 'a'], ['members']]) {
    const said = await asOther(...words, ...flags());
    expect(said).toMatch(/^exit 1: [^]*^OTHER_USER: /m);
    expect(said).toMatch(advice);
  }
  expect(await asOther('status', ...flags())).toMatch(advice);
  expect(await asOther('backup', '--to', join(group.root, 'b'), ...flags())).toMatch(advice);
  expect(await asOther('serve', ...joins, '--cluster', group.cluster)).toMatch(/^exit 2: [^]*OTHER_USER/);
  expect(await asOther('get', 'a', '--insecure', ...flags())).toMatch(advice);
  cpSync(secretFile(), join(group.root, 'other/secret'));
  expect(await asOther('get', 'a', ...flags())).toBe('exit 0: private\n');
});

test('replicas with insecure admit anybody', async () => {
  await group.startAll({ insecure: true });
  await group.client().put('a', 'public');
  expect(await asOther('get', 'a', ...flags())).toBe('exit 0: public\n');
  expect((await asOwner('status')).out).not.toContain('--owner-only');
});

test('an older group and a replica that joins it stay open, until an operator closes them', async () => {
  await startOlderGroup();
  const client = group.client();
  await client.put('a', 'open');
  const address = await freeAddress();
  const [joined] = await Promise.all([group.join(address), client.changeMembers({ add: [address] })]);
  expect(joined.status().admits).toBe('localUsers');
  expect(await asOther('get', 'a', ...flags())).toBe('exit 0: open\n');
  await expect
    .poll(() => asOwner('status'))
    .toMatchObject({ code: 0, out: expect.stringContaining('--owner-only') });

  expect(await asOther('members', '--owner-only', ...flags())).toMatch(
    /^exit 1: STILL_OPEN: .* another secret/,
  );
  await group.stop(joined);
  expect((await asOwner('members', '--owner-only')).err).toMatch(/STILL_OPEN: .* is unreachable/);
  expect(group.running.map((one) => one.status().admits)).toEqual(Array(3).fill('localUsers'));
  await group.join(address);

  const watch = startAsOther('watch', 'a', ...flags());
  await watch.says(/watching/);
  expect((await asOwner('members', '--owner-only')).code).toBe(0);
  await watch.says(/OTHER_USER/);
  await client.put('a', 'closed');
  await group.stop(group.running.find(({ id }) => id === 0)!);
  await group.start(0);
  expect(group.running.map((one) => one.status().admits)).toEqual(Array(4).fill('owner'));
  expect(watch.output).not.toContain('closed');
});

test('a group that is restored from an open one is closed', async () => {
  await startOlderGroup();
  await group.client().put('a', 1);
  const [from, folder, address] = [join(group.root, 'backup'), join(group.root, 'new'), await freeAddress()];
  await backUpGroup({ peers: group.peers, cluster: group.cluster, to: from });
  await restoreGroup({ from, folder, cluster: 'new', address });
  await new Started(['serve', '--listen', address, '--dir', folder, '--cluster', 'new']).says(/leads/);
  expect(await asOther('get', 'a', '--peers', address, '--cluster', 'new')).toContain('OTHER_USER');
});
