/** Which files git ignores. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ignore, { type Ignore } from 'ignore';

/** Returns a test for paths relative to `top`. The path of a folder ends with `/`. */
export function ignoredBy(top: string): (path: string) => boolean {
  return (existsSync(join(top, '.git')) ? askGit(top) : undefined) ?? readRules(top);
}

/** Only git knows the user's own rules, and the files that are committed in spite of a rule. */
function askGit(top: string): ((path: string) => boolean) | undefined {
  // A repository may name a program of its own as the monitor.
  const words = '-c core.fsmonitor=false ls-files -z --others --ignored --exclude-standard --directory';
  const { status, stdout } = spawnSync('git', words.split(' '), {
    cwd: top,
    encoding: 'utf8',
    timeout: 10_000,
  });
  if (status !== 0) return undefined;
  const ignored = new Set(stdout.split('\0').filter(Boolean));
  return (path) => ignored.has(path) || foldersAbove(path).some((folder) => ignored.has(folder));
}

function readRules(top: string): (path: string) => boolean {
  const known = new Map<string, Ignore>();
  const rulesOf = (folder: string): Ignore => {
    const file = join(top, folder, '.gitignore');
    if (!known.has(folder))
      known.set(folder, ignore().add(existsSync(file) ? readFileSync(file, 'utf8') : ''));
    return known.get(folder)!;
  };
  return (path) =>
    foldersAbove(path).some((folder) => {
      const below = path.slice(folder.length);
      return ignore.isPathValid(below) && rulesOf(folder).ignores(below);
    });
}

/** The folders above `a/b/c` are the empty path, `a/` and `a/b/`. */
function foldersAbove(path: string): string[] {
  return ['', ...[...path.matchAll(/\/(?=.)/g)].map(({ index }) => path.slice(0, index + 1))];
}
