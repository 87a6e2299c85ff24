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
  const words = [...('NODE_OPTIONS' in env ? wordsIn(env['NODE_OPTIONS'] ?? '') : []), ...execArgv];
  const required = valuesOf(['--require', '-r'], words);
  if (required.some((name) => TS_NODE.test(name))) Object.assign(process, { [UNDER_TS_NODE]: {} });
  return {
    required: required.filter((name) => !TS_NODE.test(name)),
    imported: valuesOf(['--import'], words),
  };
}

/** In `NODE_OPTIONS`, double quotes keep a path with spaces together. */
function wordsIn(options: string): readonly string[] {
  return (options.match(/(?:"[^"]*"|\S)+/g) ?? []).map((word) => word.replaceAll('"', ''));
}

/** A value follows its flag either as the next word, or after `=`. */
function valuesOf(flags: readonly string[], words: readonly string[]): readonly string[] {
  return words.flatMap((word, at) => {
    if (flags.includes(word)) return words[at + 1] ?? [];
    const flag = flags.find((one) => word.startsWith(`${one}=`));
    return flag === undefined ? [] : word.slice(flag.length + 1);
  });
}
