/** The suspicions of a scenario, by kind. */
import { kindOfSuspicion, type Suspicion } from '../../properties/finding.ts';
import type { RunHosts } from '../../properties/run/hosts.ts';
import { ignoredIn, type Counters } from './counters.ts';
import type { CodePlace } from './places.ts';

/** A suspicion as its lowest seed shows it. */
export interface SuspicionKind extends Suspicion, RunHosts {
  readonly seed: number;
  /** The number of seeds that show it. */
  readonly seeds: number;
  /** In the user's code, if it names any. */
  readonly places?: readonly CodePlace[] | undefined;
  /** The properties that its run violated. A replay must go past them to show it. */
  readonly past?: readonly string[] | undefined;
}

/** The texts of findings that a replay of its seed must ignore. */
export function ignoredFor({ past = [] }: SuspicionKind, counters: Counters | undefined): readonly string[] {
  return [...(ignoredIn(counters).ignore ?? []), ...past.map((property) => `${property}:`)];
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
