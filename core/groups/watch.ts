/**
 * Hosts that serve groups together watch each other, in place of the members that sleep (raft/sleep.ts). Each
 * greets the others once in a heartbeat interval. A host that is silent for the longest election timeout is
 * gone.
 */
import { timings } from '../errors.ts';
import { defined } from '../assert.ts';

interface Neighbour {
  /** Groups that both hosts serve. */
  groups: number;
  /** The boot that it runs; 0: it is gone. */
  boot: number;
  /** The newest boot that was ever heard. */
  newest: number;
  heardAt: number;
}

export class HostWatch {
  readonly #neighbours = new Map<number, Neighbour>();
  readonly #changed: (host: number) => void;
  #lookedAt = -1;

  /** @param changed called when a host is gone, is back, or has started again */
  constructor(changed: (host: number) => void) {
    this.#changed = changed;
  }

  /** The hosts to greet. */
  get hosts(): Iterable<number> {
    return this.#neighbours.keys();
  }

  join(hosts: readonly number[]): void {
    for (const host of hosts) {
      const known = this.#neighbours.get(host);
      if (known === undefined) this.#neighbours.set(host, { groups: 1, boot: 0, newest: 0, heardAt: -1 });
      else known.groups += 1;
    }
  }

  leave(hosts: readonly number[]): void {
    for (const host of hosts) {
      const known = defined(this.#neighbours.get(host), 'a group leaves the hosts that it has joined');
      known.groups -= 1;
      if (known.groups === 0) this.#neighbours.delete(host);
    }
  }

  bootOf(host: number): number {
    return this.#neighbours.get(host)?.boot ?? 0;
  }

  heardAt(host: number): number {
    return this.#neighbours.get(host)?.heardAt ?? -1;
  }

  heard(host: number, boot: number, nowUs: number): void {
    const known = this.#neighbours.get(host);
    // A message of an earlier boot is late.
    if (known === undefined || boot < known.newest) return;
    known.newest = boot;
    known.heardAt = nowUs;
    if (known.boot === boot) return;
    known.boot = boot;
    this.#changed(host);
  }

  /** Called once in a heartbeat interval. */
  look(nowUs: number): void {
    // A host that was paused itself has heard nobody, and says nothing about the others.
    const wasPaused = this.#lookedAt >= 0 && nowUs - this.#lookedAt > 2 * timings.heartbeatUs;
    this.#lookedAt = nowUs;
    for (const [host, known] of this.#neighbours) {
      if (known.boot === 0) continue;
      if (wasPaused) known.heardAt = nowUs;
      else if (nowUs - known.heardAt > timings.electionMaxUs) {
        known.boot = 0;
        this.#changed(host);
      }
    }
  }
}
