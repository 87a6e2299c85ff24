/**
 * Starts `check` from one file with V8's code cache (`dev/build/check-bundle.mjs` makes that file). Node's
 * own compile cache lacks the functions that are compiled at their first call, so with it a short history
 * takes a fifth longer.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';
import { readCached, writeCached } from '../../../sim/platform/cache-folder.ts';

interface CommandLine {
  runCommandLine(): Promise<void>;
}
type Bundle = (require: NodeJS.Require, load: (name: string) => Promise<unknown>, url: string) => CommandLine;

const badInput = 2;
const bundleUrl = new URL('../check.bundle', import.meta.url);

/** Tests run several commands in one process. */
let loaded: CommandLine | undefined;

/** `null` if the command must use the ES modules. */
export function quickCheck(words: readonly string[]): CommandLine | null {
  // `--debug` needs readable stacks. A user's model may import the package, and would get other classes.
  const needsModules = words.some((word) => /^--debug\b|\.[cm]?[jt]s$/.test(word));
  // Deno and Bun have no such cache.
  const isNode = process.versions['bun'] === undefined && process.versions['deno'] === undefined;
  if (!isNode || needsModules || !existsSync(bundleUrl)) return null;
  loaded ??= load(!words.includes('--help'));
  return loaded;
}

function load(mayWrite: boolean): CommandLine {
  const cacheName = `check-${process.version}-${process.arch}.code`;
  const source = readFileSync(bundleUrl, 'latin1');
  // V8 compares only the length of the source. The first line has its hash.
  const key = source.slice(0, source.indexOf('\n'));
  const cachedData = readCached(cacheName, key);
  const script = new Script(source, {
    filename: fileURLToPath(bundleUrl),
    ...(cachedData && { cachedData }),
  });
  const bundle = script.runInThisContext() as Bundle;
  const loadedNow = bundle(createRequire(bundleUrl), (name) => import(name), bundleUrl.href);
  // V8 rejects a cache that was made with other flags, so this flag is set only if none is to be written.
  if (script.cachedDataRejected === false) optimizeOnlyHotCode();
  if (script.cachedDataRejected === false || !mayWrite) return loadedNow;
  return {
    async runCommandLine() {
      await loadedNow.runCommandLine();
      // By now, the cache also has the functions that the command has called.
      if (process.exitCode === badInput) return;
      writeCached(cacheName, key, () => script.createCachedData());
      loaded = loadedNow;
    },
  };
}

/** On short histories, V8's optimizing compiler would take a third of the CPU time, and finish too late. */
function optimizeOnlyHotCode(): void {
  process.getBuiltinModule('node:v8').setFlagsFromString('--invocation-count-for-turbofan=30000');
}
