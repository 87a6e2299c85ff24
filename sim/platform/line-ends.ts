/**
 * Git may write CRLF for LF when it checks files out, as it does on Windows. Programs get the files as a
 * checkout on Linux has them.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import process from 'node:process';

/** During an event, `process.env` is empty. */
const { env } = process;

export function withLf(text: string): string {
  return text.replaceAll('\r\n', '\n');
}

/** Reads code. Its line ends mean nothing, but `Function.prototype.toString` shows them. */
export function readSource(file: string): string {
  return withLf(readFileSync(file, 'utf8'));
}

/**
 * Whether git could have written a file that begins so: it converts all lines of a file or none, and no
 * binary files.
 */
export function mayBeConverted(start: string): boolean {
  return !/\0|(?<!\r)\n|\r[^\n]/.test(start);
}

/**
 * Whether a text file has CRLF only in this checkout. Data may have CRLF on purpose, and then keeps it.
 * @param main the program's first file. Where git cannot tell, a checkout counts as converted if this file
 *   has CRLF, too
 */
export function isConverted(file: string, main: string): boolean {
  if (file.includes('/node_modules/')) return false;
  const folder = dirname(file);
  let files = byGit.get(folder);
  if (files === undefined) byGit.set(folder, (files = askGit(folder)));
  return files.get(basename(file)) ?? readFileSync(main).includes('\r\n');
}

const byGit = new Map<string, ReadonlyMap<string, boolean>>();

/** For each file of a folder that git knows: whether a checkout on Linux has LF. */
function askGit(cwd: string): ReadonlyMap<string, boolean> {
  const args = ['ls-files', '--eol', '-z', '--', ':(glob)*'];
  const { status, stdout } = spawnSync('git', args, { cwd, env, encoding: 'utf8', maxBuffer: Infinity });
  const lines = status === 0 ? [...stdout.matchAll(/([^\t\0]*)\t([^\0]*)/g)] : [];
  return new Map(lines.map(([, about, name]) => [name!, /^i\/lf\b(?!.*eol=crlf)/.test(about!)]));
}
