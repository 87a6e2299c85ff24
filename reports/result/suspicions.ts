/** The suspicions of a scenario, by kind. */
import { kindOfSuspicion, type Suspicion } from '../../properties/finding.ts';
import type { RunHosts } from '../../properties/run/hosts.ts';

/** A suspicion as its lowest seed shows it. */
export interface SuspicionKind extends Suspicion, RunHosts {
  readonly seed: number;
  /** The number of seeds that show it. */
  readonly seeds: number;
}

/** The sum, lowest seed first. */
export function addSuspicions(
  a: readonly SuspicionKind[] | undefined,
  b: readonly SuspicionKind[] | undefined,
): readonly SuspicionKind[] | undefined {
  if (b === undefined) return a;
  const kinds = new Map<string, SuspicionKind>();
  for (const one of [...(a ?? []), ...b].sort((x, y) => x.seed - y.seed)) {
    const known = kinds.get(kindOfSuspicion(one));
    kinds.set(kindOfSuspicion(one), known === undefined ? one : { ...known, seeds: known.seeds + one.seeds });
  }
  return [...kinds.values()];
}
