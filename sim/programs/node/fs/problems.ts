/** Errors of the file system, in Node's words. */
import { DiskError } from '../../../../core/ports.ts';
import { systemError } from '../../errors/errors.ts';

const texts = {
  EACCES: 'permission denied',
  EAGAIN: 'resource temporarily unavailable',
  EBADF: 'bad file descriptor',
  EEXIST: 'file already exists',
  EINVAL: 'invalid argument',
  EIO: 'i/o error',
  EISDIR: 'illegal operation on a directory',
  ELOOP: 'too many symbolic links encountered',
  ENAMETOOLONG: 'name too long',
  ENOENT: 'no such file or directory',
  ENOSPC: 'no space left on device',
  ENOTDIR: 'not a directory',
  ENOTEMPTY: 'directory not empty',
  ENXIO: 'no such device or address',
  EPERM: 'operation not permitted',
  EPIPE: 'broken pipe',
} as const;

export type ProblemCode = keyof typeof texts;

/**
 * Thrown before the name of the system call is known. It is not an `Error`, because it needs no stack, and
 * programs often look for missing files.
 */
export class Problem {
  readonly code: ProblemCode;
  constructor(code: ProblemCode) {
    this.code = code;
  }
}

/** Runs a system call, and converts its problems to the errors that Node would throw. */
export function systemCall<T>(name: string, act: () => T, path?: string, dest?: string): T {
  try {
    return act();
  } catch (error) {
    if (error instanceof Problem || error instanceof DiskError) throw named(error.code, name, path, dest);
    throw error;
  }
}

/** The error of a system call: `ENOENT: no such file or directory, open '/x'`. */
export function named(code: ProblemCode, name: string, path?: string, dest?: string): Error {
  const about = { ...(path !== undefined && { path }), ...(dest !== undefined && { dest }) };
  const where = `${path === undefined ? '' : ` '${path}'`}${dest === undefined ? '' : ` -> '${dest}'`}`;
  // The code that throws the error adds the stack. An error that a callback gets has none, as on Node.
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  const error = systemError(code, name, about, `${code}: ${texts[code]}, ${name}${where}`);
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}
