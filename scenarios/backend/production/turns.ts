/** Which kind of run a seed makes. The seed alone decides, so workers and shards change nothing. */

export type RunKind = 'gentle' | 'sweep' | 'storm';

export interface Turn {
  readonly kind: RunKind;
  /** How many lower seeds make this kind of run. */
  readonly turn: number;
}

const whilePairsAreLeft: readonly RunKind[] = ['gentle', 'sweep', 'storm', 'sweep', 'storm'];
const afterAllPairs: readonly RunKind[] = ['gentle', 'sweep', 'storm', 'storm', 'storm'];
const withoutPairs: readonly RunKind[] = ['gentle', 'storm', 'storm', 'storm', 'storm'];
const ROUND = 5;

/** @param sweepRuns the runs that it takes to try each pair once */
export function turnOf(seed: number, sweepRuns: number): Turn {
  const [round, place] = [Math.floor((seed - 1) / ROUND), (seed - 1) % ROUND];
  const early = Math.min(round, Math.ceil(sweepRuns / 2));
  const later = sweepRuns === 0 ? withoutPairs : afterAllPairs;
  const kinds = 2 * round < sweepRuns ? whilePairsAreLeft : later;
  const kind = kinds[place]!;
  const countIn = (some: readonly RunKind[]): number => some.filter((one) => one === kind).length;
  const before = early * countIn(whilePairsAreLeft) + (round - early) * countIn(later);
  return { kind, turn: before + countIn(kinds.slice(0, place)) };
}

/**
 * The seed that makes the last run of the sweep. 0: there are none.
 * @param laterRuns those that follow the first `sweepRuns`
 */
export function lastSeedOfSweep(sweepRuns: number, laterRuns = 0): number {
  if (sweepRuns === 0) return 0;
  for (let seed = 1; ; seed += 1) {
    const { kind, turn } = turnOf(seed, sweepRuns);
    if (kind === 'sweep' && turn === sweepRuns + laterRuns - 1) return seed;
  }
}
