/**
 * Lets programs that were written for one machine run on several hosts. `localhost:PORT` then reaches the one
 * host that listens on PORT, over a link like any other.
 */
import type { Ports } from '../../../core/ports.ts';

type Protocol = 'tcp' | 'udp';

export class SharedLocalhost {
  /** By protocol and port: the hosts that have listened there. One that is down still owns its port. */
  readonly #owners = new Map<string, Set<number>>();
  /** By protocol, host and port: the sockets that have reached another host as `localhost`. */
  readonly #callers = new Set<string>();

  listens(protocol: Protocol, host: number, port: number): void {
    const key = `${protocol} ${port}`;
    this.#owners.set(key, (this.#owners.get(key) ?? new Set<number>()).add(host));
  }

  /** If no host or several have the port, the caller stays on its own host. */
  hostOf(protocol: Protocol, port: number, caller: number): number {
    const [owner = caller, other] = this.#owners.get(`${protocol} ${port}`) ?? [];
    return other === undefined ? owner : caller;
  }

  calls(protocol: Protocol, host: number, ownPort: number): void {
    this.#callers.add(`${protocol} ${host} ${ownPort}`);
  }

  /** Whether this socket seems to be on the receiver's machine. Programs may tell their peers by that. */
  isCaller(protocol: Protocol, host: number, port: number): boolean {
    return this.#callers.has(`${protocol} ${host} ${port}`);
  }
}

/** By the object that stands for the network of a world. */
const worlds = new WeakMap<object, SharedLocalhost>();

export function sharedLocalhostOf({ lan }: Ports): SharedLocalhost {
  const shared = worlds.get(lan as object) ?? new SharedLocalhost();
  worlds.set(lan as object, shared);
  return shared;
}
