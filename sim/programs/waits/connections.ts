/** Notes where programs open connections, and when they last used them. */
import type { Guest } from '../program/guest.ts';
import { stackBelow } from './frames.ts';
import type { Moment, Origin, Origins } from './origin.ts';

export interface WatchedConnection {
  readonly origin: Origin;
  /** The host at the other end; undefined: it has not begun to connect, or was accepted. */
  peer: number | undefined;
  wrote: Origin | undefined;
  read: Moment | undefined;
  closed: Moment | undefined;
}

export class ConnectionWatch {
  readonly all: WatchedConnection[] = [];
  readonly #byHandle = new WeakMap<object, WatchedConnection>();
  readonly #origins: Origins;

  constructor(origins: Origins) {
    this.#origins = origins;
  }

  /** @returns stops it */
  start(): () => void {
    watching.connections = this;
    return () => void (watching.connections = null);
  }

  /** Only now is the program's line on the stack. The socket connects after a lookup of the name. */
  made(guest: Guest, handle: object): void {
    if (this.#byHandle.has(handle)) return;
    const origin = this.#origins.of(guest, stackBelow(this.made, guest));
    this.#byHandle.set(handle, {
      origin,
      peer: undefined,
      wrote: undefined,
      read: undefined,
      closed: undefined,
    });
  }
  connects(handle: object, peer: number): void {
    const connection = this.#byHandle.get(handle);
    if (connection !== undefined) this.all.push(Object.assign(connection, { peer }));
  }
  writes(guest: Guest, handle: object): void {
    const connection = this.#byHandle.get(handle);
    if (connection?.peer !== undefined)
      connection.wrote = this.#origins.of(guest, stackBelow(this.writes, guest));
  }
  reads(handle: object): void {
    const connection = this.#byHandle.get(handle);
    if (connection !== undefined) connection.read = this.#origins.now;
  }
  closes(handle: object): void {
    const connection = this.#byHandle.get(handle);
    if (connection !== undefined) connection.closed = this.#origins.now;
  }
}

/** Sockets report to it. Null in all runs but those that look for waits. */
export const watching: { connections: ConnectionWatch | null } = { connections: null };
