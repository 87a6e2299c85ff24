/** Shares the CPU time of a mutant among the scenarios. */

/** Seed 1 of a scenario on the core as it is. */
export interface Surveyed {
  readonly scenario: string;
  /** The families of its properties, such as `raft` and `locks`. */
  readonly families: readonly string[];
  readonly hash: string;
  readonly cpuSeconds: number;
  /** How often the run has passed the switch of each mutant. */
  readonly hits: Readonly<Record<string, number>>;
}

/** What is known of one scenario while a mutant is tried. */
export interface Turn {
  readonly scenario: string;
  /** The hash of seed 1 without the mutant. */
  readonly hash: string;
  /** Whether the scenario checks the part of the core that has the mutant. */
  readonly isRelated: boolean;
  /** How often seed 1 passes the mutated code in a CPU second, from 0 to 1 for the busiest scenario. */
  readonly rate: number;
  /** The number of seeds that have run on the mutant, from seed 1 on. */
  seeds: number;
  /** The CPU time of these seeds, and that of seed 1 without the mutant as an estimate for the next one. */
  cpuSeconds: number;
  /** Whether some seed has executed the mutated code. */
  reaches: boolean;
  /** Whether the mutant has changed the trace of seed 1. */
  differs: boolean;
}

/**
 * @param id the mutant's switch in the survey
 * @param family the family of properties that checks the mutated part of the core
 */
export function turnsFor(surveyed: readonly Surveyed[], id: string, family: string): Turn[] {
  const rateOf = ({ hits, cpuSeconds }: Surveyed): number => (hits[id] ?? 0) / Math.max(cpuSeconds, 0.01);
  const highest = Math.max(...surveyed.map(rateOf));
  return surveyed.map((one) => ({
    scenario: one.scenario,
    hash: one.hash,
    isRelated: one.families.includes(family),
    rate: highest === 0 ? 0 : rateOf(one) / highest,
    seeds: 0,
    cpuSeconds: one.cpuSeconds,
    reaches: id in one.hits,
    differs: false,
  }));
}

/** A scenario that has not reached the mutated code still gets some time, because a later seed may. */
function shareOf({ isRelated, rate, reaches, differs }: Turn): number {
  if (!reaches) return isRelated ? 10 : 1;
  return (50 + 100 * rate) * (differs ? 4 : 1);
}

/** The scenario that is furthest behind its share. All that reach the mutant run before any other. */
export function nextTurn(turns: readonly Turn[]): Turn {
  const reaching = turns.filter(({ reaches }) => reaches);
  const eligible = reaching.some(({ seeds }) => seeds === 0) ? reaching : turns;
  const used = (turn: Turn): number => turn.cpuSeconds / shareOf(turn);
  return eligible.reduce((best, turn) => (used(turn) < used(best) ? turn : best));
}
