/** A replica ends at a signal, and when the npm that started it has ended. `npm test` builds first. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../dev/bench/host/free-ports.ts';
import { program } from './installed-package.test-support.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-ending-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Resolves when the process has printed the text. */
function says(child: ChildProcess, text: string): Promise<void> {
  return new Promise((resolve, reject) => {
    let out = '';
    child.stdout!.on('data', (chunk: Uint8Array) => {
      out += String(chunk);
      if (out.includes(text)) resolve();
    });
    child.once('exit', () => reject(new Error(`it ended, and had said: ${out}`)));
  });
}

/** The command for a group of one replica. */
async function serving(): Promise<string[]> {
  const [port] = await freePorts(1);
  return [program, 'serve', '--id', '0', '--peers', `127.0.0.1:${port}`, '--dir', join(folder, 'r0')];
}

test.each([
  ['SIGTERM', 0],
  ['SIGHUP', 0],
  ['SIGINT', 130],
] as const)('serve releases its folder at %s and exits with %i', async (signal, code) => {
  const child = spawn(process.execPath, await serving());
  await says(child, 'leads');
  child.kill(signal);
  expect(await new Promise((resolve) => child.once('close', resolve))).toBe(code);
  expect(readdirSync(join(folder, 'r0'))).not.toContain('lock');
});

describe('a replica that npm started', () => {
  test.each(['SIGTERM', 'SIGHUP', 'SIGKILL'] as const)('ends when npm got a %s', async (signal) => {
    const command = [process.execPath, ...(await serving())].map((word) => `'${word}'`).join(' ');
    const npm = spawn('npm', ['exec', '--call', command], {
      cwd: folder,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    await says(npm, 'leads');
    const { pid } = JSON.parse(readFileSync(join(folder, 'r0/lock'), 'utf8')) as { pid: number };
    // The replica has the same standard output, which is closed when both have ended.
    let hasEnded = false;
    npm.once('close', () => (hasEnded = true));
    onTestFinished(() => void (hasEnded || process.kill(pid, 'SIGKILL')));
    npm.kill(signal);
    await expect.poll(() => hasEnded).toBe(true);
    expect(readdirSync(join(folder, 'r0'))).not.toContain('lock');
  });
});
