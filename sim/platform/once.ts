/** Lets one thread of a machine make a file, while the others wait for it. */
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { threadId } from 'node:worker_threads';
import { heartbeat } from '../heartbeat.ts';
import { SharedMap } from './shared-map.ts';

const LOOK_MS = 100;
/**
 * After this time the others try it themselves. That is harmless, because each makes a file of its own and
 * renames it.
 */
const PATIENCE_MS = 120_000;
/** The thread that has each lock of this process; null: none. */
const holders = new SharedMap<number | null>('locks');
const sleeper = new Int32Array(new SharedArrayBuffer(4));

/** Calls `make` unless the file is whole, or another process makes it. */
export function once(file: string, make: () => void, isWhole: (file: string) => boolean = existsSync): void {
  while (!isWhole(file)) if (tryLocked(file, make, PATIENCE_MS) !== null) return;
}

/** A worker that was terminated cannot free its locks, and its process lives on. */
export function freeLocksOf(thread: number): void {
  for (const [lock, holder] of holders.all) if (holder === thread) free(lock);
}

/** Waits until no other thread works on the file, and then calls `work`. */
export function withLock<T>(file: string, work: () => T, patienceMs: number): T {
  if (holders.all.get(`${file}.lock`) === threadId) return work();
  for (;;) {
    const done = tryLocked(file, work, patienceMs);
    if (done !== null) return done.result;
  }
}

/** @returns null after a short wait, if another process has the lock */
function tryLocked<T>(file: string, work: () => T, patienceMs: number): { readonly result: T } | null {
  const lock = `${file}.lock`;
  if (!take(lock)) {
    heartbeat();
    if (isHeld(lock, patienceMs)) Atomics.wait(sleeper, 0, 0, LOOK_MS);
    else rmSync(lock, { force: true });
    return null;
  }
  holders.set(lock, threadId);
  try {
    return { result: work() };
  } finally {
    free(lock);
  }
}

function free(lock: string): void {
  holders.set(lock, null);
  rmSync(lock, { force: true });
}

function take(lock: string): boolean {
  try {
    writeFileSync(lock, String(process.pid), { flag: 'wx' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
}

/** Whether its owner lives, and has not had it for too long. */
function isHeld(lock: string, patienceMs: number): boolean {
  const taken = statSync(lock, { throwIfNoEntry: false });
  if (taken === undefined || Date.now() - taken.mtimeMs > patienceMs) return false;
  try {
    // An empty file was created at this moment.
    process.kill(Number(readFileSync(lock, 'utf8')), 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
