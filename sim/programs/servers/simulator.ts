/** The program of a built-in server may ask the simulator for these things. `attach.ts` is the other side. */
import type { Socket } from 'node:net';
import process from 'node:process';
import type { Tracer } from '../index.ts';
import type { HeldStatements } from '../../faults/held-statements.ts';
import type { Store } from '../../store.ts';
import type { Probing } from '../../streams/keep-alive.ts';

export interface Simulator {
  /** Null if the run is not recorded, or the server's definition has no protocol. */
  readonly tracer: Tracer | null;
  /** The result of `makeHost` in the server's definition. */
  readonly host: unknown;
  /**
   * Lets people see the server's keys, rows or requests, when they look into a run. They may ask for some
   * keys, tables or paths by name.
   */
  showData(list: (isWanted?: (name: string) => boolean) => readonly string[]): void;
  /**
   * Lets the simulator save the server's data, list its changes and put it back. Only `restore` runs as the
   * program, so the other methods must use no clock, timer, file or socket.
   */
  offerStore(store: Store): void;
  /** The host's time in milliseconds since the epoch. Unlike `Date.now()`, it never changes the run. */
  wallMs(): number;
  /** Sets the options for keep-alive of a TCP socket, of which Node has only one. */
  probe(socket: Socket, probing: Probing): void;
  /** The statements that faults stop and hold. */
  readonly held: HeldStatements;
  /** A random number of the host, from 0. Such numbers decide timing, apart from the program's own. */
  readonly below: (bound: number) => number;
  /** A value that outlives the program, as its files do. Only the first boot calls `make`. */
  kept<T extends object>(make: () => T): T;
  /** Returns the value that `save` has returned at the end of the set-up; undefined without one. */
  setUpData(): unknown;
  /** Lets a set-up keep the server's data for the runs. */
  saveData(save: () => unknown): void;
  /**
   * The server has refused something that a real one does. A violation after that may be no mistake of its
   * clients.
   * @param answer the text that the client gets
   * @param instead what to do, as a sentence
   */
  noteRefusal(answer: string, instead: string): void;
}

/**
 * The property of the program's `process`. The program is bundled apart from the simulator, so the two cannot
 * share a variable.
 */
export const SIMULATOR = Symbol.for('stormglass.simulator');

/** Undefined on real Node, where tests compare a server with the real one. */
export function simulator(): Simulator | undefined {
  return (process as { [SIMULATOR]?: Simulator })[SIMULATOR];
}
