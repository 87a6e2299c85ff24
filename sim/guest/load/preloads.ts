/**
 * Modules that run before a program: `NODE_OPTIONS=--import ./tracing.mjs`. Tracing packages are started so.
 */
import type { Globals } from '../program/guest.ts';

export interface Preloads {
  readonly required: readonly string[];
  readonly imported: readonly string[];
}

/** The loader compiles TypeScript itself, and much faster. */
const TS_NODE = /^ts-node\/register(\/[\w-]+)?$/;
/** Packages that search for files look at this, to choose between `src/*.ts` and `dist/*.js`. */
const UNDER_TS_NODE = Symbol.for('ts-node.register.instance');

/** ts-node is left out, and only marks the process as it would. */
export function preloadsOf(globals: Globals): Preloads {
  const process = globals['process'] as NodeJS.Process;
  const { env, execArgv } = process;
  // A word with spaces is the code of `node -e`.
  const words = execArgv.filter((word) => !/\s/.test(word));
  const options = [...('NODE_OPTIONS' in env ? [env['NODE_OPTIONS']] : []), ...words].join(' ');
  const named = (names: string): readonly string[] =>
    [...options.matchAll(new RegExp(`(?:^|\\s)(?:${names})(?:=|\\s+)("[^"]*"|\\S+)`, 'g'))].map(([, value]) =>
      value!.replaceAll('"', ''),
    );
  const required = named('--require|-r');
  if (required.some((name) => TS_NODE.test(name))) Object.assign(process, { [UNDER_TS_NODE]: {} });
  return { required: required.filter((name) => !TS_NODE.test(name)), imported: named('--import') };
}
