/**
 * Runs the built command line again and again in one process, for `runCommand` of
 * `installed-package.test-support.ts`. Node loads the package once, which is most of the work of a short
 * command.
 */
import { setTimeout as later } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

// Each command adds its own listeners.
for (const emitter of [process, process.stdout, process.stderr]) emitter.setMaxListeners(0);

/** The channel to the test and the standard streams stay open. */
const isBusy = () => process.getActiveResourcesInfo().some((kind) => !/^(Pipe|TTY)Wrap$/.test(kind));

async function run({ id, folder, program, words }) {
  const printed = { out: '', err: '' };
  process.stdout.write = (text) => ((printed.out += text), true);
  process.stderr.write = (text) => ((printed.err += text), true);
  process.chdir(folder);
  process.argv = [process.execPath, program, ...words];
  process.exitCode = undefined;
  // The query makes Node run the program again. It does not load again what the program imports.
  await import(`${pathToFileURL(program)}?${id}`);
  // A process ends when nothing is left to do, such as printing what a worker sent.
  do await later(1);
  while (isBusy());
  process.send({ id, ...printed, code: process.exitCode ?? 0 });
}

// A test that timed out may leave a command that still runs.
let last = Promise.resolve();
process.on('message', (command) => (last = last.then(() => run(command))));
