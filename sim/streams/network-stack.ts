/**
 * The network stack of a machine. It outlives processes: when one is killed, the stack closes its
 * connections, sends again what gets lost, and refuses what still arrives. The next process continues with
 * the same stack. Only a power cut ends it.
 */
import type { Ports, Process, Random } from '../../core/ports.ts';
import { Alarms } from './alarms.ts';
import { BRAND, hasBrand } from './brands.ts';
import type { Alarm } from './connection.ts';
import { Endpoints } from './endpoints.ts';
import { lanOf } from './lan.ts';
import { isSegment } from './segment.ts';
import type { Data, Segment } from './segment.ts';

export function isNetworkStack<D extends Data = Uint8Array>(value: unknown): value is NetworkStack<D> {
  return hasBrand(value, 'NetworkStack');
}

export class NetworkStack<D extends Data = Uint8Array> implements Process {
  readonly [BRAND] = 'NetworkStack';
  readonly endpoints: Endpoints<D>;
  /** Deadlines of connections. A process may add its own. */
  readonly alarms = new Alarms();
  /** The ports of the current process. */
  protected ports: Ports;
  readonly #timer: number;

  /**
   * @param timer the timer key for the deadlines
   * @param random draws the ports and ids of connections
   */
  constructor(ports: Ports, timer: number, random: Random = ports.random) {
    this.ports = ports;
    this.#timer = timer;
    this.endpoints = new Endpoints({
      node: ports.node,
      lan: lanOf(ports),
      random,
      nowUs: () => this.ports.clock.monotonicUs(),
      send: (to, segment) => this.send(to, segment),
      later: (us, callback) => this.alarm(us, callback),
    });
  }

  /** A new process uses the stack. */
  continueWith(ports: Ports): this {
    this.ports = ports;
    return this;
  }

  send(to: number, message: unknown): void {
    this.ports.transport.send(to, message);
  }

  alarm(us: number, callback: () => void): Alarm {
    return this.alarms.set(this.ports.clock.monotonicUs() + us, callback);
  }

  /** For faults, which act between events: calls back in an event of this host, after any pause. */
  soon(callback: () => void): void {
    this.alarm(0, callback);
    this.ports.timers.set(this.#timer, this.ports.clock.monotonicUs());
  }

  /** Calls what is due. */
  ring(): void {
    const nowUs = this.ports.clock.monotonicUs();
    for (let due = this.alarms.takeDue(nowUs); due !== null; due = this.alarms.takeDue(nowUs)) due();
  }

  /** The process has ended. Call it before `killed` of the process returns the stack. */
  closeAll(): void {
    this.endpoints.closeAll();
    this.endpoints.flush();
  }

  /* Called by the world while no process runs. */

  start(): void {
    this.drain();
  }
  receive(from: number, message: unknown): void {
    if (isSegment(message)) this.endpoints.receive(from, message as unknown as Segment<D>);
  }
  wake(): void {
    this.ring();
  }
  drain(): void {
    this.endpoints.flush();
    const { nextAtUs } = this.alarms;
    if (nextAtUs < Infinity) this.ports.timers.set(this.#timer, nextAtUs);
    else this.ports.timers.cancel(this.#timer);
  }
}
