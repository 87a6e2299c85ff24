/** Gives each new kind of warning its line, by one more run of its seed. */
import { kindOfSuspicion, requestsIn } from '../../../properties/finding.ts';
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

/** @param places for each warning its line, and perhaps the caller */
export function addPlaces(
  tally: ScenarioTally,
  warnings: readonly SuspicionKind[],
  places: readonly (readonly string[])[],
): void {
  const kinds = warnings.map(kindOfSuspicion);
  tally.suspicions = tally.suspicions?.map((one) => {
    const [place, earlierPlace] = places[kinds.indexOf(kindOfSuspicion(one))] ?? [];
    const lines = {
      ...(place !== undefined && { place }),
      ...(earlierPlace !== undefined && { earlierPlace }),
    };
    return { ...one, finding: { ...one.finding, ...lines } };
  });
}
