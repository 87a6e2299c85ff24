/** Why the catalogue does not run a place. `reasons.yaml` has the reasons by file and place. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { z } from 'zod';
import type { CountedPlace, Place } from './places.ts';

export const reasonsFile = 'dev/coverage/reasons.yaml';

const schema = z.record(z.string(), z.record(z.string(), z.string().min(1)));
export type Reasons = z.infer<typeof schema>;

export function readReasons(): Reasons {
  return schema.parse(parse(readFileSync(reasonsFile, 'utf8')));
}

export interface Unreached extends Place {
  readonly reason: string | null;
}

/** The places that never ran. One that lies within another of them may share its reason. */
export function unreachedOf(places: readonly CountedPlace[], reasons: Reasons): readonly Unreached[] {
  const unreached = places.filter(({ runs }) => runs === 0);
  return unreached.map((place) => {
    const ofFile = new Map(Object.entries(reasons[place.file] ?? {}));
    const nearest = unreached.findLast(
      ({ file, name, start, end }) =>
        file === place.file && start <= place.start && end >= place.end && ofFile.has(name),
    );
    return { ...place, reason: nearest === undefined ? null : (ofFile.get(nearest.name) ?? null) };
  });
}

/** The entries that name none of these places. @forTests */
export function staleReasons(places: readonly Place[], reasons: Reasons): readonly string[] {
  const known = new Set(places.map(({ file, name }) => `${file}: ${name}`));
  return Object.entries(reasons)
    .flatMap(([file, ofFile]) => Object.keys(ofFile).map((name) => `${file}: ${name}`))
    .filter((entry) => !known.has(entry));
}
