/** The network stack of a simulated machine: connections (TCP), datagrams (UDP), and messages to itself. */
import type { Ports, Random } from '../../../core/ports.ts';
import { NetworkStack } from '../../streams/network-stack.ts';
import { isSegment } from '../../streams/segment.ts';

const LOOPBACK_US = 20;
const nothing = new Uint8Array();

export interface Datagram {
  readonly udp: true;
  /** No program listens on the port that it comes from. */
  readonly isRefusal?: true;
  readonly from: number;
  readonly to: number;
  readonly data: Uint8Array;
}

/** Receives the datagrams of a port. */
export type ReceiveDatagram = (from: number, datagram: Datagram) => void;

export class MachineNetwork extends NetworkStack {
  readonly #datagrams = new Map<number, ReceiveDatagram>();

  /** The stack that the last process of this machine has left, or a new one. */
  static of(ports: Ports, timer: number, random: Random): MachineNetwork {
    const { left } = ports;
    return left instanceof MachineNetwork
      ? left.continueWith(ports)
      : new MachineNetwork(ports, timer, random);
  }

  /** @param receive null: the port is free again */
  bindDatagrams(port: number, receive: ReceiveDatagram | null): void {
    if (receive === null) this.#datagrams.delete(port);
    else this.#datagrams.set(port, receive);
  }

  isBound(port: number): boolean {
    return this.#datagrams.has(port);
  }

  override closeAll(): void {
    this.#datagrams.clear();
    super.closeAll();
  }

  override send(to: number, message: unknown): void {
    if (to === this.ports.node) {
      // Messages of a machine to itself use no link, which could lose them.
      this.alarm(LOOPBACK_US, () => this.receive(to, message));
      return;
    }
    try {
      super.send(to, message);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'NO_SUCH_NODE') throw error;
    }
  }

  override receive(from: number, message: unknown): void {
    if (isSegment(message)) return this.endpoints.receive(from, message);
    const datagram = message as Datagram;
    const listener = this.#datagrams.get(datagram.to);
    if (listener !== undefined) listener(from, datagram);
    // As ICMP does ("port unreachable").
    else if (datagram.isRefusal !== true)
      this.send(from, { udp: true, isRefusal: true, from: datagram.to, to: datagram.from, data: nothing });
  }
}
