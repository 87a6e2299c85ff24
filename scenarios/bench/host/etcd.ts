/**
 * Three members of etcd on loopback under the same load, for comparison, if `etcd` is installed. The clients
 * send their writes to the JSON gateway of the leader, each over one persistent connection. The gateway and
 * Node's HTTP client are slower than etcd's own gRPC clients, so the figure is a lower bound for etcd.
 */
import { spawn, spawnSync } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { Agent, request } from 'node:http';
import { join } from 'node:path';
import { freePorts } from '../../raft/kill/processes.ts';
import { drive } from './load.ts';
import type { Throughput } from './load.ts';
import type { LoadedSystem } from './under-load.ts';

/** Version of etcd, or null if it is not installed. */
export function etcdVersion(): string | null {
  const asked = spawnSync('etcd', ['--version'], { encoding: 'utf8' });
  return asked.status === 0 ? (/etcd Version: (\S+)/.exec(asked.stdout)?.[1] ?? 'unknown') : null;
}

export class Etcd implements LoadedSystem {
  readonly #children: readonly ChildProcess[];
  readonly #addresses: readonly string[];

  private constructor(children: readonly ChildProcess[], addresses: readonly string[]) {
    this.#children = children;
    this.#addresses = addresses;
  }

  /** @param folder an empty folder; the caller removes it */
  static async start(folder: string): Promise<Etcd> {
    const ports = await freePorts(6);
    const members = [0, 1, 2].map((i) => ({
      name: `m${i}`,
      peer: `http://127.0.0.1:${ports[i]}`,
      client: `http://127.0.0.1:${ports[i + 3]}`,
    }));
    const cluster = members.map(({ name, peer }) => `${name}=${peer}`).join(',');
    const children = members.map(({ name, peer, client }) =>
      spawn(
        'etcd',
        [
          ...['--name', name, '--data-dir', join(folder, name), '--log-level', 'error'],
          ...['--listen-peer-urls', peer, '--initial-advertise-peer-urls', peer],
          ...['--listen-client-urls', client, '--advertise-client-urls', client],
          ...['--initial-cluster', cluster, '--initial-cluster-state', 'new'],
        ],
        { stdio: 'ignore' },
      ),
    );
    return new Etcd(
      children,
      members.map(({ client }) => client),
    );
  }

  async measure(clients: number, bytes: number, forMs: number, stop: AbortSignal): Promise<Throughput> {
    const agent = new Agent({ keepAlive: true, maxSockets: clients });
    const encoded = (text: string): string => Buffer.from(text).toString('base64');
    const value = encoded('v'.repeat(bytes));
    try {
      const leader = await leaderOf(this.#addresses, agent);
      const put = (client: number): Promise<unknown> =>
        post(agent, `${leader}/v3/kv/put`, { key: encoded(`k${client}`), value });
      return await drive(clients, forMs, put, { stop });
    } finally {
      agent.destroy();
    }
  }

  async stop(): Promise<void> {
    await Promise.all(
      this.#children.map((child) => {
        const ended = new Promise((resolve) => child.on('close', resolve));
        child.kill('SIGTERM');
        return ended;
      }),
    );
  }
}

async function leaderOf(addresses: readonly string[], agent: Agent): Promise<string> {
  for (let tries = 0; tries < 100; tries += 1) {
    for (const address of addresses) {
      try {
        const status = (await post(agent, `${address}/v3/maintenance/status`, {})) as {
          readonly leader?: string;
          readonly header?: { readonly member_id?: string };
        };
        if (status.leader !== undefined && status.leader === status.header?.member_id) return address;
      } catch {
        // It does not listen yet.
      }
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  throw new Error('etcd elected no leader within 10 s.');
}

function post(agent: Agent, url: string, body: unknown): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const asked = request(url, { method: 'POST', agent }, (answer) => {
      let text = '';
      answer.setEncoding('utf8');
      answer.on('data', (chunk: string) => (text += chunk));
      answer.on('end', () => {
        if (answer.statusCode === 200) resolve(JSON.parse(text));
        else reject(new Error(`etcd answered ${answer.statusCode}: ${text}`));
      });
    });
    asked.on('error', reject);
    asked.end(JSON.stringify(body));
  });
}
