/** The ports and connections of one program, among those of its machine. They close when it ends. */
import type { Connection, ConnectionEvents } from '../streams/connection.ts';
import type { Accept } from '../streams/endpoints.ts';
import type { Hear, MachineStack } from './machine-stack.ts';

export class OwnSockets {
  readonly #stack: MachineStack;
  readonly #listeners = new Set<number>();
  readonly #datagramPorts = new Set<number>();
  readonly #connections = new WeakSet<Connection>();

  constructor(stack: MachineStack) {
    this.#stack = stack;
  }

  /** The ports on which any program of the machine listens. */
  get listening(): readonly number[] {
    return this.#stack.endpoints.listening;
  }
  /** The ports on which this program listens. */
  get ownPorts(): readonly number[] {
    return [...this.#listeners];
  }
  freePort(): number {
    return this.#stack.endpoints.freePort();
  }

  /** @param ownPort undefined: any free one */
  connect(peer: number, peerPort: number, events: ConnectionEvents, ownPort?: number): Connection {
    const connection = this.#stack.endpoints.connect(peer, peerPort, events, ownPort);
    this.#connections.add(connection);
    return connection;
  }

  /** @returns whether the port was free */
  listen(port: number, accept: Accept): boolean {
    const isFree = this.#stack.endpoints.listen(port, (connection) => {
      this.#connections.add(connection);
      return accept(connection);
    });
    if (isFree) this.#listeners.add(port);
    return isFree;
  }
  unlisten(port: number): void {
    if (this.#listeners.delete(port)) this.#stack.endpoints.unlisten(port);
  }

  /** Receives datagrams (UDP) on a port; null: stops that. */
  hear(port: number, receive: Hear | null): void {
    if (receive === null) this.#datagramPorts.delete(port);
    else this.#datagramPorts.add(port);
    this.#stack.hear(port, receive);
  }

  /** Written data is still sent, then the connections end. */
  closeAll(): void {
    for (const port of this.#listeners) this.unlisten(port);
    for (const port of this.#datagramPorts) this.hear(port, null);
    for (const connection of this.#stack.endpoints.connections)
      if (this.#connections.has(connection)) connection.close();
  }
}
