/**
 * Runs the built command line again and again in one process, for `runCommand` of
 * `installed-package.test-support.ts`. Node loads the package once, which is most of the work of a short
 * command.
 */
import { setTimeout as later } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { holdWorkers, stopHeldWorkers } from './held-workers.mjs';

// Each command adds its own listeners.
for (const emitter of [process, process.stdout, process.stderr]) emitter.setMaxListeners(0);

/** The folder in which the held workers have run; null if none are held. */
let warmFolder = null;

/** The channel to the test and the standard streams stay open, and so do the ports of held workers. */
const staysOpen = (kind) => /^(Pipe|TTY)Wrap$/.test(kind) || (warmFolder !== null && kind === 'MessagePort');

/** A process ends when nothing is left to do, such as printing what a worker sent. */
async function untilIdle() {
  do await later(1);
  while (!process.getActiveResourcesInfo().every(staysOpen));
}

async function coolDown() {
  warmFolder = null;
  stopHeldWorkers();
  await untilIdle();
}

async function run({ id, folder, program, words, isWarm }) {
  if (!isWarm || folder !== warmFolder) await coolDown();
  if (isWarm) {
    warmFolder = folder;
    holdWorkers();
  }
  const printed = { out: '', err: '' };
  process.stdout.write = (text) => ((printed.out += text), true);
  process.stderr.write = (text) => ((printed.err += text), true);
  process.chdir(folder);
  process.argv = [process.execPath, program, ...words];
  process.exitCode = undefined;
  // The query makes Node run the program again. It does not load again what the program imports.
  await import(`${pathToFileURL(program)}?${id}`);
  await untilIdle();
  process.send({ id, ...printed, code: process.exitCode ?? 0 });
}

// A test that timed out may leave a command that still runs.
let last = Promise.resolve();
process.on('message', (command) => (last = last.then(() => run(command))));
// A held worker would keep this process alive.
process.on('disconnect', stopHeldWorkers);
