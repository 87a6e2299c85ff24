import { cpSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { installPackage, runCommand } from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { projectWith } from '../../build/folders.ts';

function projectOf(program: string, env: object = {}, message = 'undefined'): string {
  const folder = projectWith({
    'package.json': '{ "type": "module" }',
    'raft.scenario.mjs': `
      import { raftScenario } from 'stormglass';
      const replica = (ID) => ({ run: './${program}', port: 7000, env: { ID, ...${JSON.stringify(env)} } });
      export default raftScenario({
        replicas: { 'raft-1': replica('1'), 'raft-2': replica('2'), 'raft-3': replica('3') },
        write: 'PUT /kv/$key/$value',
        electionMs: 300,
        durationMs: 4_000,
        crashes: false,
        message: ${message},
      });`,
  });
  cpSync(import.meta.dirname, folder, { recursive: true, filter: (path) => !path.endsWith('.ts') });
  installPackage(folder, 'ws', '@grpc', 'socket.io', 'socket.io-client');
  return folder;
}

async function run(folder: string): Promise<readonly unknown[]> {
  const words = 'run --scenario raft.scenario.mjs --seeds 1 --workers 1 --no-shrink'.split(' ');
  const { code, out } = await runCommand(folder, words);
  return [code, out.replaceAll(/\s+/g, ' ')];
}

test('a correct Raft whose commands are Buffers of Socket.IO passes', async () => {
  expect(await run(projectOf('socket-io.mjs'))).toEqual([
    0,
    expect.stringContaining('log-matching (entries'),
  ]);
});

test('two correct groups at two paths pass', async () => {
  expect(await run(projectOf('ws.mjs'))).toEqual([0, expect.stringContaining('checked each one alone')]);
});

test('a mistake is found in entries that have a well-known type', async () => {
  const folder = projectOf('grpc.mjs', { BUG: '1' });
  expect(await run(folder)).toEqual([1, expect.stringContaining('leader-completeness')]);
});

test('the summary counts the messages that could not be decoded, and shows one', async () => {
  const folder = projectOf('grpc.mjs');
  // Stormglass does not look for services in hidden folders.
  mkdirSync(join(folder, '.hidden'));
  renameSync(join(folder, 'raft.proto'), join(folder, '.hidden/raft.proto'));
  writeFileSync(join(folder, 'raft.proto'), 'syntax = "proto3"; import ".hidden/raft.proto";');
  expect(await run(folder)).toEqual([
    4,
    expect.stringMatching(
      /could not decode \d+ messages.* because no \.proto file .* over gRPC .* bytes: 08/,
    ),
  ]);
});

test.each([
  ['translates all', 0, '({ json }) => json', 'vote-once (votes'],
  ['translates nothing', 0, '() => undefined', 'vote-once (votes'],
  [
    'misspells a field of the vote',
    4,
    "({ json }) => ('voteGranted' in json ? { term: json.term, voteGranted: json.granted } : undefined)",
    'message() left vote-once unchecked: no VoteReply was recognised',
  ],
  [
    'misspells a field of the acknowledgement',
    4,
    "({ json }) => ('success' in json ? { term: json.term, success: json.ok } : undefined)",
    'message() left followers-catch-up unchecked: no AppendReply was recognised',
  ],
  [
    'loses the commit index',
    4,
    '({ json }) => ({ ...json, leaderCommit: undefined })',
    'message() left state-machine-safety unchecked',
  ],
])('with a function message() that %s, the exit code is %i', async (_, code, message, text) => {
  expect(await run(projectOf('ws.mjs', { GROUPS: '1' }, message))).toEqual([
    code,
    expect.stringContaining(text),
  ]);
});
