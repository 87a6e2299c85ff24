/** The simulated client with a connection to each replica, as core/host/client/client-driver.ts has. */
import type { ClientMessage } from '../../../core/client-messages.ts';
import type { Connections } from '../../../core/client/client.ts';
import { ConnectedClient } from '../../../core/client/connected-client.ts';
import { never } from '../../../core/never.ts';
import type { ConnectedPorts, Connection } from '../../../sim/streams/connected-process.ts';
import { ReplicaClient, type ReplicaParts } from '../replica-system.ts';
import { renewalTriedBy } from '../replica-tap.ts';
import { SimulatedLink, type SimulatedLinkEvents } from './simulated-link.ts';

/** The timers below belong to the client and to its watches. */
const linksTimer = 2;
/** On a real host, the client hears of a dropped message after a turn of a busy event loop. */
const turnMaxUs = 60_000;

type Rest = ConstructorParameters<typeof ReplicaClient> extends [unknown, ...infer R] ? R : never;

export class LinkedClient extends ReplicaClient {
  readonly #ports: ConnectedPorts;
  readonly #wired: ConnectedClient;
  /** By the client's number for a connection. */
  readonly #links = new Map<number, SimulatedLink>();
  readonly #levelAt: ReplicaParts['levelAt'];
  #settleAtUs = never;
  #armedAtUs = never;

  constructor(ports: ConnectedPorts, ...rest: Rest) {
    super(ports, ...rest);
    this.#ports = ports;
    const [, , , , parts] = rest;
    this.#levelAt = parts?.levelAt;
    this.#wired = new ConnectedClient(this.client, {
      linkTo: (node) => this.#links.get(node),
      settleSoon: () => (this.#settleAtUs = this.#nowUs() + ports.random.below(turnMaxUs)),
    });
  }

  override send(to: number, message: ClientMessage): void {
    // The network does not show a message that was dropped for want of a connection.
    const renewal = renewalTriedBy(message);
    if (renewal !== null) this.#ports.emit(renewal);
    this.#wired.send(to, message);
  }

  override connect(wanted: Connections): void {
    for (const [node, link] of this.#links) {
      if (wanted.has(node)) continue;
      link.close();
      this.#links.delete(node);
    }
    for (const [node, { address }] of wanted)
      if (!this.#links.has(node)) this.#links.set(node, this.#newLink(node, Number(address)));
  }

  #newLink(node: number, host: number): SimulatedLink {
    const events: SimulatedLinkEvents = {
      up: () => this.#wired.up(this.#nowUs(), node, host, link.level),
      down: () => this.#wired.down(this.#nowUs(), node),
      message: (message) => this.client.receive(this.#nowUs(), node, message),
    };
    const link = new SimulatedLink(this.#ports, host, events, this.#levelAt?.(host));
    return link;
  }

  message(connection: Connection, message: unknown): void {
    this.#linkWith(connection)?.received(message);
    this.flush();
  }

  closed(connection: Connection): void {
    this.#linkWith(connection)?.ended('lost');
    this.flush();
  }

  #linkWith(connection: Connection): SimulatedLink | undefined {
    for (const link of this.#links.values()) if (link.connection === connection) return link;
    return undefined;
  }

  override wake(key: number): void {
    if (key !== linksTimer) return super.wake(key);
    const nowUs = this.#nowUs();
    this.#armedAtUs = never;
    for (const link of this.#links.values()) if (link.dueUs <= nowUs) link.wake();
    if (this.#settleAtUs <= nowUs) {
      this.#settleAtUs = never;
      this.#wired.settle(nowUs);
    }
    this.flush();
  }

  protected override flush(): void {
    super.flush();
    let atUs = this.#settleAtUs;
    for (const { dueUs } of this.#links.values()) atUs = Math.min(atUs, dueUs);
    if (atUs !== this.#armedAtUs && atUs !== never) this.#ports.timers.set(linksTimer, atUs);
    this.#armedAtUs = atUs;
  }

  #nowUs(): number {
    return this.#ports.clock.monotonicUs();
  }
}
