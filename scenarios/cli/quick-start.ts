/**
 * Starts the command line from one file with V8's code cache (`dev/build/command-line-bundle.mjs` makes that
 * file). Node needs a millisecond for each ES module, so loading would take most of the time of a short
 * command.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';
import { readCached, writeCached } from '../../sim/platform/cache-folder.ts';
import { configIn, projectFolder } from '../engine/project/project-folder.ts';
import type * as commandLine from './command-line.ts';

type CommandLine = typeof commandLine;
type Bundle = (require: NodeJS.Require, load: (name: string) => Promise<unknown>, url: string) => CommandLine;

const badInput = 2;
/** `--debug` needs readable stacks. The others load a scenario in this thread, which the bundle cannot do. */
const rareOptions = /^--(debug|break|nodes|servers|duration|faults)\b/;

/** Tests run several commands in one process. */
const loaded = new Map<string, CommandLine>();

/** `null` if the command must use the ES modules. */
export function quickCommandLine(command: string, words: readonly string[]): CommandLine | null {
  const bundleUrl = new URL(command === 'check' ? 'check.bundle' : 'run.bundle', import.meta.url);
  const isRare = words.some((word) => rareOptions.test(word));
  // Deno and Bun have no such cache.
  const isNode = process.versions['bun'] === undefined && process.versions['deno'] === undefined;
  if (!isNode || isRare || mayImportPackage(command, words) || !existsSync(bundleUrl)) return null;
  const found = loaded.get(bundleUrl.href) ?? load(bundleUrl, command === 'check', !words.includes('--help'));
  loaded.set(bundleUrl.href, found);
  return found;
}

/**
 * Whether the command may load a user's file that imports Stormglass. That file would get the ES modules, and
 * their state and classes would not be those of the bundle. Scenarios do not count, because workers load
 * them.
 */
function mayImportPackage(command: string, words: readonly string[]): boolean {
  if (command === 'check') return words.some((word) => /\.[cm]?[jt]s$/.test(word));
  const config = configIn(projectFolder());
  if (config === undefined) return false;
  try {
    const code = readFileSync(config, 'utf8').replace(/^\/\*\* @type .*\*\/$|^import type .*$/gm, '');
    return /\b(import|require)\b|\bfrom\s*['"]/.test(code);
  } catch {
    return true;
  }
}

function load(bundleUrl: URL, isCheck: boolean, mayWrite: boolean): CommandLine {
  const cacheName = `${isCheck ? 'check' : 'run'}-${process.version}-${process.arch}.code`;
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
  const write = (): void => writeCached(cacheName, key, () => script.createCachedData());
  // V8 rejects a cache that was made with other flags, so this flag is set only if none is to be written.
  if (script.cachedDataRejected === false) {
    if (isCheck) optimizeOnlyHotCode();
    return loadedNow;
  }
  // A campaign sets flags of V8, so its cache is written before it begins.
  if (!isCheck) write();
  if (!isCheck || !mayWrite) return loadedNow;
  return {
    async runCommandLine() {
      await loadedNow.runCommandLine();
      // By now, the cache also has the functions that the command has called.
      if (process.exitCode === badInput) return;
      write();
      loaded.set(bundleUrl.href, loadedNow);
    },
  };
}

/** On short histories, V8's optimizing compiler would take a third of the CPU time, and finish too late. */
function optimizeOnlyHotCode(): void {
  process.getBuiltinModule('node:v8').setFlagsFromString('--invocation-count-for-turbofan=30000');
}
