/** A replica that takes the connections of clients, as core/host/network/router.ts does on a real host. */
import type { ClientMessage } from '../../../core/client-messages.ts';
import type { DiskError, Ports, Process } from '../../../core/ports.ts';
import type { Replica } from '../../../core/replica/replica.ts';
import type { ConnectedProcess, Connection } from '../../../sim/streams/connected-process.ts';
import { sessionHeardIn } from '../protocol-tap.ts';
import { accepted, greeting, ping } from './greetings.ts';

/** To a replica, each connection is another client. Their numbers are above those of all hosts. */
const firstClient = 1_000;

export class ListeningReplica implements ConnectedProcess {
  readonly #ports: Ports;
  readonly #replica: Process & Partial<Pick<Replica, 'forgetClient'>>;
  readonly #numbers = new Map<Connection, number>();
  readonly #connections = new Map<number, Connection>();
  #nextClient = firstClient;

  constructor(ports: Ports, make: (ports: Ports) => Process) {
    this.#ports = ports;
    const send = (to: number, message: unknown): void =>
      to < firstClient ? ports.transport.send(to, message) : this.#connections.get(to)?.send(message);
    this.#replica = make({ ...ports, transport: { send } });
  }

  message(connection: Connection, message: unknown): void {
    const client = this.#numbers.get(connection);
    if (message === greeting) this.#accept(connection);
    else if (message === ping) connection.send(ping);
    else if (client !== undefined) this.#pass(client, message as ClientMessage);
  }

  #pass(client: number, message: ClientMessage): void {
    // The network does not show when a connection hands a message over.
    const heard = sessionHeardIn(message);
    if (heard !== null) this.#ports.emit(heard);
    this.#replica.receive(client, message);
  }

  #accept(connection: Connection): void {
    this.#numbers.set(connection, this.#nextClient);
    this.#connections.set(this.#nextClient, connection);
    this.#nextClient += 1;
    connection.send(accepted);
  }

  closed(connection: Connection): void {
    const client = this.#numbers.get(connection);
    if (client === undefined) return;
    this.#numbers.delete(connection);
    this.#connections.delete(client);
    this.#replica.forgetClient?.(client);
  }

  start(): void {
    this.#replica.start?.();
  }

  receive(from: number, message: unknown): void {
    this.#replica.receive(from, message);
  }

  wake(key: number): void {
    this.#replica.wake(key);
  }

  synced(token: number, error: DiskError | null): void {
    this.#replica.synced?.(token, error);
  }

  describe(): unknown {
    return this.#replica.describe?.();
  }
}
