/** Which kind of run a seed makes. The seed alone decides, so workers and shards change nothing. */

export type RunKind = 'gentle' | 'sweep' | 'storm';

export interface Turn {
  readonly kind: RunKind;
  /** How many lower seeds make this kind of run. */
  readonly turn: number;
}

const whilePairsAreLeft: readonly RunKind[] = ['gentle', 'sweep', 'storm', 'sweep', 'storm'];
const whileManyAreLeft: readonly RunKind[] = ['sweep', 'sweep', 'sweep', 'sweep', 'storm'];
const afterAllPairs: readonly RunKind[] = ['gentle', 'sweep', 'storm', 'storm', 'storm'];
const withoutPairs: readonly RunKind[] = ['gentle', 'storm', 'storm', 'storm', 'storm'];
const ROUND = 5;

/** @param sweepRuns the runs that it takes to try each pair once */
export function turnOf(seed: number, sweepRuns: number): Turn {
  const [round, place] = [Math.floor((seed - 1) / ROUND), (seed - 1) % ROUND];
  const early = earlyRounds(sweepRuns).slice(0, round + 1);
  const later = sweepRuns === 0 ? withoutPairs : afterAllPairs;
  const kinds = early[round] ?? later;
  const kind = kinds[place]!;
  const before = early.slice(0, round);
  const inRounds = countOf(kind, before.flat()) + (round - before.length) * countOf(kind, later);
  return { kind, turn: inRounds + countOf(kind, kinds.slice(0, place)) };
}

/** The rounds that try each pair once. The first one has every kind of run, however many pairs are left. */
function earlyRounds(sweepRuns: number): readonly (readonly RunKind[])[] {
  const rounds: (readonly RunKind[])[] = [];
  for (let left = sweepRuns; left > 0; left -= countOf('sweep', rounds.at(-1)!)) {
    const hasMany = rounds.length > 0 && left > countOf('sweep', whilePairsAreLeft);
    rounds.push(hasMany ? whileManyAreLeft : whilePairsAreLeft);
  }
  return rounds;
}

function countOf(kind: RunKind, kinds: readonly RunKind[]): number {
  return kinds.filter((one) => one === kind).length;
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
