/** Chooses the advice after a system call on a file has failed. */
import { constants } from 'node:os';
import { systemCode } from '../host-error.ts';

/** Whether the disk, or the user's quota on it, is full. */
export function isFull(error: unknown): boolean {
  // Node has no name for EDQUOT, and gives only its number.
  const isQuota = (error as NodeJS.ErrnoException).errno === -constants.errno.EDQUOT;
  return isQuota || ['ENOSPC', 'EDQUOT'].includes(systemCode(error));
}

export function adviceAfter(error: unknown): string {
  if (isFull(error)) return 'The disk or the quota is full: make room, and try again.';
  switch (systemCode(error)) {
    case 'EIO':
      return 'Check the disk: the system reports that it failed.';
    case 'EMFILE':
    case 'ENFILE':
      return 'Raise the limit of open files.';
    default:
      return 'Choose a folder that this user may write to.';
  }
}
