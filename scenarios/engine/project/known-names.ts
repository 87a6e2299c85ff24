/** Where known findings are kept: in the folder of the project. Teams commit both. */

export const knownFile = 'stormglass-known.yaml';
export const knownFolder = 'stormglass-known';

/** The name of a known finding's repro in that folder. */
export function knownReproName({
  fingerprints,
}: {
  readonly fingerprints: readonly [string, ...string[]];
}): string {
  return `${fingerprints[0]}.json`;
}

export function knownReproPath(known: Parameters<typeof knownReproName>[0]): string {
  return `${knownFolder}/${knownReproName(known)}`;
}
