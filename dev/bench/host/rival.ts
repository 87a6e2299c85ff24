/** A group of three processes on loopback, with TLS, whose processor time is compared with another's. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';

/** A client with a connection of its own. Each call rejects unless the group has done what was asked. */
export interface RivalClient {
  put(key: string, value: string): Promise<unknown>;
  /** A linearizable read. */
  get(key: string): Promise<unknown>;
  /** Reads two balances, and moves 1 from one to the other, atomically. */
  transfer(from: string, to: string): Promise<unknown>;
  /** Takes a lock that nobody else wants, and releases it. */
  turnAlone(lock: string): Promise<unknown>;
  /** Waits for a lock, and releases it. */
  turnInQueue(lock: string): Promise<unknown>;
  close(): void;
}

export interface Rival {
  readonly servers: readonly ChildProcess[];
  connect(): Promise<RivalClient>;
}

export function cpuUsOf({ servers }: Rival): number {
  return servers.reduce((sum, { pid }) => sum + cpuUsOfProcess(pid!), 0);
}

/** The time that all its threads have run, in user and in system mode. Linux only. */
export function cpuUsOfProcess(pid: number): number {
  const threads = readdirSync(`/proc/${pid}/task`).map((thread) => `/proc/${pid}/task/${thread}/schedstat`);
  return threads.reduce((sum, file) => sum + Number.parseInt(readFileSync(file, 'utf8')) / 1_000, 0);
}

export async function kill({ servers }: Rival): Promise<void> {
  await Promise.all(servers.filter((server) => server.kill('SIGKILL')).map((one) => once(one, 'close')));
}
