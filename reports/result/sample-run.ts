/** Chooses the passing run that the report of a scenario shows, in any order of seeds and shards. */
import type { ScenarioTally, SeedOutcome } from './tally.ts';
import { checkedIn } from './unchecked.ts';

export interface SampleRun {
  readonly seed: number;
  readonly hash: string;
  /** The more a run has to show, the higher. */
  readonly rank: number;
}

/** A history counts most, then any fault, then the properties that checked, then the kinds of faults. */
export function sampleOf(outcome: SeedOutcome): SampleRun | undefined {
  const { seed, hash, findings, undecided, counts, touched } = outcome;
  if (hash === null || findings.length + undecided.length > 0) return undefined;
  const faults = Object.values(touched).filter((times) => times > 0).length;
  const properties = checkedIn(outcome).filter(({ count }) => count > 0).length;
  const merits = [Math.sign(counts.operationsOk), Math.sign(faults), properties, faults];
  return { seed, hash, rank: merits.reduce((rank, merit) => rank * 1_000 + merit) };
}

export function betterSample(a: SampleRun | undefined, b: SampleRun): SampleRun {
  return a === undefined || (b.rank - a.rank || a.seed - b.seed) > 0 ? b : a;
}

/** Stands for the property in the name of the page. */
export const passingRunName = 'passing-run';

/** The run whose page a scenario links. Null: it has a violation, or no passing run. */
export function passingRunOf({
  about,
  kinds,
  sample,
}: ScenarioTally): { readonly scenario: string; readonly seed: number; readonly property: string } | null {
  if (kinds.length > 0 || sample === undefined) return null;
  return { scenario: about.name, seed: sample.seed, property: passingRunName };
}
