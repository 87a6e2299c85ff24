/**
 * Looks up host names as other programs of the machine do, /etc/hosts included.
 *
 * A lookup blocks one of libuv's threads, for many seconds if the resolver is dead. libuv gives lookups at
 * most half of its threads, so fsync keeps the others. To keep the queue for that half short, a process has
 * one lookup of a name under way at a time. Meanwhile it uses the addresses that it found last.
 */
import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { setTimeout } from 'node:timers/promises';

/** A peer that is down is dialled ten times a second. The resolver is asked less often. */
const freshMs = 250;
/** How long a caller waits for new addresses, if old ones are known. */
const patienceMs = 100;

interface Name {
  latest: Promise<readonly string[]>;
  /** When the latest lookup ended; `Infinity` while it is under way. */
  endedAt: number;
  known: readonly string[] | null;
}

export class HostNames {
  readonly #lookUp: (host: string) => Promise<readonly string[]>;
  readonly #names = new Map<string, Name>();

  constructor(lookUp: (host: string) => Promise<readonly string[]>) {
    this.#lookUp = lookUp;
  }

  /** The IP addresses of a host; at least one. @throws the resolver's error, if the name was never found */
  async addressesOf(host: string): Promise<readonly string[]> {
    if (isIP(host) !== 0) return [host];
    const { latest, known } = this.#refreshed(host);
    if (known === null) return latest;
    return Promise.race([latest.catch(() => known), setTimeout(patienceMs, known, { ref: false })]);
  }

  #refreshed(host: string): Name {
    const before = this.#names.get(host);
    if (before !== undefined && performance.now() - before.endedAt < freshMs) return before;
    const name: Name = {
      // Resolvers may shuffle their answers. In a fixed order, a caller can try each address in turn.
      latest: this.#lookUp(host)
        .then((found) => (name.known = [...found].sort()))
        .finally(() => (name.endedAt = performance.now())),
      endedAt: Infinity,
      known: before?.known ?? null,
    };
    this.#names.set(host, name);
    return name;
  }
}

export const hostNames = new HostNames(async (host) =>
  (await lookup(host, { all: true })).map(({ address }) => address),
);
