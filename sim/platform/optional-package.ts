/** Finds a package that only some scenarios need, so that users install it themselves. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { realFolder } from './real-paths.ts';

/** @returns its CommonJS entry, in the user's project or beside Stormglass; null: it is not installed */
export function findOptional(name: string): string | null {
  for (const from of [join(realFolder(), 'package.json'), import.meta.url]) {
    try {
      return createRequire(from).resolve(name);
    } catch {
      // The package is not there.
    }
  }
  return null;
}
