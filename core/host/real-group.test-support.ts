/** A group of replicas in one process, over real files and sockets of loopback. */
import { randomInt } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, vi } from 'vitest';
import { waitMs } from '../../dev/build/time-limits.ts';
import type { KnownObservation } from '../observe.ts';
import { GroupClient, joinGroup, startReplica } from './index.ts';
import type { ConnectOptions, HostOptions, RunningReplica } from './index.ts';

/** Below the ports that systems give to outgoing connections. */
export async function freePorts(count: number): Promise<number[]> {
  const found = new Set<number>();
  while (found.size < count) {
    const port = randomInt(10_000, 32_000);
    const server = createServer();
    const isFree = await new Promise<boolean>((resolve) => {
      server.once('error', () => resolve(false));
      server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
    });
    if (isFree) found.add(port);
  }
  return [...found];
}

/**
 * All replicas of a test share one event loop. If the test keeps that busy, short timeouts depose leaders.
 */
export const timingsUnderLoad = { electionMinUs: 1_000_000, electionMaxUs: 1_500_000 };

/** Clients wait this long for a busy machine. */
const giveUpUs = waitMs * 1_000;

/** The indexes of a replica's log. Its entries up to `base` are compacted. */
export function logOf(replica: RunningReplica) {
  return (replica.describe() as { log: { base: number; last: number; durable: number } }).log;
}

export class RealGroup {
  readonly root = mkdtempSync(join(tmpdir(), 'stormglass-host-'));
  /** A free port may be given to another test, too. Replicas of two tests must not form a group then. */
  readonly cluster = basename(this.root);
  readonly running: RunningReplica[] = [];
  /** Notices and observations, after the number of their replica: `n1: …`. */
  readonly notices: string[] = [];
  readonly observed: string[] = [];
  readonly #clients: GroupClient[] = [];
  peers: readonly string[];

  private constructor(ports: readonly number[]) {
    this.peers = ports.map((port) => `127.0.0.1:${port}`);
  }

  static async ofSize(replicas: number): Promise<RealGroup> {
    return new RealGroup(await freePorts(replicas));
  }

  static at(ports: readonly number[]): RealGroup {
    return new RealGroup(ports);
  }

  /** Starts a replica that joins the group. */
  async join(address: string, folder = 'joined'): Promise<RunningReplica> {
    const onNotice = (line: string): unknown => this.notices.push(`joined: ${line}`);
    const replica = await joinGroup({
      join: this.peers,
      address,
      cluster: this.cluster,
      folder: join(this.root, folder),
      onNotice,
    });
    this.running.push(replica);
    return replica;
  }

  /** Starts a replica, and waits until its peers have written down that they met it. */
  async startAndMeet(id: number): Promise<RunningReplica> {
    const replica = await this.start(id);
    await this.peersRemember(id, ({ boot }) => boot === replica.boot);
    return replica;
  }

  /** Waits until what each running peer has written down about a replica meets a condition. */
  async peersRemember(
    id: number,
    holds: (known: { boot: number; reached: number }) => boolean,
  ): Promise<void> {
    for (const peer of this.running.filter((one) => one.id !== id)) {
      const file = join(this.root, `n${peer.id}`, 'known.json');
      await expect.poll(() => new Map(JSON.parse(readFileSync(file, 'utf8'))).get(id)).toSatisfy(holds);
    }
  }

  /** Waits until a running replica leads. On a busy machine an election can begin at any time. */
  leader(): Promise<RunningReplica> {
    return vi.waitUntil(() => this.running.find(({ id, leader }) => leader === id), { timeout: waitMs });
  }

  /** Waits until all running replicas have the same log on their disks. A write waits only for a majority. */
  async caughtUp(): Promise<void> {
    const ends = () => this.running.map(logOf).flatMap(({ last, durable }) => [last, durable]);
    await expect.poll(() => new Set(ends()).size).toBe(1);
  }

  async start(id: number, options: Partial<HostOptions> = {}): Promise<RunningReplica> {
    const replica = await startReplica({
      id,
      peers: this.peers,
      cluster: this.cluster,
      onNotice: (line) => this.notices.push(`n${id}: ${line}`),
      onObservation: ({ kind }) => this.observed.push(`n${id}: ${kind}`),
      ...options,
      folder: join(this.root, options.folder ?? `n${id}`),
    });
    this.running.push(replica);
    return replica;
  }

  startAll(options: Partial<HostOptions> = {}): Promise<RunningReplica[]> {
    return Promise.all(this.peers.map((_, id) => this.start(id, options)));
  }

  async stop(replica: RunningReplica): Promise<void> {
    this.running.splice(this.running.indexOf(replica), 1);
    await replica.stop();
  }

  client(options: Partial<ConnectOptions> = {}): GroupClient {
    const client = new GroupClient({ peers: this.peers, cluster: this.cluster, giveUpUs, ...options });
    this.#clients.push(client);
    return client;
  }

  /** Waits for a notice. */
  async noticed(pattern: RegExp): Promise<void> {
    await expect.poll(() => this.notices.join('\n')).toMatch(pattern);
  }

  /** Waits for an observation. */
  async observes({ id }: RunningReplica, kind: KnownObservation['kind']): Promise<void> {
    await expect.poll(() => this.observed).toContain(`n${id}: ${kind}`);
  }

  async end(): Promise<void> {
    for (const client of this.#clients) client.close();
    await Promise.all(this.running.splice(0).map((replica) => replica.stop()));
    rmSync(this.root, { recursive: true, force: true });
  }
}
