/** Stands at the address of a replica, and passes each connection on to it, unless a fault is on. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';

export class Relay {
  readonly #sockets = new Set<Socket>();
  readonly #server = createServer({ noDelay: true }, (socket) => this.#accept(socket));
  readonly #toPort: number;
  /** While it is set, each new connection is reset at once. */
  refuses = false;

  constructor(toPort: number) {
    this.#toPort = toPort;
  }

  async listen(port: number): Promise<void> {
    await once(this.#server.listen(port, '127.0.0.1'), 'listening');
  }

  #accept(outer: Socket): void {
    if (this.refuses) return void outer.resetAndDestroy();
    const inner = connect({ port: this.#toPort, host: '127.0.0.1', noDelay: true });
    for (const [one, other] of [
      [outer, inner],
      [inner, outer],
    ] as const) {
      this.#sockets.add(one);
      one.on('error', () => {});
      one.on('close', () => this.#sockets.delete(one) && other.destroy());
      one.pipe(other);
    }
  }

  reset(): void {
    for (const socket of this.#sockets) {
      if (socket.connecting) socket.destroy();
      else socket.resetAndDestroy();
    }
  }

  /** The present connections stay open, and carry nothing any more. */
  silence(): void {
    for (const socket of this.#sockets) socket.unpipe().resume();
  }

  close(): void {
    this.#server.close();
    this.reset();
  }
}
