/**
 * Ends what programs leave on in their thread, such as async hooks and Node's HTTP parsers. These live until they are ended. They
 * would slow down later runs, and keep a whole world in memory. Programs that were killed do not end them, nor do those that run when a
 * world ends.
 */
import type { Random } from '../../../core/ports.ts';
import type { Machine } from './guest.ts';
import { endTracing } from '../trace/tracing.ts';

export interface LeftOn {
  close(): void;
}

/** By the random stream of their host, which stays the same across boots. */
const hosts = new Map<Random, Map<LeftOn, Machine>>();

/** A program uses `one` until it ends, its host boots again, or the run ends. */
export function turnedOn(machine: Machine, one: LeftOn): void {
  const { random } = machine.ports;
  const ofHost = hosts.get(random);
  if (ofHost === undefined) hosts.set(random, new Map([[one, machine]]));
  else ofHost.set(one, machine);
}

/** The program has ended it itself. */
export function turnedOff({ ports }: Machine, one: LeftOn): void {
  hosts.get(ports.random)?.delete(one);
}

/** Ends what earlier programs of this host have left on. */
export function endLeftOn({ ports }: Machine): void {
  for (const one of hosts.get(ports.random)?.keys() ?? []) one.close();
  hosts.delete(ports.random);
}

/** Ends what one child process or thread has left on. A host may start thousands of them. */
export function endLeftOnBy(machine: Machine): void {
  for (const [one, user] of hosts.get(machine.ports.random) ?? []) {
    if (user !== machine) continue;
    turnedOff(machine, one);
    one.close();
  }
}

/** Ends what all programs of this thread have left on. Call it only when no world is running. */
export function endAllLeftOn(): void {
  for (const ofHost of hosts.values()) for (const one of ofHost.keys()) one.close();
  hosts.clear();
  endTracing();
}

/** @forTests How many resources programs have left on. */
export function countLeftOn(): number {
  return [...hosts.values()].reduce((sum, { size }) => sum + size, 0);
}
