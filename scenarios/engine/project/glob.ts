/**
 * Matches the file patterns of `stormglass.config`: `*` and `?` within a folder, `**` across folders. Own
 * code, because the oldest supported Node has no matcher.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Converts a pattern to a regular expression for paths with `/`, relative to the folder of the pattern. */
export function globExpression(pattern: string): RegExp {
  let source = '';
  for (let i = 0; i < pattern.length; i += 1) {
    const char = pattern.charAt(i);
    if (pattern.startsWith('**/', i)) {
      source += '(?:[^/]+/)*';
      i += 2;
    } else if (pattern.startsWith('**', i)) {
      source += '.*';
      i += 1;
    } else if (char === '*') source += '[^/]*';
    else if (char === '?') source += '[^/]';
    else source += char.replace(/[\\^$.|+()[\]{}]/, '\\$&');
  }
  return new RegExp(`^${source}$`);
}

/**
 * Files under `folder` that match, as absolute paths sorted by name. Skips `node_modules` and folders that
 * start with a dot.
 */
export function filesMatching(folder: string, pattern: string): string[] {
  const expression = globExpression(pattern.replace(/^\.\//, ''));
  const found: string[] = [];
  const visit = (relative: string): void => {
    const entries = readdirSync(join(folder, relative), { withFileTypes: true });
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = relative === '' ? entry.name : `${relative}/${entry.name}`;
      if (entry.isDirectory()) {
        if (entry.name !== 'node_modules' && !entry.name.startsWith('.')) visit(path);
      } else if (expression.test(path)) found.push(join(folder, path));
    }
  };
  visit('');
  return found;
}
