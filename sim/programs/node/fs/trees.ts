/** The functions of Node's binding that copy or remove whole folders, as one system call after another. */
import type * as Fs from 'node:fs';
import { dirname, resolve } from 'node:path/posix';
import type { Binding } from '../../engine/binding.ts';
import { nodeError } from '../../errors/errors.ts';

function refuse(code: string, message: string): never {
  throw nodeError(code, message);
}

/** @param module returns the program's module `fs` */
export function makeTreeCalls(module: () => typeof Fs): Binding {
  function isSame(one: Fs.BigIntStats, other: Fs.BigIntStats | undefined): boolean {
    return one.ino === other?.ino && one.dev === other.dev;
  }

  function cpSyncCheckPaths(from: string, to: string, follows: boolean, recursive: boolean): void {
    const { statSync, lstatSync, existsSync, mkdirSync } = module();
    const look = follows ? statSync : lstatSync;
    const source = look(from, { bigint: true });
    const target = look(to, { bigint: true, throwIfNoEntry: false });
    if (source.isSocket()) refuse('ERR_FS_CP_SOCKET', `Cannot copy a socket file: ${to}`);
    const isFolder = source.isDirectory();
    if (target !== undefined) {
      if (isSame(source, target)) refuse('ERR_FS_CP_EINVAL', `src and dest cannot be the same ${to}`);
      if (isFolder && !target.isDirectory())
        refuse('ERR_FS_CP_DIR_TO_NON_DIR', `Cannot overwrite non-directory ${to} with directory ${from}`);
      if (!isFolder && target.isDirectory())
        refuse('ERR_FS_CP_NON_DIR_TO_DIR', `Cannot overwrite directory ${to} with non-directory ${from}`);
    }
    const folder = from.replace(/\/?$/, '/');
    const intoItself = (): never =>
      refuse('ERR_FS_CP_EINVAL', `Cannot copy ${folder} to a subdirectory of self ${to}`);
    if (isFolder && `${resolve(to)}/`.startsWith(`${resolve(from)}/`)) intoItself();
    const own = resolve(dirname(from));
    for (let above = resolve(dirname(to)); above !== own && above !== '/'; above = dirname(above)) {
      const found = statSync(above, { bigint: true, throwIfNoEntry: false });
      if (found === undefined) break;
      if (isSame(source, found)) intoItself();
    }
    const parent = dirname(to);
    if (!existsSync(parent)) mkdirSync(parent, { recursive: true });
    if (isFolder && !recursive)
      refuse('ERR_FS_EISDIR', `Recursive option not enabled, cannot copy a directory: ${folder}`);
  }

  function cpSyncCopyDir(
    from: string,
    to: string,
    force: boolean,
    dereference: boolean,
    errorOnExist: boolean,
    verbatimSymlinks: boolean,
    preserveTimestamps: boolean,
  ): void {
    const options = { force, dereference, errorOnExist, verbatimSymlinks, preserveTimestamps };
    // With a filter, Node's library does the work itself.
    module().cpSync(from, to, { ...options, recursive: true, filter: () => true });
  }

  function cpSyncOverrideFile(from: string, to: string, mode: number, keepsTimes: boolean): void {
    const { unlinkSync, copyFileSync, statSync, utimesSync, chmodSync } = module();
    unlinkSync(to);
    copyFileSync(from, to, mode);
    const { atime, mtime, mode: permissions } = statSync(from);
    if (keepsTimes) utimesSync(to, atime, mtime);
    chmodSync(to, permissions);
  }

  function rmSync(path: string | Buffer): void {
    const { lstatSync, unlinkSync, rmdirSync, readdirSync } = module();
    try {
      if (!lstatSync(path).isDirectory()) {
        unlinkSync(path);
        return;
      }
    } catch (error) {
      if (codeOf(error) === 'ENOENT') return;
      throw error;
    }
    try {
      rmdirSync(path);
    } catch (error) {
      if (codeOf(error) !== 'ENOTEMPTY') throw error;
      // Names need not be UTF-8.
      const folder = Buffer.concat([Buffer.from(path), Buffer.from('/')]);
      for (const name of readdirSync(path, 'buffer')) rmSync(Buffer.concat([folder, name]));
      rmdirSync(path);
    }
  }

  return { cpSyncCheckPaths, cpSyncCopyDir, cpSyncOverrideFile, rmSync };
}

function codeOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException).code;
}
