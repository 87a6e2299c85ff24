/** A project with the Raft of this folder, as its author would start it. */
import { cpSync } from 'node:fs';
import { installPackage, runCommand } from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { projectWith } from '../../build/folders.ts';

const requests = ['--write', 'PUT /kv/$key {"value":"$value"}', '--read', 'GET /kv/$key'];

export function copyRaftTo(folder: string): void {
  cpSync(new URL('.', import.meta.url), folder, { recursive: true, filter: (path) => !path.endsWith('.ts') });
}

export function raftProject(files: { [path: string]: string } = {}) {
  const folder = projectWith({ 'package.json': '{ "type": "module" }', ...files });
  copyRaftTo(folder);
  installPackage(folder, 'ws', '@grpc', 'ioredis', '@msgpack');
  const command = (...words: string[]) => runCommand(folder, words);
  return {
    folder,
    command,
    /** @param variables for all replicas: `TRANSPORT=udp` */
    init: (variables: string, clients = requests) =>
      command('init', 'raft', ...startLines(variables), ...clients),
    run: (seeds: number) =>
      command('run', '--seeds', `${seeds}`, '--workers', '1', '--fail-fast', '--no-shrink'),
  };
}

function startLines(variables: string): string[] {
  return [1, 2, 3].flatMap((id) => {
    const peers = [1, 2, 3].filter((peer) => peer !== id).map((peer) => `${peer}@localhost:710${peer}`);
    return ['--node', `ID=${id} PORT=710${id} PEERS=${peers.join()} ${variables} node server.mjs`];
  });
}
