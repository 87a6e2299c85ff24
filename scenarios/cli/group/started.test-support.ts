/** The command line in a process of its own, for commands that run until a signal comes. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { expect, onTestFinished } from 'vitest';
import { program } from '../tests/installed-package.test-support.ts';

export class Started {
  readonly child: ChildProcess;
  /** Resolves when the process has ended, and all others that share its output. */
  readonly ended: Promise<number | null>;
  /** Standard output and error. */
  output = '';

  constructor(words: readonly string[], env = process.env) {
    this.child = spawn(process.execPath, [program, ...words], { env });
    for (const stream of [this.child.stdout!, this.child.stderr!]) {
      stream.on('data', (chunk) => (this.output += String(chunk)));
    }
    this.ended = new Promise((resolve) => this.child.on('close', resolve));
    onTestFinished(() => void this.child.kill('SIGKILL'));
  }

  async says(pattern: RegExp): Promise<RegExpExecArray> {
    await expect.poll(() => this.output).toMatch(pattern);
    return pattern.exec(this.output)!;
  }
}
