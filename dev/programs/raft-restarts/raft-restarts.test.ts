import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { installPackage, runCommand } from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { projectWith } from '../../build/folders.ts';

function newProject(): string {
  const folder = projectWith({ 'package.json': '{ "type": "module" }' });
  cpSync(import.meta.dirname, folder, { recursive: true, filter: (path) => !path.endsWith('.ts') });
  installPackage(folder, '@grpc', '@msgpack', 'ioredis', 'socket.io', 'socket.io-client');
  return folder;
}

async function run(folder: string, name: string): Promise<readonly unknown[]> {
  const words = `run ${name} --scenario raft.scenario.mjs --seeds 1 --workers 1 --no-shrink`;
  const { code, out } = await runCommand(folder, words.split(' '));
  return [code, out.replaceAll(/\s+/g, ' ')];
}

test.each([
  'json',
  'msgpack',
  'type-byte',
  'etcd',
  'redis',
  'socket-io',
  'grpc',
  'msgpack-notes',
  'grpc-notes',
])('a correct Raft that restarts from a log in JSON passes: %s', async (name) => {
  const [code, out] = await run(newProject(), name);
  expect([code, out]).toEqual([
    0,
    expect.stringMatching(/log-matching \(entries.*\(starts of processes: \d\d/),
  ]);
  expect(out).not.toMatch(/warning|unchecked/);
});

test.each(['msgpack', 'msgpack-notes'])(
  'a log that changes a command is found with both entries: %s',
  async (name) => {
    const folder = newProject();
    const file = join(folder, 'raft.mjs');
    const reading = "fs.readFileSync('state.json', 'utf8')";
    writeFileSync(file, readFileSync(file, 'utf8').replace(reading, `${reading}.replaceAll('255', '254')`));
    expect(await run(folder, name)).toEqual([
      1,
      expect.stringMatching(/✗ log-matching — .* Entry (\d+) of r\d.*: term .* Entry \1 of r\d.*: term /),
    ]);
  },
);
