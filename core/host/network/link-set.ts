/** Links to the members of a group, by id. They follow the members when these change. */
import { showAddress } from './address.ts';
import type { Address } from './address.ts';
import type { Link } from './link.ts';
import type { Addresses } from '../member-list.ts';

export class LinkSet {
  readonly #make: (id: number, address: Address) => Link;
  readonly #links = new Map<number, { readonly link: Link; readonly address: string }>();

  constructor(make: (id: number, address: Address) => Link) {
    this.#make = make;
  }

  get(id: number): Link | undefined {
    return this.#links.get(id)?.link;
  }

  get all(): readonly Link[] {
    return [...this.#links.values()].map(({ link }) => link);
  }

  /**
   * Keeps the links to members that are still at the same address, closes the others, and makes those that
   * are missing.
   */
  follow(members: Addresses): void {
    for (const [id, { link, address }] of this.#links) {
      const now = members.get(id);
      if (now !== undefined && showAddress(now) === address) continue;
      link.close();
      this.#links.delete(id);
    }
    for (const [id, address] of members) {
      if (!this.#links.has(id))
        this.#links.set(id, { link: this.#make(id, address), address: showAddress(address) });
    }
  }

  close(): void {
    for (const link of this.all) link.close();
  }
}
