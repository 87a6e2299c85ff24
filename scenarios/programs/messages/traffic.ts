/** Counts all messages between replicas, understood or not, and notes the ports that they use. */
import type { TrafficSoFar } from '../../../core/observe-messages.ts';
import { countAt } from '../../../properties/map-entries.ts';

export class Traffic {
  count = 0;
  /** Whether one has written anything to another. Data in an unknown protocol may never make a message. */
  hasData = false;
  /** Those that have sent a message, or were sent one. */
  readonly hosts = new Set<number>();
  readonly #ports = new Map<number, Set<number>>();
  /** By sender and receiver. */
  readonly #sent = new Map<string, number>();
  /** By receiver. */
  readonly #unreadable = new Map<number, number>();

  add(from: number, to: number, { host, port }: { readonly host: number; readonly port: number }): void {
    this.count += 1;
    this.hasData = true;
    countAt(this.#sent, `${from} ${to}`);
    this.hosts.add(from).add(to);
    this.#ports.getOrInsertComputed(host, () => new Set()).add(port);
  }

  addUnreadable(to: number): void {
    countAt(this.#unreadable, to);
  }

  soFar(reader: number, sender: number): TrafficSoFar {
    const replies = this.#sent.get(`${reader} ${sender}`) ?? 0;
    return { unreadable: this.#unreadable.get(reader) ?? 0, replies };
  }

  portsOf(host: number): readonly number[] {
    return [...(this.#ports.get(host) ?? [])];
  }
}
