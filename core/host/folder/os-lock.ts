/**
 * An exclusive lock of the operating system on a file or folder (flock). The kernel keeps it until the
 * process closes the descriptor or ends, so nothing remains after a crash. A process that was suspended still
 * has it afterwards. It works across containers.
 */
import { spawnSync } from 'node:child_process';
import { closeSync, constants, openSync } from 'node:fs';
import { HostError, systemCode } from '../host-error.ts';
import { fileMode } from './owner-only.ts';

/** O_EXLOCK of the BSDs and macOS: `open` also locks. */
const lockWhileOpening = 0x20;

/**
 * Opens and locks, without waiting.
 * @param flags those of open(2)
 * @returns the descriptor, or null if the lock is taken, perhaps by this process
 * @throws HostError `FOLDER_UNUSABLE` if this system or file system has no such lock
 * @throws system errors of `open`
 */
export function openLocked(path: string, flags: number): number | null {
  switch (process.platform) {
    case 'linux':
    case 'android':
      return openThenLock(path, flags);
    case 'darwin':
    case 'freebsd':
      try {
        return openSync(path, flags | lockWhileOpening | constants.O_NONBLOCK, fileMode);
      } catch (error) {
        if (systemCode(error) === 'EAGAIN') return null;
        throw error;
      }
    default:
      throw notLocked(path, `Node has no file locks on ${process.platform}`, 'Use Linux or macOS.');
  }
}

/**
 * Node cannot call flock(2), but the command `flock` can lock a descriptor that it inherits. This process
 * shares that descriptor, so the lock stays when the command has ended.
 */
function openThenLock(path: string, flags: number): number | null {
  const descriptor = openSync(path, flags, fileMode);
  const { status, stderr, error } = spawnSync('flock', ['-n', '3'], {
    stdio: ['ignore', 'ignore', 'pipe', descriptor],
    env: { PATH: `${process.env['PATH'] ?? ''}:/usr/bin:/bin` },
    encoding: 'utf8',
  });
  if (status === 0) return descriptor;
  closeSync(descriptor);
  // Status 1 means that the lock is taken. BusyBox also uses it for other errors, with a message.
  if (status === 1 && stderr === '') return null;
  if (error !== undefined) {
    const why = `the command "flock" cannot be run (${systemCode(error)})`;
    throw notLocked(path, why, 'Install util-linux or BusyBox.');
  }
  throw notLocked(path, stderr.trim(), 'Choose a folder on a file system that has file locks.');
}

function notLocked(path: string, why: string, next: string): HostError {
  return new HostError('FOLDER_UNUSABLE', `${path} cannot be locked: ${why}.`, next);
}
