/**
 * Follows who can propose entries. A leader can once it has committed an entry of its own, unless it is
 * paused or transfers its leadership.
 */
import type { Envelope } from '../../core/observe.ts';
import { float64With, int32With } from '../growing-table.ts';
import type { Handlers } from '../property.ts';

/** A replica in its current boot. */
interface Replica {
  boot: number;
  /** The term that it leads; 0: it does not lead. */
  leads: number;
  /** Since when it has led without a pause and been able to propose; Infinity: it cannot. */
  readyAt: number;
  /** The replica is transferring its leadership, and proposes nothing meanwhile. */
  transferring: boolean;
}

/** The leader that appended an entry first. */
interface Append {
  readonly leader: number;
  readonly boot: number;
  readonly at: number;
  /** As in `Replica`. */
  readonly readyAt: number;
}

export class Proposers {
  readonly on: Handlers = this.#handlers();
  readonly #replicas = new Map<number, Replica>();
  /** By log index: when the leader appended the entry, and which host and boot that was. */
  #appendedAt = new Float64Array(1024);
  #appendedBy = new Int32Array(1024);
  #appendedBoot = new Int32Array(1024);

  /** Who appended an entry; null: unknown, or no longer the leader of that term. */
  of(index: number, term: number): Append | null {
    const leader = this.#appendedBy[index] ?? -1;
    const replica = this.#replicas.get(leader);
    if (replica === undefined || replica.leads !== term || replica.boot !== this.#appendedBoot[index])
      return null;
    const { boot, readyAt } = replica;
    return { leader, boot, at: this.#appendedAt[index] ?? 0, readyAt };
  }

  #handlers(): Handlers {
    const interrupted = (_o: unknown, e: Envelope): void => {
      this.#replicaOf(e).readyAt = Infinity;
    };
    return {
      leaderElected: (o, e) => {
        const replica = this.#replicaOf(e);
        replica.leads = o.term;
        replica.readyAt = Infinity;
        replica.transferring = false;
      },
      committed: (o, e) => {
        if (!o.leading) return;
        const replica = this.#replicaOf(e);
        const ready = replica.leads === o.term && !replica.transferring;
        if (ready && replica.readyAt === Infinity) replica.readyAt = e.at;
      },
      steppedDown: (_o, e) => {
        this.#replicaOf(e).leads = 0;
      },
      transferStarted: (_o, e) => {
        const replica = this.#replicaOf(e);
        replica.readyAt = Infinity;
        replica.transferring = true;
      },
      transferGivenUp: (_o, e) => {
        this.#replicaOf(e).transferring = false;
      },
      paused: interrupted,
      resumed: interrupted,
      entryAppended: (o, e) => {
        if (!o.leading) return;
        if (o.index >= this.#appendedAt.length) {
          this.#appendedAt = float64With(this.#appendedAt, o.index);
          this.#appendedBy = int32With(this.#appendedBy, o.index);
          this.#appendedBoot = int32With(this.#appendedBoot, o.index);
        }
        this.#appendedAt[o.index] = e.at;
        this.#appendedBy[o.index] = e.node;
        this.#appendedBoot[o.index] = e.boot;
      },
    };
  }

  #replicaOf(e: Envelope): Replica {
    let found = this.#replicas.get(e.node);
    if (found === undefined || found.boot !== e.boot) {
      found = { boot: e.boot, leads: 0, readyAt: Infinity, transferring: false };
      this.#replicas.set(e.node, found);
    }
    return found;
  }
}
