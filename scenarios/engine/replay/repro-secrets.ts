/** Tells the user if a repro was made with other secrets than this machine has. */
import { createHash } from 'node:crypto';
import { visibleInLine } from '../../../core/text/visible.ts';
import type { MaskedSecret, Repro } from '../../../reports/result/repro.ts';
import { warnOnce } from '../../../sim/platform/warn-once.ts';
import { takenVariables, takeVariable } from '../secrets/environment.ts';
import { placeInWords } from '../secrets/sources.ts';

/** A repro may be published, so a digest is too short to confirm a guess. */
const DIGEST_LENGTH = 4;

/** A digest of each secret variable that was taken, by its name. */
export function digestsOfSecrets(): Repro['secrets'] {
  const digests = [...takenVariables()].map(([name, value]) => [name, digestOf(value)] as const);
  return digests.length === 0 ? undefined : Object.fromEntries(digests);
}

/** The variables of the repro that are missing here, or have another value. */
export function changedSecrets({ secrets = {} }: Repro): readonly string[] {
  return Object.entries(secrets).flatMap(([name, digest]) => {
    const value = takeVariable(name);
    if (value === undefined) return `${name} was set when this repro was made, and is not set here`;
    return digestOf(value) === digest ? [] : `${name} had another value when this repro was made`;
  });
}

export function warnOfChangedSecrets(repro: Repro): void {
  for (const change of changedSecrets(repro))
    warn(`the environment variable ${change}. If the run differs, give it that value again.`);
}

export function warnOfMissingSecret(secret: MaskedSecret): void {
  warn(
    `the plan of this repro needs ${placeInWords(secret)}, which is missing here. The run gets the text \${${secret.name}} in its place.`,
  );
}

/** The names come from a file that others may have written. */
function warn(text: string): void {
  warnOnce(visibleInLine(text));
}

function digestOf(value: string): string {
  return createHash('sha256').update(value).digest('hex').slice(0, DIGEST_LENGTH);
}
