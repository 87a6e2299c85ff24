/** For `run --changed`: asks Git which files have changed, and checks out a copy of the old commit. */
import { spawnSync } from 'node:child_process';
import { existsSync, symlinkSync } from 'node:fs';
import { posix } from 'node:path';
import { withoutBom } from '../../../core/text/plain-text.ts';
import { withLf } from '../../../sim/platform/line-ends.ts';
import { isIn, realPath } from '../../../sim/platform/real-paths.ts';
import { readSourceText } from '../../../sim/platform/source-map.ts';
import { InputError } from '../../engine/input/input-error.ts';

/** A renamed file is a deleted and a new one. */
export interface ChangedFile {
  /** A real path. */
  readonly file: string;
  /** Null: it did not exist, or does not exist. Empty for files other than code and SQL. */
  readonly before: string | null;
  readonly after: string | null;
}

export interface Changes {
  readonly files: readonly ChangedFile[];
  /** The files and folders that Git ignores, such as those of a build. */
  readonly ignored: readonly string[];
  /** All other files of code and SQL. */
  readonly sources: readonly string[];
  /** The top folder of the repository, and the commit with the old texts. */
  readonly top: string;
  readonly base: string;
}

export const CODE = /\.[cm]?[jt]sx?$/;
export const SQL = /\.sql$/i;

/**
 * The changes of the whole repository, since a project may load its other packages.
 * @param ref empty: only the changes that are not committed
 * @param own the files and folders that Stormglass writes
 * @throws InputError NO_REPOSITORY, BAD_REF
 */
export function changesSince(ref: string, folder: string, own: readonly string[]): Changes {
  const top = topOf(folder);
  const list = (...words: string[]): string[] => must(top, words).toString().split('\0').slice(0, -1);
  const others = (...words: string[]): string[] =>
    list('ls-files', '-z', '--others', '--exclude-standard', ...words);
  const pathOf = (name: string): string => posix.join(top, name).replace(/\/$/, '');
  const base = baseOf(ref, top);
  // Each entry has two parts: `:MODE MODE BLOB BLOB STATUS`, and the name.
  const raw = list('diff', '--raw', '-z', '--no-renames', '--no-abbrev', base, '--');
  const blobs = new Map<string, string | null>(others().map((name) => [pathOf(name), null]));
  for (let i = 0; i < raw.length; i += 2) {
    const [, , blob, , status] = raw[i]!.split(' ');
    blobs.set(pathOf(raw[i + 1]!), status === 'A' ? null : blob!);
  }
  // With `--out .`, that folder also has the code.
  const isOwn = (file: string): boolean => own.some((one) => isIn(file, one) && !isIn(folder, one));
  const files = [...blobs]
    .filter(([file]) => !isOwn(file) && !/\/node_modules(\/|$)/.test(file.slice(top.length)))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([file, blob]): ChangedFile => {
      if (!CODE.test(file) && !SQL.test(file)) return { file, before: '', after: '' };
      const before = blob && withoutBom(withLf(must(top, ['cat-file', '-p', blob]).toString()));
      return { file, before, after: readSourceText(file) };
    });
  const sources = others('--cached').filter((name) => CODE.test(name) || SQL.test(name));
  return {
    files,
    ignored: others('--ignored', '--directory').map(pathOf),
    sources: sources.map(pathOf),
    top,
    base,
  };
}

/**
 * Writes the files of the old commit into an empty folder, and links those that Git ignores.
 * @returns the top folder of that copy
 * @throws InputError NO_REPOSITORY, or an error of the disk
 */
export function checkOutBase({ top, base, ignored }: Changes, folder: string): string {
  const copy = posix.join(folder, posix.basename(top));
  // The index of the repository stays as it is.
  const env = { ...process.env, GIT_INDEX_FILE: posix.join(folder, '.index') };
  must(top, ['read-tree', base], env);
  must(top, ['checkout-index', '--all', `--prefix=${copy}/`], env);
  for (const path of ignored) {
    const link = copy + path.slice(top.length);
    if (existsSync(posix.dirname(link)) && !existsSync(link)) symlinkSync(path, link, 'junction');
  }
  return copy;
}

function topOf(folder: string): string {
  const { out, problem } = git(folder, ['rev-parse', '--show-toplevel']);
  if (problem === null) return realPath(out.toString().trimEnd());
  throw new InputError('NO_REPOSITORY', `--changed needs a Git repository, and Git says: ${problem}`, [
    'try: run it in a clone of your project, or leave out --changed',
  ]);
}

function baseOf(ref: string, top: string): string {
  const answer = (...words: string[]): string | null => {
    const { out, problem } = git(top, words);
    return problem === null ? out.toString().trim() : null;
  };
  const commitOf = (name: string): string | null =>
    name.startsWith('-') ? null : answer('rev-parse', '--verify', '--quiet', `${name}^{commit}`);
  const refuse = (message: string, next: string): never => {
    throw new InputError('BAD_REF', message, [`try: ${next}`]);
  };
  const head =
    commitOf('HEAD') ??
    refuse('--changed needs a commit, and this repository has none.', 'commit, or leave out --changed');
  if (ref === '') return head;
  const inActions = 'In GitHub Actions, give actions/checkout the input fetch-depth: 0';
  const other =
    commitOf(ref) ??
    refuse(
      `--changed got "${ref}", and this repository has no such commit or branch.`,
      `fetch it, and write the names of scenarios before --changed. ${inActions}`,
    );
  const base = answer('merge-base', head, other);
  if (base !== null) return base;
  return answer('rev-parse', '--is-shallow-repository') === 'true'
    ? refuse(
        `this clone is shallow, and lacks the commit at which HEAD has left "${ref}".`,
        `git fetch --unshallow. ${inActions}`,
      )
    : refuse(`HEAD and "${ref}" have no commit in common.`, 'the branch into which you will merge');
}

function must(top: string, words: readonly string[], env = process.env): Buffer {
  const { out, problem } = git(top, words, env);
  if (problem === null) return out;
  throw new InputError('NO_REPOSITORY', `git ${words[0]} has failed: ${problem}`, [
    'try: git status, or leave out --changed',
  ]);
}

function git(
  cwd: string,
  words: readonly string[],
  env = process.env,
): { out: Buffer; problem: string | null } {
  const { status, stdout, stderr, error } = spawnSync('git', words, { cwd, env, maxBuffer: Infinity });
  return { out: stdout, problem: status === 0 ? null : (error?.message ?? stderr.toString().trim()) };
}
