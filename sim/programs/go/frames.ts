/** Tells the user's own frames of a Go stack from those of modules and of the standard library. */
import { posix } from 'node:path';
import type { GoBinary } from './binary.ts';

export interface GoFrame {
  /** `main.(*Server).vote` */
  readonly name: string;
  /** A real path for the user's own files. Others begin with their package: `net/http/server.go`. */
  readonly file: string;
  readonly line: number;
  readonly owner: 'user' | 'module' | 'go';
}

/** @param given the file as the binary names it */
export function frameOf({ ownFolders }: GoBinary, name: string, given: string, line: number): GoFrame {
  // The build gives a file for Linux a name with one more character, and a module's folder has its version.
  const file = given.replace(/_\.go$/, '.go');
  const folder = ownFolders.get(posix.dirname(file).replace(/@[^/]+/, ''));
  if (folder !== undefined) return { name, file: `${folder}/${posix.basename(file)}`, line, owner: 'user' };
  // By Go's rule, only the paths of the standard library have no dot in their first part.
  return { name, file, line, owner: /^[^/]*\./.test(file) ? 'module' : 'go' };
}

/** `go.etcd.io/bbolt@v1.4.0/db.go` is in `go.etcd.io/bbolt`. */
export function packageOf({ name }: GoFrame): string {
  return name.replace(/\.[^/]*$/, '').replaceAll('%2e', '.');
}

/**
 * As the stack of an error. The frames of Go itself are left out, as those of Node are. So are those of a
 * logger that ends the program for its caller, because they are the same for each failure.
 */
export function stackText(frames: readonly GoFrame[]): string {
  return frames
    .slice(frames.findLastIndex(({ name }) => /\.(Panic|Fatal)(f|ln|w)?$/.test(name)) + 1)
    .filter(({ owner }) => owner !== 'go')
    .map(({ name, file, line }) => `\n    at ${name} (${file}:${line})`)
    .join('');
}
