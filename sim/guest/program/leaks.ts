/**
 * Ends what programs leave on in their thread, such as async hooks and Node's HTTP parsers. These live until they are ended. They
 * would slow down later runs, and keep a whole world in memory. Programs that were killed do not end them, nor do those that run when a
 * world ends.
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

/** The program has ended it itself. */
export function untrackResource({ ports }: Guest, one: Resource): void {
  hosts.get(ports.random)?.delete(one);
}

/** Ends what earlier programs of this host have left on. */
export function closeLeaksOfHost({ ports }: Guest): void {
  for (const one of hosts.get(ports.random)?.keys() ?? []) one.close();
  hosts.delete(ports.random);
}

/** Ends what one child process or thread has left on. A host may start thousands of them. */
export function closeLeaksOf(guest: Guest): void {
  for (const [one, user] of hosts.get(guest.ports.random) ?? []) {
    if (user !== guest) continue;
    untrackResource(guest, one);
    one.close();
  }
}

/** Ends what all programs of this thread have left on. Call it only when no world is running. */
export function closeAllLeaks(): void {
  for (const ofHost of hosts.values()) for (const one of ofHost.keys()) one.close();
  hosts.clear();
}

/** @forTests How many resources programs have left on. */
export function countLeaks(): number {
  return [...hosts.values()].reduce((sum, { size }) => sum + size, 0);
}
