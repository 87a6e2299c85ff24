/** An error of the disk, in the words of the operating system. */
export function reasonOf(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return code === 'ENOSPC' ? 'No space left on device' : code === 'EIO' ? 'Input/output error' : message;
}
