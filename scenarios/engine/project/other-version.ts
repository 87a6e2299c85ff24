/** A scenario and the command that runs it share private types, so both must come from one version. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { InputError } from '../input/input-error.ts';
import { shownPath } from '../input/shown-path.ts';
import { packageVersion } from './build-identity.ts';

/** @throws InputError MIXED_VERSIONS if the file would import another version of Stormglass than this one */
export function refuseOtherVersion(file: string): void {
  const version = versionSeenFrom(file);
  if (version === null || version === packageVersion()) return;
  throw new InputError(
    'MIXED_VERSIONS',
    `${shownPath(file)} imports Stormglass ${version}, but this command belongs to ${packageVersion()}.`,
    ['try: run npx stormglass in the package of that file, or install one version in both places'],
  );
}

/** Null if the package cannot be found from there. Loading the file then says what is missing. */
function versionSeenFrom(file: string): string | null {
  try {
    const manifest = createRequire(resolve(file)).resolve('stormglass/package.json');
    return (JSON.parse(readFileSync(manifest, 'utf8')) as { version: string }).version;
  } catch {
    return null;
  }
}
