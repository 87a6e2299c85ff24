/**
 * Knows when a client may be slow or fail. A client is _calm_ while no fault affects it or any replica, the
 * group keeps its leader, and all have had time to recover. Faults of other clients do not count.
 */
import type { Handlers, Watch, WatchContext } from '../../property.ts';

/** Time to connect again, to elect a leader and to find it. */
const RECOVERY_US = 2_000_000;
/**
 * A backoff that doubles waits at most as long as it has waited so far. TCP never gets beyond this, because a
 * link gives up a connection that has been silent for 10 s, and a handshake after 6 s.
 */
const BACKOFF_MAX_US = 5_000_000;

/** These faults take the connections of their hosts away: all of a client's, and all to a replica. */
const disconnecting: ReadonlySet<string> = new Set(['partition', 'crash', 'power-cut']);

interface Episode {
  readonly fault: string;
  readonly hosts: readonly number[];
  readonly startedUs: number;
}

class HostTrouble {
  /** When the faults began from which the host has not recovered in between. */
  fromUs = 0;
  endedUs = 0;
  recoveredUs = 0;
  awakeSinceUs = 0;
  faults = 0;
}

export class Troubles implements Watch {
  readonly #servers: readonly number[];
  readonly #hosts: readonly HostTrouble[];
  readonly #episodes = new Map<number, Episode>();
  #leaderKnownUs = Infinity;

  readonly on: Handlers = {
    faultStarted: ({ episode, fault, targets }, { at }) => {
      for (const host of targets) this.#hit(host, at);
      this.#episodes.set(episode, { fault, hosts: [...targets], startedUs: at });
    },
    faultEnded: ({ episode }, { at }) => {
      for (const host of this.#episodes.get(episode)?.hosts ?? []) this.#recover(host, at);
      this.#episodes.delete(episode);
    },
    paused: (_, { node }) => {
      this.#hosts[node]!.awakeSinceUs = Infinity;
    },
    resumed: (_, { node, at }) => {
      this.#hosts[node]!.awakeSinceUs = at;
    },
    started: (_, { node, at }) => {
      this.#hosts[node]!.awakeSinceUs = at;
    },
    inGroup: ({ observation: { kind } }, { at }) => {
      if (kind === 'leaderElected') this.#leaderKnownUs = at + RECOVERY_US;
    },
  };

  constructor({ servers, hosts }: WatchContext) {
    this.#servers = servers;
    this.#hosts = Array.from({ length: hosts }, () => new HostTrouble());
  }

  /** Since when the host has run without a pause. Infinity while it is paused. */
  awakeSinceUs(host: number): number {
    return this.#hosts[host]!.awakeSinceUs;
  }

  /** It is in the future while the client recovers, and Infinity during a fault. */
  calmSinceUs(host: number): number {
    return Math.max(this.#leaderKnownUs, ...[host, ...this.#servers].map((one) => this.#healthySinceUs(one)));
  }

  /** As `calmSinceUs`, without the time to recover. */
  faultlessSinceUs(host: number): number {
    if (this.calmSinceUs(host) === Infinity) return Infinity;
    const endsUs = [host, ...this.#servers].map((one) => this.#hosts[one]!.endedUs);
    return Math.max(this.#leaderKnownUs - RECOVERY_US, ...endsUs);
  }

  /** Since when the client could keep a connection to one and the same replica. */
  connectableSinceUs(host: number): number {
    const serverUs = Math.min(...this.#servers.map((server) => this.#healthySinceUs(server)));
    return Math.max(RECOVERY_US, serverUs, this.#healthySinceUs(host));
  }

  /** Since when the client can reach no replica. Infinity if it may reach one. */
  cutOffSinceUs(host: number): number {
    const episodes = [...this.#episodes.values()].filter(({ fault }) => disconnecting.has(fault));
    const sinceUs = (one: number): number =>
      Math.min(...episodes.filter(({ hosts }) => hosts.includes(one)).map(({ startedUs }) => startedUs));
    return Math.min(sinceUs(host), Math.max(...this.#servers.map(sinceUs)));
  }

  /** How many faults have hit the host or a replica so far. */
  faultsOf(host: number): number {
    return [host, ...this.#servers].reduce((sum, one) => sum + this.#hosts[one]!.faults, 0);
  }

  #healthySinceUs(host: number): number {
    for (const { hosts } of this.#episodes.values()) if (hosts.includes(host)) return Infinity;
    return this.#hosts[host]!.recoveredUs;
  }

  #hit(host: number, at: number): void {
    const trouble = this.#hosts[host]!;
    if (this.#healthySinceUs(host) <= at) trouble.fromUs = at;
    trouble.faults += 1;
  }

  #recover(host: number, at: number): void {
    const trouble = this.#hosts[host]!;
    trouble.endedUs = at;
    trouble.recoveredUs = at + Math.min(at - trouble.fromUs, BACKOFF_MAX_US) + RECOVERY_US;
  }
}
