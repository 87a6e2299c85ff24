/** Parses the values of `--emit`. */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { InputError } from '../engine/input/input-error.ts';
import { checkWritable } from '../engine/input/whole-file.ts';

export interface EmitTarget {
  readonly format: 'script' | 'vitest';
  readonly path: string;
}

/**
 * @param given `vitest`, `script=FILE`
 * @param usual the path without FILE, up to its extension
 * @throws InputError BAD_EMIT, OUT_NOT_WRITABLE, or TEST_EXISTS, because people change these files
 */
export function emitTarget(given: string, usual: string): EmitTarget {
  const [format, file] = given.split(/=(.*)/s);
  if ((format !== 'vitest' && format !== 'script') || file === '') {
    throw new InputError(
      'BAD_EMIT',
      `--emit takes vitest, vitest=FILE, script or script=FILE; got "${given}".`,
      ['try: … --emit vitest=test/found.test.ts'],
    );
  }
  const path = file ?? `${usual}${format === 'script' ? '.mjs' : '.test.ts'}`;
  if (format === 'script' && !path.endsWith('.mjs'))
    throw new InputError(
      'BAD_EMIT',
      `a script is an ES module, so its name must end in .mjs; got "${path}".`,
      ['try: … --emit script=race.mjs'],
    );
  if (existsSync(path)) {
    const what = format === 'script' ? 'script' : 'test';
    throw new InputError('TEST_EXISTS', `${path} exists, and a ${what} that you may have changed is kept.`, [
      `try: … --emit ${format}=FILE, with a new name`,
    ]);
  }
  checkWritable(dirname(path));
  return { format, path };
}
