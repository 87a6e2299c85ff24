import { spawn, spawnSync } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { LockFile } from './lock-file.ts';

let folder = '';
const children: ChildProcess[] = [];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-lock-'));
});
afterEach(async () => {
  await Promise.all(children.splice(0).map(killed));
  rmSync(folder, { recursive: true, force: true });
});

async function killed(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = new Promise((resolve) => child.once('exit', resolve));
  child.kill('SIGKILL');
  await ended;
}

const lockFile = new URL('lock-file.ts', import.meta.url).href;
const takes = `
  import { LockFile } from ${JSON.stringify(lockFile)};
  try { LockFile.take(process.argv[1]); console.log('taken'); setInterval(() => {}, 1000); }
  catch (error) { console.log(error.message); }`;

/** Starts a process that locks the folder. @returns the process, and its first output */
async function taker(before: readonly string[] = []): Promise<{ child: ChildProcess; said: string }> {
  const [command, ...words] = [...before, process.execPath, '--input-type=module', '-e', takes, folder];
  const child = spawn(command!, words, { stdio: ['ignore', 'pipe', 'inherit'] });
  children.push(child);
  const said = await new Promise<string>((resolve) => {
    child.stdout.once('data', (text: Buffer) => resolve(text.toString().trim()));
    child.once('exit', () => resolve('nothing'));
  });
  return { child, said };
}

describe('a folder that is locked', () => {
  test('is refused to all others, this process included, and is unchanged after its release', () => {
    const lock = LockFile.take(folder);
    expect(() => LockFile.take(folder)).toThrow(`FOLDER_IN_USE: process ${process.pid} holds ${folder}.`);
    lock.release();
    expect(readdirSync(folder)).toEqual([]);
    LockFile.take(folder).release();
  });

  test('is free as soon as its holder is killed, but not while it is suspended', async () => {
    const { child, said } = await taker();
    expect(said).toBe('taken');
    child.kill('SIGSTOP');
    expect(() => LockFile.take(folder)).toThrow(`process ${child.pid} holds`);
    await killed(child);
    LockFile.take(folder).release();
  });

  test('stays locked when the file "lock" is deleted or replaced', () => {
    const lock = LockFile.take(folder);
    rmSync(join(folder, 'lock'));
    expect(() => LockFile.take(folder)).toThrow('FOLDER_IN_USE: another process holds');
    writeFileSync(join(folder, 'lock'), 'mine');
    lock.release();
    expect(readFileSync(join(folder, 'lock'), 'utf8')).toBe('mine');
  });

  test('can be locked if the lock file is damaged, or names a process that has ended', () => {
    for (const left of ['', '{"pid":', 'null', JSON.stringify({ pid: 1, startedAt: 1, machineBoot: 'x' })]) {
      writeFileSync(join(folder, 'lock'), left);
      const lock = LockFile.take(folder);
      expect(JSON.parse(readFileSync(join(folder, 'lock'), 'utf8'))).toMatchObject({ pid: process.pid });
      expect(() => LockFile.take(folder)).toThrow('FOLDER_IN_USE');
      lock.release();
    }
  });
});

describe('containers that share a volume', () => {
  // A new PID namespace, as a container has one. Only the superuser may make it.
  const container = ['unshare', '--pid', '--fork', '--mount-proc', '--kill-child'];
  const mayUnshare = spawnSync(container[0]!, [...container.slice(1), 'true']).status === 0;

  test('cannot lock a folder together; the second one can as soon as the first is killed', async () => {
    if (!mayUnshare) {
      process.stderr.write('No PID namespace can be made here: tried with the text of a lock instead.\n');
      const lock = LockFile.take(folder);
      const text = JSON.parse(readFileSync(join(folder, 'lock'), 'utf8')) as object;
      writeFileSync(join(folder, 'lock'), JSON.stringify({ ...text, pid: 1, pidNamespace: 'another' }));
      expect(() => LockFile.take(folder)).toThrow(refused);
      lock.release();
      return;
    }
    const first = await taker(container);
    expect(first.said).toBe('taken');
    expect((await taker(container)).said).toMatch(refused);
    expect(() => LockFile.take(folder)).toThrow(refused);
    await killed(first.child);
    // The process in the container ends a moment after `unshare`.
    await expect.poll(async () => (await taker(container)).said).toBe('taken');
  });

  const refused = `FOLDER_IN_USE: process 1 of another container or machine ("${hostname()}") holds`;
});

describe('an older release, which locks only with the text of the file', () => {
  /** The text that it writes for a process. */
  function textOf(pid: number): string {
    const lock = LockFile.take(folder);
    const { machineBoot } = JSON.parse(readFileSync(join(folder, 'lock'), 'utf8')) as { machineBoot: string };
    lock.release();
    return JSON.stringify({ pid, startedAt: 0, machineBoot });
  }

  test('keeps its folder locked while it runs, and not after it was killed', async () => {
    const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
    children.push(child);
    writeFileSync(join(folder, 'lock'), textOf(child.pid!));
    expect(() => LockFile.take(folder)).toThrow(`process ${child.pid} holds`);
    await killed(child);
    LockFile.take(folder).release();
  });

  test('can read which process has locked the folder', () => {
    const lock = LockFile.take(folder);
    const text = JSON.parse(readFileSync(join(folder, 'lock'), 'utf8')) as object;
    expect(text).toMatchObject({
      pid: process.pid,
      startedAt: expect.any(Number),
      machineBoot: expect.any(String),
    });
    lock.release();
  });
});
