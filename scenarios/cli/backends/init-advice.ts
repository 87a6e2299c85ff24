/** Points a user of `init` to `init app`. */
import { realpathSync } from 'node:fs';
import { hanging } from '../../../reports/words/figures.ts';
import { serverDependency } from '../../backends/init-app/backends.ts';
import { InputError } from '../../engine/input/input-error.ts';

/** A project that `init app` cannot read still gets its example. */
function backendDependency(): string | undefined {
  try {
    return serverDependency(realpathSync('.'));
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** @param isNamed the user has chosen an example */
export function aboutBackend(isNamed: boolean): string[] {
  const dependency = isNamed ? undefined : backendDependency();
  if (dependency === undefined) return ['To test a backend that you already have: npx stormglass init app'];
  const note = `This project depends on ${dependency}, so it seems to be a backend. The files above are an example of a protocol, and do not test it. To test your backend, delete them, and run:`;
  return ['', ...hanging('Note:       ', note), '            npx stormglass init app'];
}
