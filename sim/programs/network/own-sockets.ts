/** The ports and connections of one program, among those of its machine. They close when it ends. */
import type { Connection, ConnectionEvents } from '../../streams/connection.ts';
import type { Accept, ConnectOptions } from '../../streams/endpoints.ts';
import type { Datagram, MachineNetwork, ReceiveDatagram } from './machine-network.ts';

export class OwnSockets {
  readonly #networkStack: MachineNetwork;
  readonly #listeners = new Set<number>();
  readonly #datagramPorts = new Set<number>();
  readonly #connections = new WeakSet<Connection>();
  readonly #releases = new Set<() => void>();

  constructor(stack: MachineNetwork) {
    this.#networkStack = stack;
  }

  /** The ports on which any program of the machine listens. */
  get listening(): readonly number[] {
    return this.#networkStack.endpoints.listening;
  }
  /** The ports on which this program listens. */
  get ownPorts(): readonly number[] {
    return [...this.#listeners];
  }
  get datagramPorts(): readonly number[] {
    return [...this.#datagramPorts];
  }
  /** How often any program of the machine has sent data over TCP in this boot. */
  get sentData(): number {
    return this.#networkStack.endpoints.sentData;
  }
  freePort(): number {
    return this.#networkStack.endpoints.freePort();
  }

  connect(peer: number, peerPort: number, events: ConnectionEvents, options: ConnectOptions): Connection {
    const connection = this.#networkStack.endpoints.connect(peer, peerPort, events, options);
    this.#connections.add(connection);
    return connection;
  }

  /**
   * @param isLoopback whether other hosts are refused
   * @returns whether the port was free
   */
  listen(port: number, accept: Accept, isLoopback: boolean): boolean {
    const own: Accept = (connection) => {
      this.#connections.add(connection);
      return accept(connection);
    };
    const isFree = this.#networkStack.endpoints.listen(port, own, isLoopback);
    if (isFree) this.#listeners.add(port);
    return isFree;
  }
  unlisten(port: number): void {
    if (this.#listeners.delete(port)) this.#networkStack.endpoints.unlisten(port);
  }

  /** Other processes use this connection, too. So it does not close with this program. */
  disown(connection: Connection): void {
    this.#connections.delete(connection);
  }
  /**
   * Calls `release` when the program ends. It must call no code of a program.
   * @returns a function that calls it earlier
   */
  own(release: () => void): () => void {
    const once = (): void => void (this.#releases.delete(once) && release());
    this.#releases.add(once);
    return once;
  }

  /** The datagram is lost if no host has the address. */
  send(to: number, datagram: Datagram): void {
    this.#networkStack.send(to, datagram);
  }
  /** Whether another program of the machine receives the datagrams of this port. */
  isBoundByOther(port: number): boolean {
    return this.#networkStack.isBound(port) && !this.#datagramPorts.has(port);
  }
  /** Receives datagrams (UDP) on a port; null: stops that. */
  bindDatagrams(port: number, receive: ReceiveDatagram | null): void {
    if (receive === null) this.#datagramPorts.delete(port);
    else this.#datagramPorts.add(port);
    this.#networkStack.bindDatagrams(port, receive);
  }

  /** Written data is still sent, then the connections end. */
  closeAll(): void {
    for (const release of this.#releases) release();
    for (const port of this.#listeners) this.unlisten(port);
    for (const port of this.#datagramPorts) this.bindDatagrams(port, null);
    for (const connection of this.#networkStack.endpoints.connections)
      if (this.#connections.has(connection)) connection.close();
  }
}
