/** Git repositories for tests. */
import { execFileSync } from 'node:child_process';

export function git(folder: string, ...words: string[]): void {
  const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgsign=false'];
  execFileSync('git', [...settings.flatMap((one) => ['-c', one]), ...words], { cwd: folder, stdio: 'pipe' });
}

/** Commits all files, in a new repository with the branch `main` if there is none. */
export function commit(folder: string): void {
  git(folder, 'init', '--initial-branch=main');
  git(folder, 'add', '--all');
  git(folder, 'commit', '--message=Test');
}
