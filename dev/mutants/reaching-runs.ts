/** Chooses the runs that are repeated with a mutant. Any other run would be the same as without it. */

export interface Run {
  readonly scenario: string;
  readonly seed: number;
}

/** A run on the core as it is. */
export interface Surveyed extends Run {
  readonly hash: string;
  readonly cpuSeconds: number;
  /** How often the run has passed the switch of each mutant. */
  readonly hits: Readonly<Record<string, number>>;
}

/**
 * Each scenario gets one seed before any gets a second. Those that pass the mutant most often come first.
 * @param id the mutant's switch in the survey
 */
export function runsThatReach(surveyed: readonly Surveyed[], id: string): readonly Surveyed[] {
  const rateOf = ({ hits, cpuSeconds }: Surveyed): number => (hits[id] ?? 0) / Math.max(cpuSeconds, 0.01);
  const reaching = surveyed.filter(({ hits }) => id in hits).sort((a, b) => rateOf(b) - rateOf(a));
  return [...Map.groupBy(reaching, ({ scenario }) => scenario).values()]
    .flatMap((runs) => runs.map((run, turn) => ({ run, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ run }) => run);
}
