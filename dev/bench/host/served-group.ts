/** Three processes of `stormglass serve`, with TLS and the usual settings. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { GroupClient } from '../../../core/host/index.ts';
import { cli, tlsFilesOf, tlsFlagsOf } from '../../machines/served.ts';
import { freePorts } from './free-ports.ts';
import type { Rival } from './rival.ts';

/** @param folder has the files of `stormglass certs` */
export async function startServedGroup(folder: string): Promise<Rival> {
  const peers = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const servers = peers.map((_, id) => {
    const place = ['--id', String(id), '--peers', peers.join(','), '--dir', join(folder, `data-${id}`)];
    const words = [cli, 'serve', ...place, ...tlsFlagsOf(folder, `replica-${id}`)];
    return spawn(process.execPath, words, { stdio: ['ignore', 'ignore', 'inherit'] });
  });
  return {
    servers,
    async connect() {
      const client = new GroupClient({ peers, tls: tlsFilesOf(folder, 'client-app'), giveUpUs: 30_000_000 });
      const turn = (lock: string): Promise<void> => client.withLock(lock, async () => {});
      return {
        put: (key, value) => client.put(key, value),
        get: (key) => client.get(key),
        turnAlone: turn,
        turnInQueue: turn,
        close: () => client.close(),
      };
    },
  };
}
