/**
 * A client's connection to one replica, over simulated TCP. It stands for core/host/network/link.ts, and
 * leaves the same decisions to the same code: when to connect again, when to ping, and when to give a
 * connection up.
 */
import type { ClientMessage } from '../../../core/client-messages.ts';
import type { ReplicaLink } from '../../../core/client/connected-client.ts';
import { Redial } from '../../../core/client/redial.ts';
import { Silence, tickMs } from '../../../core/client/silence.ts';
import { ownLevel } from '../../../core/level.ts';
import type { ConnectedPorts, Connection } from '../../../sim/streams/connected-process.ts';
import { accepted, greeting, ping } from './greetings.ts';

export interface SimulatedLinkEvents {
  up(): void;
  /** The connection broke, or the first attempt failed. Called once until it is up again. */
  down(): void;
  message(message: ClientMessage): void;
}

export class SimulatedLink implements ReplicaLink {
  readonly level: number;
  readonly host: number;
  isUp = false;
  /** `null` between two attempts. */
  connection: Connection | null = null;
  /** When to call `wake`: for the next attempt, the end of the handshake, or the next tick. */
  dueUs = 0;
  readonly #ports: ConnectedPorts;
  readonly #events: SimulatedLinkEvents;
  readonly #redial = new Redial();
  readonly #silence = new Silence();
  #hasReportedDown = false;

  constructor(ports: ConnectedPorts, host: number, events: SimulatedLinkEvents, level = ownLevel) {
    this.level = level;
    this.#ports = ports;
    this.host = host;
    this.#events = events;
    this.#dial();
  }

  send(_frame: Uint8Array, message: ClientMessage): boolean {
    if (this.isUp) this.connection?.send(message);
    return this.isUp;
  }

  received(message: unknown): void {
    this.#silence.heard();
    if (message === accepted) this.#accepted();
    else if (message !== ping) this.#events.message(message as ClientMessage);
  }

  wake(): void {
    if (this.connection === null) return this.#dial();
    if (!this.isUp) return this.ended('slow');
    const next = this.#silence.tick();
    if (next === 'dead') return this.ended('lost');
    if (next === 'ping') this.connection.send(ping);
    this.#wakeAfter(tickMs);
  }

  ended(why: 'slow' | 'lost'): void {
    this.close();
    this.#wakeAfter(this.#redial.failed(why));
    if (this.#hasReportedDown) return;
    this.#hasReportedDown = true;
    this.#events.down();
  }

  close(): void {
    this.connection?.close();
    this.connection = null;
    this.isUp = false;
  }

  #dial(): void {
    this.connection = this.#ports.connect(this.host);
    this.connection.send(greeting);
    this.#wakeAfter(this.#redial.handshakeMs);
  }

  #accepted(): void {
    this.isUp = true;
    this.#hasReportedDown = false;
    this.#redial.connected();
    this.#silence.connected();
    this.#wakeAfter(tickMs);
    this.#events.up();
  }

  #wakeAfter(ms: number): void {
    this.dueUs = this.#ports.clock.monotonicUs() + ms * 1_000;
  }
}
