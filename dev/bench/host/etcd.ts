/** Three members of etcd with TLS and the usual settings. Clients talk to the leader, which costs least. */
import { spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TlsFiles } from '../../../core/host/index.ts';
import { tlsFilesOf } from '../../machines/served.ts';
import { connectToEtcd } from './etcd-calls.ts';
import type { EtcdConnection } from './etcd-calls.ts';
import { freePorts } from './free-ports.ts';
import type { Rival, RivalClient } from './rival.ts';

/** Version of etcd, or null if it is not installed. */
export function etcdVersion(): string | null {
  const asked = spawnSync('etcd', ['--version'], { encoding: 'utf8' });
  return asked.status === 0 ? (/etcd Version: (\S+)/.exec(asked.stdout)?.[1] ?? 'unknown') : null;
}

/** @param folder has the files of `stormglass certs` */
export async function startEtcd(folder: string): Promise<Rival> {
  const addresses = (await freePorts(6)).map((port) => `127.0.0.1:${port}`);
  const [ofPeers, ofClients] = [addresses.slice(0, 3), addresses.slice(3)];
  const cluster = ofPeers.map((address, id) => `m${id}=https://${address}`).join(',');
  const servers = ofPeers.map((address, id) => {
    const { ca, cert, key } = tlsFilesOf(folder, `replica-${id}`);
    const [peer, client] = [`https://${address}`, `https://${ofClients[id]}`];
    const words = [
      ...['--name', `m${id}`, '--data-dir', join(folder, `etcd-${id}`), '--initial-cluster', cluster],
      ...['--listen-peer-urls', peer, '--initial-advertise-peer-urls', peer, '--peer-auto-tls'],
      ...['--listen-client-urls', client, '--advertise-client-urls', client, '--client-cert-auth'],
      ...['--trusted-ca-file', ca, '--cert-file', cert, '--key-file', key],
      ...['--enable-grpc-gateway=false', '--logger', 'zap', '--log-level', 'error'],
    ];
    return spawn('etcd', words, { stdio: 'ignore' });
  });
  const files = tlsFilesOf(folder, 'client-app');
  return { servers, connect: async () => clientOf(await connectToLeader(ofClients, files)) };
}

async function connectToLeader(addresses: readonly string[], files: TlsFiles): Promise<EtcdConnection> {
  type Status = { readonly leader?: string; readonly header: { readonly member: string } };
  for (let tries = 0; tries < 100; tries += 1) {
    for (const address of addresses) {
      const connection = await connectToEtcd(address, files);
      // The call fails while the member does not listen yet.
      const status = await connection.call<Status>('status', {}).catch(() => null);
      if (status !== null && status.leader === status.header.member) return connection;
      connection.close();
    }
    await sleep(300);
  }
  throw new Error('etcd elected no leader within 30 s.');
}

/** Values of etcd's enums. */
const [compareCreation, compareChange, ascending, byCreation] = [1, 2, 1, 2];

interface ReadAnswer {
  readonly steps: readonly {
    readonly range: { readonly found?: readonly { modRevision: string; value: Buffer }[] };
  }[];
}

async function clientOf({ call, close }: EtcdConnection): Promise<RivalClient> {
  const { id: lease } = await call<{ id: string }>('grant', { ttl: 3_600 });
  return {
    put: (key, value) => call('put', { key: Buffer.from(key), value: Buffer.from(value) }),
    get: (key) => call('range', { key: Buffer.from(key) }),
    // etcd cannot compute, so its clients read both keys, and write them if neither has changed.
    async transfer(...accounts) {
      const keys = accounts.map((account) => Buffer.from(account));
      const { steps } = await call<ReadAnswer>('txn', { success: keys.map((key) => ({ range: { key } })) });
      const read = keys.map((key, i) => ({
        key,
        modRevision: '0',
        value: '0',
        ...steps[i]!.range.found?.[0],
      }));
      const { succeeded } = await call<{ succeeded?: boolean }>('txn', {
        compare: read.map(({ key, modRevision }) => ({ target: compareChange, key, modRevision })),
        success: read.map(({ key, value }, i) => ({
          put: { key, value: Buffer.from(String(Number(String(value)) + (i === 0 ? -1 : 1))) },
        })),
      });
      if (succeeded !== true) throw new Error(`etcd did not transfer from ${accounts[0]}.`);
    },
    // The mutex of etcd's Go client makes these two calls. They cost less than the lock service.
    async turnAlone(lock) {
      const key = Buffer.from(`${lock}/${lease}`);
      const owner = {
        key: Buffer.from(`${lock}/`),
        end: Buffer.from(`${lock}0`),
        limit: 1,
        order: ascending,
        by: byCreation,
      };
      const { succeeded } = await call<{ succeeded?: boolean }>('txn', {
        compare: [{ target: compareCreation, key, createRevision: 0 }],
        success: [{ put: { key, lease } }, { range: owner }],
      });
      if (succeeded !== true) throw new Error(`etcd did not give the lock ${lock}.`);
      await call('delete', { key });
    },
    async turnInQueue(lock) {
      await call('unlock', await call<{ key: Buffer }>('lock', { name: Buffer.from(lock), lease }));
    },
    close,
  };
}
