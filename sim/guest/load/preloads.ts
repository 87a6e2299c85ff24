/**
 * Modules that run before a program: `NODE_OPTIONS=--import ./tracing.mjs`. Tracing packages are started so.
 */
import type { Globals } from '../program/guest.ts';

export interface Preloads {
  readonly required: readonly string[];
  readonly imported: readonly string[];
}

export function preloadsOf(globals: Globals): Preloads {
  const { env, execArgv } = globals['process'] as NodeJS.Process;
  // A word with spaces is the code of `node -e`.
  const words = execArgv.filter((word) => !/\s/.test(word));
  const options = [...('NODE_OPTIONS' in env ? [env['NODE_OPTIONS']] : []), ...words].join(' ');
  const named = (names: string): readonly string[] =>
    [...options.matchAll(new RegExp(`(?:^|\\s)(?:${names})(?:=|\\s+)("[^"]*"|\\S+)`, 'g'))].map(([, value]) =>
      value!.replaceAll('"', ''),
    );
  return { required: named('--require|-r'), imported: named('--import') };
}
