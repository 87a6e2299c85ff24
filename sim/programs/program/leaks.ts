/**
 * Closes the resources that programs leak in their thread, such as async hooks and Node's HTTP parsers. A
 * leak slows down later runs, and keeps a whole world in memory. Programs that were killed close nothing, nor
 * do those that still run when a world ends.
 */
import type { Random } from '../../../core/ports.ts';
import type { Guest } from './guest.ts';

export interface Resource {
  close(): void;
}

/** By the random stream of their host, which stays the same across boots. */
const hosts = new Map<Random, Map<Resource, Guest>>();

/** A program uses `one` until it ends, its host boots again, or the run ends. */
export function trackResource(guest: Guest, one: Resource): void {
  const { random } = guest.ports;
  const ofHost = hosts.get(random);
  if (ofHost === undefined) hosts.set(random, new Map([[one, guest]]));
  else ofHost.set(one, guest);
}

/** The program has closed it itself. */
export function untrackResource({ ports }: Guest, one: Resource): void {
  hosts.get(ports.random)?.delete(one);
}

/** For the earlier programs of this host. */
export function closeLeaksOfHost({ ports }: Guest): void {
  for (const one of hosts.get(ports.random)?.keys() ?? []) one.close();
  hosts.delete(ports.random);
}

/** For one child process or thread. A host may start thousands of them. */
export function closeLeaksOf(guest: Guest): void {
  for (const [one, user] of hosts.get(guest.ports.random) ?? []) {
    if (user !== guest) continue;
    untrackResource(guest, one);
    one.close();
  }
}

/** For all programs of this thread. Call it only when no world is running. */
export function closeAllLeaks(): void {
  for (const ofHost of hosts.values()) for (const one of ofHost.keys()) one.close();
  hosts.clear();
}

/** @forTests */
export function countLeaks(): number {
  return [...hosts.values()].reduce((sum, { size }) => sum + size, 0);
}
