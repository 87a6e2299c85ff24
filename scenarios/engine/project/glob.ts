/** Finds the files that the glob patterns of a configuration or of a workspace name. */
import { normalize, posix } from 'node:path';
import { globSync } from 'tinyglobby';

/**
 * The files that match, as absolute paths sorted by name. Wildcards skip `node_modules`, and names that begin
 * with a dot.
 * @param folder from which a relative pattern starts
 */
export function filesMatching(folder: string, pattern: string): string[] {
  const above = /^(\.\.\/)*/.exec(posix.normalize(pattern))?.[0] ?? '';
  const ignore = pattern.includes('node_modules') ? [] : [`${above}**/node_modules/**`];
  const files = globSync(pattern, { cwd: folder, absolute: true, expandDirectories: false, ignore });
  return files.sort().map((file) => normalize(file));
}
