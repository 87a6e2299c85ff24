/**
 * Records when the requests of each worker process changed data on a built-in server, to estimate when a
 * lease began. A refused attempt to take the lock changes nothing. So the first change since the start of a
 * call is the earliest one that can have been its grant.
 */
import { hasChangedData } from '../data-change.ts';
import type { Handlers } from '../../property.ts';

export class FirstWrites {
  readonly on: Handlers;
  /** By the host that asked: when the server took each request that has changed data. */
  readonly #writesUs = new Map<number, number[]>();

  constructor() {
    const open = new Map<string, { readonly from: number; readonly at: number }>();
    const changed = (request: string): void => {
      const taken = open.get(request);
      if (taken !== undefined) this.#writesUs.getOrInsertComputed(taken.from, () => []).push(taken.at);
      open.delete(request);
    };
    this.on = {
      requestTaken: ({ request, from }, { at }) => void open.set(request, { from, at }),
      dataUsed: (use) => {
        if (hasChangedData(use) || use.hasNewExpiry === true) changed(use.request);
      },
      statementRan: ({ request, facts }) => {
        if (facts?.hasChanged === true) changed(request);
      },
    };
  }

  /** Whether no worker has changed any data so far. */
  get isEmpty(): boolean {
    return this.#writesUs.size === 0;
  }

  /**
   * Returns the time of the host's first change at or after `us`. Returns −Infinity if there was none,
   * because the grant may then have come at any time, in a way that we do not see.
   */
  since(host: number, us: number): number {
    const later = this.#writesUs.get(host)?.filter((at) => at >= us) ?? [];
    return later.length === 0 ? -Infinity : Math.min(...later);
  }
}
