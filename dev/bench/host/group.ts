/** Runs three replicas as processes on loopback with a real disk, and puts load on them. */
import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { GroupClient } from '../../../core/host/index.ts';
import { built } from '../own-process.ts';
import { freePorts } from './free-ports.ts';
import { drive } from './load.ts';
import type { Throughput } from './load.ts';
import type { ReplicaCounts, ReplicaSettings } from './replica.ts';
import type { LoadedSystem } from './under-load.ts';

const REPLICAS = 3;
/** Time limit for a process to end. */
const PATIENCE_MS = 5_000;

/** Results for a group under load. */
export interface GroupThroughput extends Throughput {
  /** Fsyncs of the leader. */
  readonly fsyncsASecond: number;
}

export class HostGroup implements LoadedSystem {
  readonly peers: readonly string[];
  readonly #children: ChildProcess[] = [];
  readonly #folder: string;
  readonly #watchesPauses: boolean;

  private constructor(peers: readonly string[], folder: string, watchesPauses: boolean) {
    this.peers = peers;
    this.#folder = folder;
    this.#watchesPauses = watchesPauses;
    for (const address of peers) this.#fork(address);
  }

  /** @param folder an empty folder; the caller removes it */
  static async start(folder: string, { watchesPauses = false } = {}): Promise<HostGroup> {
    return new HostGroup(await freeAddresses(REPLICAS), folder, watchesPauses);
  }

  /** Starts a replica that waits until a change of members adds it. @returns its address */
  async startSpare(): Promise<string> {
    const address = (await freeAddresses(1))[0]!;
    this.#fork(address);
    return address;
  }

  /**
   * A replica has its own process group, so that Ctrl-C for the benchmark does not kill it under load. It
   * ends when the benchmark ends.
   */
  #fork(address: string): void {
    const settings: ReplicaSettings = {
      address,
      founders: this.peers,
      folder: join(this.#folder, `replica-${this.#children.length}`),
      watchesPauses: this.#watchesPauses,
    };
    this.#children.push(
      fork(built('host/replica'), [JSON.stringify(settings)], {
        detached: true,
        stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
      }),
    );
  }

  /**
   * Measures acknowledged writes of clients. Each writes its own key, one write at a time.
   * @param bytes size of a value
   * @param stop ends the measurement early; its figures are then invalid
   * @throws OperationError if a write is not acknowledged
   */
  async measure(clients: number, bytes: number, forMs: number, stop?: AbortSignal): Promise<GroupThroughput> {
    const group = Array.from({ length: clients }, () => new GroupClient({ peers: this.peers }));
    const before: ReplicaCounts[] = [];
    const after: ReplicaCounts[] = [];
    const value = 'v'.repeat(bytes);
    let beganMs = 0;
    let endedMs = 0;
    try {
      // On a busy machine, the replicas may start later than a client gives up.
      await this.counts();
      // A new group has no leader yet, and its clients have no sessions.
      await Promise.all(group.map((client, i) => client.put(`k${i}`, value)));
      const throughput = await drive(clients, forMs, (client) => group[client]!.put(`k${client}`, value), {
        onMeasured: async (phase) => {
          if (phase === 'begins') {
            before.push(...(await this.counts()));
            beganMs = performance.now();
          } else {
            endedMs = performance.now();
            after.push(...(await this.counts()));
          }
        },
        ...(stop !== undefined && { stop }),
      });
      const leader = Math.max(0, after[0]!.leader);
      const fsyncs = after[leader]!.fsyncs - before[leader]!.fsyncs;
      return { ...throughput, fsyncsASecond: fsyncs / ((endedMs - beganMs) / 1_000) };
    } finally {
      for (const client of group) client.close();
    }
  }

  /** Stops the processes, and waits until they have ended. */
  async stop(): Promise<void> {
    await Promise.all(this.#children.map(ended));
  }

  counts(): Promise<readonly ReplicaCounts[]> {
    return Promise.all(this.#children.map(countsOf));
  }
}

async function freeAddresses(count: number): Promise<string[]> {
  return (await freePorts(count)).map((port) => `127.0.0.1:${port}`);
}

function isGone(child: ChildProcess): boolean {
  return child.exitCode !== null || child.signalCode !== null;
}

function countsOf(child: ChildProcess): Promise<ReplicaCounts> {
  return new Promise((resolve, reject) => {
    const gone = (): void => reject(new Error('a replica ended while it was measured.'));
    if (!child.connected) {
      gone();
      return;
    }
    child.once('disconnect', gone);
    child.once('message', (counts) => {
      child.off('disconnect', gone);
      resolve(counts as ReplicaCounts);
    });
    child.send('counts');
  });
}

function ended(child: ChildProcess): Promise<void> {
  return new Promise((resolve) => {
    if (isGone(child)) {
      resolve();
      return;
    }
    const hurry = setTimeout(() => child.kill('SIGKILL'), PATIENCE_MS);
    child.once('exit', () => {
      clearTimeout(hurry);
      resolve();
    });
    if (child.connected) child.disconnect();
  });
}
