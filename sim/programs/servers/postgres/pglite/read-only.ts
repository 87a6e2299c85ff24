/** Each server has its own data directory. All runs share the other files, so none of those may change. */
import { PLACE } from './files.ts';

type Imported = (...args: number[]) => unknown;

const EROFS = 69;
/** `O_WRONLY`, `O_RDWR` and `O_CREAT` */
const WRITES = 0o103;

/** @returns the system calls by which `COPY`, `lo_export` and `CREATE TABLESPACE` would begin to write */
export function writesInPlace(
  real: Readonly<Record<string, Imported>>,
  memory: () => Uint8Array,
): Record<string, Imported> {
  const isOutside = (at: number): boolean => {
    const path = Buffer.from(memory().buffer, at, memory().indexOf(0, at) - at).toString();
    return (
      path.includes('..') || (path.startsWith('/') && !path.startsWith(PLACE) && !path.startsWith('/dev/'))
    );
  };
  const { __syscall_openat: open, __syscall_chmod: chmod } = real;
  return {
    __syscall_openat: (folder, path, flags, ...rest) =>
      (flags! & WRITES) !== 0 && isOutside(path!) ? -EROFS : open!(folder!, path!, flags!, ...rest),
    __syscall_chmod: (path, mode) => (isOutside(path!) ? -EROFS : chmod!(path!, mode!)),
  };
}
