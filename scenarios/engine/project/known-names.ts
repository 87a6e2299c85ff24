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

/** The release that has written these entries, which need an upgrade. */
export function releaseOf(
  ...entries: readonly { readonly fingerprintFormat?: string | undefined }[]
): string {
  const all = entries.map(({ fingerprintFormat }) => (fingerprintFormat === undefined ? '0.5' : '0.6'));
  return [...new Set(all)].sort().join(' and ');
}
