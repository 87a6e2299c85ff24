/**
 * The voters of a group, as each server sees them: those of the latest configuration in its log. During a
 * change there are two halves, and a quorum needs a majority of each. In a group that never says who its
 * members are, all servers vote.
 */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import type { Watch, WatchContext } from '../../property.ts';

type Halves = readonly (readonly number[])[];

export class Members implements Watch {
  /** By server. */
  readonly #halves: Halves[];
  readonly #learners: (readonly number[])[];
  readonly on: Watch['on'];

  private constructor({ servers, hosts }: WatchContext) {
    this.#halves = Array.from({ length: hosts }, () => [servers]);
    this.#learners = Array.from({ length: hosts }, () => []);
    this.on = { membersChanged: (o, e) => this.#changed(o, e) };
  }

  static of(context: WatchContext): Members {
    return context.shared('members', () => new Members(context));
  }

  #changed({ voters, outgoing, learners }: ObservationOf<'membersChanged'>, { node }: Envelope): void {
    this.#halves[node] = outgoing.length === 0 ? [voters] : [voters, outgoing];
    this.#learners[node] = learners;
  }

  /** Whether the servers of which `holds` is true are a quorum, as `node` sees the group. */
  isQuorum(node: number, holds: (server: number) => boolean): boolean {
    const halves = this.#halves[node]!;
    for (let i = 0; i < halves.length; i += 1) {
      const half = halves[i]!;
      let count = 0;
      for (let j = 0; j < half.length; j += 1) if (holds(half[j]!)) count += 1;
      if (count < majorityOf(half)) return false;
    }
    return true;
  }

  /** `2 of 3`; during a change `2 of 3, and 3 of 5`. */
  neededBy(node: number): string {
    return this.#halves[node]!.map((half) => `${majorityOf(half)} of ${half.length}`).join(', and ');
  }

  votersOf(node: number): readonly number[] {
    return [...new Set(this.#halves[node]!.flat())].sort((a, b) => a - b);
  }

  isMember(node: number, server: number): boolean {
    return this.votersOf(node).includes(server) || this.#learners[node]!.includes(server);
  }
}

function majorityOf({ length }: readonly number[]): number {
  return (length >>> 1) + 1;
}
