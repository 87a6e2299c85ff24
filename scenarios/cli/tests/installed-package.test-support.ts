/** The package as it is installed in the projects of tests, and its command line. */
import { fork, spawnSync } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { installed } from '../../../dev/build/built-package.ts';
import { optimizeLess } from '../../../dev/build/v8-flags.ts';

/** The folder of this repository. */
export const root = fileURLToPath(new URL('../../..', import.meta.url));
/** The command line of the installed package. */
export const program = join(installed, 'dist/scenarios/cli/main.js');
/** A scenario inside this repository imports this build. `atomicCalls()` needs the same one to run it. */
export const programOfCheckout = join(root, 'dist/scenarios/cli/main.js');

/** Lets a project share the cache of this repository: to fill a cache takes longer than most runs. */
export function withCache(project: string): string {
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  mkdirSync(join(root, 'node_modules/.cache'), { recursive: true });
  symlinkSync(join(root, 'node_modules/.cache'), join(project, 'node_modules/.cache'), 'dir');
  return project;
}

/** Installs the package in a project, as a link like those of pnpm, and other packages of this repository. */
export function installPackage(project: string, ...others: readonly string[]): void {
  const packages = join(withCache(project), 'node_modules');
  symlinkSync(installed, join(packages, 'stormglass'), 'dir');
  for (const name of others) symlinkSync(join(root, 'node_modules', name), join(packages, name), 'dir');
}

/** The output of a process, and its exit code. */
export interface Ran {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs Node in a folder to its end. */
export function runNode(
  folder: string,
  words: readonly string[],
  environment: NodeJS.ProcessEnv = process.env,
): Ran {
  const ran = spawnSync(process.execPath, [...optimizeLess, ...words], {
    cwd: folder,
    encoding: 'utf8',
    env: environment,
  });
  return { code: ran.status, out: ran.stdout, err: ran.stderr };
}

let inTurn: ChildProcess | undefined;
let commands = 0;

/**
 * Runs the command line in a process that the worker of Vitest keeps for all its commands. Use `runNode` for
 * what depends on the process: signals, standard input, or a file that Node has already loaded and that
 * changed since.
 */
export function runCommand(folder: string, words: readonly string[]): Promise<Ran> {
  return runInTurn(folder, words, false);
}

/**
 * Like `runCommand`, but consecutive calls in one folder also share their worker thread, which saves about
 * two seconds for each command that runs programs. The worker remembers the scenarios and programs that it
 * has loaded, and what it has learnt about them. So use `runCommand` after a change of such a file.
 */
export function runWarm(folder: string, words: readonly string[]): Promise<Ran> {
  return runInTurn(folder, words, true);
}

async function runInTurn(folder: string, words: readonly string[], isWarm: boolean): Promise<Ran> {
  if (inTurn === undefined) {
    inTurn = fork(fileURLToPath(new URL('commands-in-turn.mjs', import.meta.url)), {
      env: { ...process.env, NO_COLOR: '1' },
      execArgv: optimizeLess,
    });
    // The child ends with this process, and does not keep it alive.
    inTurn.unref();
    inTurn.channel!.unref();
  }
  const child = inTurn;
  const id = (commands += 1);
  return new Promise((resolve, reject) => {
    const ended = (code: number | null): void =>
      reject(new Error(`the process of the commands ended: ${code}`));
    const answered = (ran: Ran & { readonly id: number }): void => {
      if (ran.id !== id) return;
      child.off('exit', ended).off('message', answered);
      resolve({ code: ran.code, out: ran.out, err: ran.err });
    };
    child.on('exit', ended).on('message', answered);
    child.send({ id, folder, program, words, isWarm });
  });
}

/**
 * Runs the command line with a limit on the size of files. A write ends there in its middle, as on a full
 * disk.
 */
export function runOnFullDisk(folder: string, limitKiB: number, words: readonly string[]): Ran {
  const script = ['-c', `ulimit -f ${limitKiB}; exec "$@"`, 'bash', process.execPath, program, ...words];
  const ran = spawnSync('bash', script, { cwd: folder, encoding: 'utf8' });
  return { code: ran.status, out: ran.stdout, err: ran.stderr };
}
