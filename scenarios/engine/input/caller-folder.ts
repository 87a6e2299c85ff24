/**
 * Finds the folder of the code that calls a function of this package. Relative paths that it passes start
 * there, like those of its imports.
 */
import { statSync } from 'node:fs';
import { dirname, isAbsolute, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { realPath } from '../../../sim/platform/real-paths.ts';
import { ScenarioError } from './scenario-error.ts';

/**
 * @param called the called function of this package. Returns the working directory if the caller is not a
 *   file
 */
export function callerFolder(called: (...args: never[]) => unknown): string {
  const file = callerFile(called);
  return file === null ? process.cwd() : dirname(file);
}

/** Null if the caller is not a file. */
export function callerFile(called: (...args: never[]) => unknown): string | null {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const holder: { stack?: string | null } = {};
  try {
    Error.stackTraceLimit = 1;
    Error.prepareStackTrace = (_error, [frame]) => frame?.getFileName() ?? null;
    Error.captureStackTrace(holder, called);
    // Read it here: V8 formats the stack on the first read.
    const file = holder.stack;
    if (typeof file !== 'string') return null;
    const path = file.startsWith('file:') ? fileURLToPath(file) : file;
    return isAbsolute(path) ? path : null;
  } finally {
    Object.assign(Error, { prepareStackTrace });
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** A file that the caller named relative to its own folder. @throws ScenarioError if it does not exist */
export function fileOfCaller(called: (...args: never[]) => unknown, path: string): string {
  const file = resolve(callerFolder(called), path);
  if (statSync(file, { throwIfNoEntry: false })?.isFile() === true) return realPath(file);
  const { name } = called;
  throw new ScenarioError(
    `${name}(): there is no file ${file}.`,
    `Write its path relative to the file that calls ${name}().`,
  );
}
