/** Three processes of `stormglass serve`, with TLS and the usual settings. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { GroupClient } from '../../../core/host/index.ts';
import { cli, tlsFilesOf, tlsFlagsOf } from '../../machines/served.ts';
import bank from './bank.ts';
import { freePorts } from './free-ports.ts';
import type { Rival } from './rival.ts';

interface ServedGroup extends Rival {
  readonly peers: readonly string[];
  groupClient(certificate: string): GroupClient;
}

const bankFile = cli.replace('scenarios/cli/main.js', 'dev/bench/host/bank.js');

/** @param folder has the files of `stormglass certs` */
export async function startServedGroup(folder: string): Promise<ServedGroup> {
  const peers = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const servers = peers.map((_, id) => {
    const place = ['--id', String(id), '--peers', peers.join(','), '--dir', join(folder, `data-${id}`)];
    const words = [cli, 'serve', ...place, '--machine', bankFile, ...tlsFlagsOf(folder, `replica-${id}`)];
    return spawn(process.execPath, words, { stdio: ['ignore', 'ignore', 'inherit'] });
  });
  const groupClient = (certificate: string): GroupClient =>
    new GroupClient({ peers, tls: tlsFilesOf(folder, certificate), giveUpUs: 30_000_000 });
  return {
    servers,
    peers,
    groupClient,
    async connect() {
      const client = groupClient('client-app');
      const { transfer } = client.machine(bank);
      const turn = (lock: string): Promise<void> => client.withLock(lock, async () => {});
      return {
        put: (key, value) => client.put(key, value),
        get: (key) => client.get(key),
        transfer: (from, to) => transfer({ from, to, amount: 1 }),
        turnAlone: turn,
        turnInQueue: turn,
        close: () => client.close(),
      };
    },
  };
}
