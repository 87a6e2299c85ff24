/** Counts all messages between replicas, understood or not, and notes the ports that they use. */
import { madeAt } from '../../../properties/map-entries.ts';

export class Traffic {
  count = 0;
  /** Those that have sent a message, or were sent one. */
  readonly hosts = new Set<number>();
  readonly #ports = new Map<number, Set<number>>();

  add(from: number, to: number, { host, port }: { readonly host: number; readonly port: number }): void {
    this.count += 1;
    this.hosts.add(from).add(to);
    madeAt(this.#ports, host, () => new Set()).add(port);
  }

  portsOf(host: number): readonly number[] {
    return [...(this.#ports.get(host) ?? [])];
  }
}
