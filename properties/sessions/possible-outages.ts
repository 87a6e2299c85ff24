/**
 * The time of sessions stands still at a replica that has not seen its group work for over a second
 * (core/replica/outages.ts). Heartbeats are no observations, so each such gap between two applied entries may
 * have been an outage, unless the replica led and had nothing to commit.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import type { Proposers } from './proposers.ts';

export class PossibleOutages {
  readonly #proposers: Proposers;
  readonly #gapUs: number;
  /** Both by host. */
  readonly #appliedAt: number[] = [];
  readonly #endedAt: number[] = [];

  constructor(proposers: Proposers, rhoPpm: number) {
    this.#proposers = proposers;
    // A second on the fastest clock lasts at least so long.
    this.#gapUs = 1_000_000 - rhoPpm;
  }

  applied({ index, term }: ObservationOf<'applied'>, { node, at }: Envelope): void {
    const worksUntil = (this.#appliedAt[node] ?? 0) + this.#gapUs;
    this.#appliedAt[node] = at;
    if (at <= worksUntil) return;
    const append = this.#proposers.of(index, term);
    const wasIdle = append?.leader === node && at - append.at <= this.#gapUs;
    const endedAt = wasIdle ? Math.min(append.readyAt, at) : at;
    if (endedAt > worksUntil) this.#endedAt[node] = endedAt;
  }

  /** Since when the time of sessions has certainly run at this host. */
  endedAt(node: number): number {
    return this.#endedAt[node] ?? 0;
  }
}
