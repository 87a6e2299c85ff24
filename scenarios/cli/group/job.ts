/** A command in a process group of its own, so that a signal also reaches the processes that it starts. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { constants } from 'node:os';
import { systemCode } from '../../../core/host/host-error.ts';
import { complain } from './connect.ts';

const hasGroups = process.platform !== 'win32';
/** The exit codes of a shell. The number of the signal is added to `signalled`. */
const shellCodes = { cannotRun: 126, notFound: 127, signalled: 128 } as const;

/** The exit code that a shell reports for a process that this signal ended. */
export function exitCodeAfter(signal: NodeJS.Signals): number {
  return shellCodes.signalled + constants.signals[signal];
}

export class Job {
  /** Resolves with the exit code that a shell would report. */
  readonly ended: Promise<number>;
  readonly #child: ChildProcess;
  #killer: NodeJS.Timeout | null = null;

  constructor([program, ...words]: readonly string[], env: NodeJS.ProcessEnv) {
    const child = spawn(program!, words, { env, stdio: 'inherit', detached: hasGroups });
    this.#child = child;
    const dismiss = hasGroups && child.pid !== undefined ? killWithThisProcess(child.pid) : () => {};
    this.ended = new Promise<number>((resolve) => {
      child.on('error', (error) => {
        complain(`${program} cannot be run (${systemCode(error)})`);
        resolve(systemCode(error) === 'ENOENT' ? shellCodes.notFound : shellCodes.cannotRun);
      });
      child.on('exit', (code, signal) => resolve(code ?? exitCodeAfter(signal!)));
    }).finally(() => {
      if (this.#killer !== null) this.signal('SIGKILL');
      clearTimeout(this.#killer ?? undefined);
      dismiss();
    });
  }

  signal(signal: NodeJS.Signals): void {
    const { pid } = this.#child;
    try {
      if (pid !== undefined) process.kill(hasGroups ? -pid : pid, signal);
    } catch (error) {
      if (systemCode(error) !== 'ESRCH') complain(`the command cannot be signalled (${systemCode(error)})`);
    }
  }

  /** Sends SIGTERM. The group gets SIGKILL when the command has ended, or after this time. */
  stop(killAfterMs: number): void {
    this.signal('SIGTERM');
    this.#killer = setTimeout(() => this.signal('SIGKILL'), killAfterMs);
  }
}

/**
 * If this process is killed, nobody renews the lease, and no handler can stop the command. So a shell waits
 * on a pipe, and kills the group if the pipe closes without a line.
 * @returns a function that dismisses the shell
 */
function killWithThisProcess(group: number): () => void {
  const shell = spawn('/bin/sh', ['-c', `read line || kill -s KILL -- -${group}`], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  shell.on('error', (error) =>
    complain(`the command would outlive a kill of this process: /bin/sh: ${systemCode(error)}`),
  );
  shell.stdin.on('error', () => {});
  return () => shell.stdin.end('\n');
}
