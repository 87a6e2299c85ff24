/** Gives each new kind of warning its line, by one more run of its seed. */
import { kindOfSuspicion, requestsIn, type WarningLines } from '../../../properties/finding.ts';
import { placesOf } from '../../../reports/result/places.ts';
import type { SuspicionKind } from '../../../reports/result/suspicions.ts';
import type { ScenarioTally } from '../../../reports/result/tally.ts';

/** The warnings of this seed that no lower one has, and whose lines only stack traces can tell. */
export function unplacedWarnings({ suspicions = [] }: ScenarioTally, seed: number): readonly SuspicionKind[] {
  return suspicions.filter(
    (one) =>
      one.seed === seed &&
      one.finding.subject === undefined &&
      placesOf(one).length === 0 &&
      requestsIn(one.finding).length > 0,
  );
}

/** @param places for each warning */
export function addPlaces(
  tally: ScenarioTally,
  warnings: readonly SuspicionKind[],
  places: readonly WarningLines[],
): void {
  const kinds = warnings.map(kindOfSuspicion);
  tally.suspicions = tally.suspicions?.map((warning) => ({
    ...warning,
    finding: { ...warning.finding, ...places[kinds.indexOf(kindOfSuspicion(warning))] },
  }));
}
