/**
 * Clients by the names that they listen to: channels, or keys. Of one name, the client that came first is the
 * first.
 */
import type { Client } from './client.ts';

const noClients: ReadonlySet<Client> = new Set();

export class Listeners {
  readonly #byName = new Map<string, Set<Client>>();

  of(name: string): ReadonlySet<Client> {
    return this.#byName.get(name) ?? noClients;
  }
  names(): readonly string[] {
    return [...this.#byName.keys()];
  }
  add(name: string, client: Client): void {
    const known = this.#byName.get(name);
    if (known === undefined) this.#byName.set(name, new Set([client]));
    else known.add(client);
  }
  remove(name: string, client: Client): void {
    const known = this.#byName.get(name);
    known?.delete(client);
    if (known?.size === 0) this.#byName.delete(name);
  }
}
