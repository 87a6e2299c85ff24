#!/usr/bin/env node
/**
 * The entry of the command line. Loading takes most of the time of a short command, so its code is cached.
 */
const words = process.argv.slice(2);
const quick = words[0] === 'check' ? (await import('./check/quick-start.ts')).quickCheck(words) : null;
if (quick === null) {
  await import('../layers.ts');
  // A replica must not write into its installation. And when `serve` runs in a simulation, the search for
  // the cache would make the run depend on where the package is.
  (await import('../engine/project/own-modules.ts')).prepareLoading({ caches: words[0] !== 'serve' });
}
const { runCommandLine } = quick ?? (await import('./command-line.ts'));
await runCommandLine();

export {};
