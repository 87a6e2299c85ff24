#!/usr/bin/env node
/** The entry of the command line. The commands that people run most often start from cached code. */
const [command = ''] = process.argv.slice(2);
const isFrequent = ['check', 'run', 'replay'].includes(command);
const quick = isFrequent
  ? (await import('./quick-start.ts')).quickCommandLine(command, process.argv.slice(3))
  : null;
const { runCommandLine } = quick ?? (await import('./command-line.ts'));
await runCommandLine();

export {};
