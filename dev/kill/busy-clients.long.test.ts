/** The clients of the scenarios `busy-clients` and `connections-break`, on real processes. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { waitMs } from '../build/time-limits.ts';
import { GroupClient, type Leadership } from '../../core/host/index.ts';
import { freePorts } from '../../core/host/real-group.test-support.ts';
import { ReplicaProcess } from './processes.ts';
import { Relay } from './relay.test-support.ts';

const times = <T>(count: number, make: (i: number) => Promise<T>): Promise<T[]> =>
  Promise.all(Array.from({ length: count }, (_, i) => make(i)));

/** It watches a key that all clients write, renews a leadership, and has more waits than its window holds. */
class BusyClient {
  readonly client: GroupClient;
  readonly name: string;
  /** The versions of its acknowledged writes, and those that its watch has heard. */
  readonly written: number[] = [];
  readonly heard: number[] = [];
  leadership!: Leadership;
  sessionsLost = 0;
  isWriting = true;
  writing!: Promise<void>;

  constructor(peers: readonly string[], name: string) {
    this.client = new GroupClient({ peers, sessionTtlUs: 60e6, onSessionLost: () => this.sessionsLost++ });
    this.name = name;
  }

  async join(): Promise<void> {
    const { client, name } = this;
    this.leadership = await client.campaign(`team-${name}`, name, { ttlMs: 20_000 });
    await client.put(`alive/${name}`, 1, { ephemeral: true });
    const watch = client.watch({ key: 'watched' });
    await watch.ready;
    void (async () => {
      for await (const { index } of watch) this.heard.push(index);
    })();
  }

  /** Stands by for the leaderships of the others. */
  standBy(others: readonly BusyClient[]): void {
    for (let i = 0; i < 120; i += 1)
      this.client.campaign(`team-${others[i % others.length]!.name}`, `${this.name}-${i}`).catch(() => {});
  }

  async write(): Promise<void> {
    while (this.isWriting) {
      await this.client.put('watched', this.name).then(({ version }) => this.written.push(version), String);
      await sleep(50);
    }
  }

  /** Each call must succeed. */
  async burst(round: number): Promise<void> {
    const { client, name } = this;
    const barrier = await client.barrier(`meeting-${round}`, { minParticipants: 130 });
    await times(130, (i) => barrier.register(`task-${i}`));
    const tokens: number[][] = [[], [], [], [], []];
    await Promise.all([
      times(130, (i) => barrier.arrive(`task-${i}`)),
      times(300, (i) => client.put(`key-${i % 50}`, i)),
      times(300, (i) => client.get(`key-${i % 50}`)),
      times(150, (i) =>
        client.withLock(
          `account-${i % 5}`,
          async ({ guard, token }) => {
            tokens[i % 5]!.push(token);
            await client.put(`balance-${i % 5}`, name, { guard });
          },
          { waitMs },
        ),
      ),
    ]);
    for (const ofLock of tokens) expect(ofLock).toEqual(ofLock.toSorted((a, b) => a - b));
  }
}

const faults: Record<string, (replica: ReplicaProcess, relay: Relay) => Promise<void> | void> = {
  async kill(replica) {
    await replica.kill();
    await sleep(500);
    replica.start();
  },
  async cut(_, relay) {
    relay.refuses = true;
    relay.reset();
    await sleep(1_000);
    relay.refuses = false;
  },
  reset: (_, relay) => relay.reset(),
  silence: (_, relay) => relay.silence(),
};

async function startGroup() {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-busy-'));
  const ports = await freePorts(6);
  const peers = ports.slice(0, 3).map((port) => `127.0.0.1:${port}`);
  const relays = ports.slice(3).map((port) => new Relay(port));
  const replicas = peers.map((address, id) => new ReplicaProcess(id, address, peers, folder, 'real'));
  onTestFinished(async () => {
    await Promise.all(replicas.map((replica) => replica.kill()));
    for (const relay of relays) relay.close();
    rmSync(folder, { recursive: true, force: true });
  });
  for (const [id, replica] of replicas.entries()) {
    await relays[id]!.listen(ports[id]!);
    replica.bind = `127.0.0.1:${ports[3 + id]}`;
    replica.start();
  }
  const leader = async (): Promise<number> => {
    await vi.waitUntil(() => replicas.every(({ isBack }) => isBack), { timeout: waitMs });
    return replicas.map(({ leading }) => leading).sort((a, b) => b.term - a.term)[0]!.leader;
  };
  return { peers, relays, replicas, leader };
}

test('busy clients succeed again after each kill, cut and reset, and lose nothing', async () => {
  const { peers, relays, replicas, leader } = await startGroup();
  await leader();
  const clients = Array.from({ length: 6 }, (_, i) => new BusyClient(peers, `c${i}`));
  onTestFinished(() => clients.forEach(({ client }) => client.close()));
  await Promise.all(clients.map((one) => one.join()));
  for (const one of clients.slice(0, 2)) one.standBy(clients.slice(2));
  for (const one of clients) one.writing = one.write();

  const rounds = [1, 2].flatMap(() => Object.entries(faults));
  for (const [round, [name, inject]] of rounds.entries()) {
    const victim = await leader();
    await inject(replicas[victim]!, relays[victim]!);
    await leader();
    const before = clients.map(({ written }) => written.length);
    const starved = () => clients.filter(({ written }, i) => written.length < before[i]! + 10);
    await expect.poll(() => starved().map((one) => one.name), { message: `after a ${name}` }).toEqual([]);
    await clients[round % clients.length]!.burst(round);
  }

  for (const one of clients) one.isWriting = false;
  await Promise.all(clients.map(({ writing }) => writing));
  const acknowledged = clients.flatMap(({ written }) => written);
  for (const { heard, leadership, sessionsLost } of clients) {
    await expect.poll(() => new Set([...heard, ...acknowledged]).size - heard.length).toBe(0);
    expect(heard).toEqual(heard.toSorted((a, b) => a - b));
    expect([leadership.signal.aborted, sessionsLost]).toEqual([false, 0]);
  }
  expect((await clients[0]!.client.list('alive/')).entries).toHaveLength(clients.length);
  expect(replicas.map(({ endedByThemselves }) => endedByThemselves)).toEqual([0, 0, 0]);
});
