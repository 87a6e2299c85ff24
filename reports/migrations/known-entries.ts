/**
 * Decides which entries of `stormglass-known.yaml` have fingerprints that today's finding cannot match, not
 * even with those of `fingerprints.ts`. A replay of their repros gives them today's.
 */
import type { Fields } from './json-paths.ts';
import { unrecordedCommandOf } from './machine-topics.ts';
import { isUpTo } from './releases.ts';
import { namesTypeScript } from './wrong-lines.ts';

interface StoredEntry {
  readonly place: string;
  readonly fingerprintFormat?: string | undefined;
  /** `accept` has added today's fingerprints. The repro still names the earlier release. */
  readonly upgraded?: unknown;
}

interface StoredRepro {
  readonly version: string;
  readonly plan: { readonly world: { readonly disk: Fields; readonly hostNames?: unknown } };
  readonly violation: Fields;
}

/**
 * @param repro null if it cannot be read
 * @param isOwnFile whether a file is in the user's project
 */
export function isOutdated(
  entry: StoredEntry,
  repro: StoredRepro | null,
  isOwnFile: (file: string) => boolean,
): boolean {
  // Release 0.5.0 wrote no format, and named lines in another way.
  if (entry.fingerprintFormat === undefined) return true;
  if (entry.upgraded !== undefined || repro === null) return false;
  // Its fingerprint lacks the command, and would cover the bugs of all others.
  if (unrecordedCommandOf(repro) !== undefined) return true;
  // Up to 0.9.0, a violation that followed from a lost folder had its own name. Only programs name hosts.
  const { disk, hostNames } = repro.plan.world;
  const mayBeLostFolder = isUpTo(9, repro) && disk['reordersNames'] === true && hostNames !== undefined;
  return mayBeLostFolder || (isUpTo(6, repro) && mayHaveWrongLine(entry, repro, isOwnFile));
}

/** Lines were wrong in TypeScript, and stayed in a package if that sent a request later. */
function mayHaveWrongLine(
  { place }: StoredEntry,
  { violation }: StoredRepro,
  isOwnFile: (file: string) => boolean,
): boolean {
  const places = [place, violation['earlierPlace']];
  const files = places.flatMap((one) => /^(.*):\d+$/.exec(String(one))?.[1] ?? []);
  return namesTypeScript([places, violation]) || !files.every(isOwnFile);
}

/** Whether `accept` can write entries for the findings of a result. Those of 0.5.0 would be outdated. */
export function canBeAccepted(result: { readonly version: string }): boolean {
  return !isUpTo(5, result);
}
