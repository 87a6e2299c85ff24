/** The sleep of one member, as state (sleep.ts has the protocol). */
import { never } from '../never.ts';

/** A member's view of the hosts of its group. Without it, members never sleep. */
export interface Hosts {
  /**
   * The hosts do not watch each other, so that members stay awake. Their leaders still send heartbeats
   * together.
   */
  readonly stayAwake?: boolean;
  /** The boot that a host runs as far as it is heard; 0: it is gone. */
  bootOf(host: number): number;
  /** When it was heard last: local monotonic time. */
  heardAt(host: number): number;
  /**
   * From now on, a change of `bootOf` for one of these hosts brings this member's deadline forward. Replaces
   * the hosts before.
   */
  watch(hosts: readonly number[]): void;
}

/** The sleep of one member, and what leads to it. */
export class Sleeper {
  readonly hosts: Hosts;
  isAsleep = false;
  /** When anything was asked or changed last. */
  busyAt = 0;
  /** The first round of this leader that asked for sleep; 0: none. */
  askedSince = 0;
  /** The round that put this follower to sleep. */
  round = 0;
  /** When this follower, which has woken and heard no heartbeat since, rouses its leader next. */
  rouseAt = never;
  /** The watched hosts with the boots that they ran. */
  #watched: readonly (readonly [host: number, boot: number])[] = [];

  constructor(hosts: Hosts) {
    this.hosts = hosts;
  }

  fallAsleep(watched: readonly number[]): void {
    this.isAsleep = true;
    this.#watched = watched.map((host) => [host, this.hosts.bootOf(host)]);
    this.hosts.watch(watched);
  }

  wake(now: number): void {
    this.isAsleep = false;
    this.busyAt = now;
    this.askedSince = 0;
    this.#watched = [];
    this.hosts.watch([]);
  }

  hostsChanged(isChange: (then: number, now: number) => boolean): boolean {
    return this.#watched.some(([host, boot]) => isChange(boot, this.hosts.bootOf(host)));
  }
}
