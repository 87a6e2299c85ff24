#!/usr/bin/env node
/**
 * The entry of the command line. Loading takes most of the time of a short command, so its code is cached.
 */
const words = process.argv.slice(2);
const quick = words[0] === 'check' ? (await import('./check/quick-start.ts')).quickCheck(words) : null;
if (quick === null) {
  await import('../layers.ts');
  (await import('../engine/project/own-modules.ts')).prepareLoading();
}
const { runCommandLine } = quick ?? (await import('./command-line.ts'));
await runCommandLine();

export {};
