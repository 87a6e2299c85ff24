/** The warnings of a scenario, by kind. */
import { kindOfWarning, type Warning } from '../../properties/finding.ts';
import type { RunHosts } from '../../properties/run/hosts.ts';
import { ignoredIn, type Counters } from './counts/counters.ts';
import type { CodePlace } from './places.ts';

/** A warning as its lowest seed shows it. */
export interface WarningKind extends Warning, RunHosts {
  readonly seed: number;
  /** The number of seeds that show it. */
  readonly seeds: number;
  /** In the user's code, if it names any. */
  readonly places?: readonly CodePlace[] | undefined;
  /** The properties that its run violated. A replay must go past them to show it. */
  readonly past?: readonly string[] | undefined;
}

/** The texts of findings that a replay of its seed must ignore. */
export function ignoredFor({ past = [] }: WarningKind, counters: Counters | undefined): readonly string[] {
  return [...(ignoredIn(counters).ignore ?? []), ...past.map((property) => `${property}:`)];
}

/** The sum, lowest seed first. */
export function addWarnings(
  a: readonly WarningKind[] | undefined,
  b: readonly WarningKind[] | undefined,
): readonly WarningKind[] | undefined {
  if (b === undefined) return a;
  const kinds = new Map<string, WarningKind>();
  for (const one of [...(a ?? []), ...b].sort((x, y) => x.seed - y.seed)) {
    const known = kinds.get(kindOfWarning(one));
    kinds.set(kindOfWarning(one), known === undefined ? one : { ...known, seeds: known.seeds + one.seeds });
  }
  return [...kinds.values()];
}
