/** The digests of a replica's latest states, and what follows if other replicas have different ones. */
import { defined } from '../../assert.ts';
import { isVoter, voteResult } from '../../raft/quorum.ts';
import type { Configuration } from '../../raft/quorum.ts';

/** Enough for some seconds at the highest load, in 256 KiB. */
const usualSize = 65_536;

export class DigestRing {
  readonly #digests: Int32Array;
  #first = 1;
  #last = 0;

  constructor(size = usualSize) {
    this.#digests = new Int32Array(size);
  }

  /** The index of the newest state; 0 for none. */
  get last(): number {
    return this.#last;
  }

  add(index: number, digest: number): void {
    // A snapshot skips entries, whose states this replica never had.
    if (index !== this.#last + 1) this.#first = index;
    this.#last = index;
    this.#digests[index % this.#digests.length] = digest;
  }

  at(index: number): number | null {
    const isKept = index >= this.#first && index <= this.#last && index > this.#last - this.#digests.length;
    return isKept ? defined(this.#digests[index % this.#digests.length], 'the ring has room') : null;
  }
}

/**
 * - `agrees`: a majority of the voters has this replica's state.
 * - `outvoted`: a majority has one other state.
 * - `split`: states differ, and none is known to have a majority.
 * - `unknown`: too few have answered, and they agree.
 */
export type Verdict = 'agrees' | 'outvoted' | 'split' | 'unknown';

/** @param digests at one index, by replica. Only those of the voters and of `self` count */
export function verdictOf(
  members: Configuration,
  self: number,
  digests: ReadonlyMap<number, number>,
): Verdict {
  if (members.incoming.length === 0) return 'unknown';
  const counted = [...digests].filter(([id]) => id === self || isVoter(members, id));
  const states = new Set(counted.map(([, digest]) => digest));
  for (const state of states) {
    const votes: boolean[] = [];
    for (const [id, digest] of counted) votes[id] = digest === state;
    if (voteResult(members, votes) === 'won') return state === digests.get(self) ? 'agrees' : 'outvoted';
  }
  return states.size > 1 ? 'split' : 'unknown';
}

export function showDigest(digest: number): string {
  return (digest >>> 0).toString(16).padStart(8, '0');
}

/** `after entry 7, replica 0 has 0badcafe, replica 1 has 00c0ffee` */
export function showDigests(index: number, digests: ReadonlyMap<number, number>): string {
  const sorted = [...digests].sort(([a], [b]) => a - b);
  const each = sorted.map(([id, digest]) => `replica ${id} has ${showDigest(digest)}`);
  return `after entry ${index}, ${each.join(', ')}`;
}
