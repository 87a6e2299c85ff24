/** Finds source files beside those of the application that no run loaded. V8 knows nothing of them. */
import { readdirSync, type Dirent } from 'node:fs';
import { dirname, join } from 'node:path';
import { readSourceText } from '../../../sim/platform/source-map.ts';
import { Tokens } from './tokens.ts';

const isSource = /\.[cm]?[jt]sx?$/;
const isForTools = /^\.|\.(d|test|spec|e2e-spec|config|scenario)\.[cm]?[jt]sx?$/;
const isOtherFolder =
  /^(\..*|_*(tests?|mocks|fixtures)_*|node_modules|migrations|dist|build|coverage|stormglass.*)$/;
const usesStormglass = /(from |require\()['"]stormglass['"]/;

/**
 * Looks in the folders of the loaded files, and below them. Below the project's own folder there is too much
 * else.
 * @param others files that are known to be something else
 */
export function notLoaded(loaded: readonly string[], others: ReadonlySet<string>, project: string): string[] {
  const known = new Set([...loaded, ...others]);
  const found: string[] = [];
  const folders = new Set(loaded.map((file) => dirname(file)));
  for (const folder of folders) {
    const entries = entriesOf(folder);
    const isRoot = folder === project || entries.some(({ name }) => name === 'package.json');
    for (const entry of entries) {
      const path = join(folder, entry.name);
      if (entry.isDirectory() && !isRoot && !isOtherFolder.test(entry.name)) folders.add(path);
      const isCandidate = entry.isFile() && isSource.test(entry.name) && !isForTools.test(entry.name);
      if (isCandidate && !known.has(path) && hasCode(path)) found.push(path);
    }
  }
  return found.sort();
}

function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    // A source map may name a folder of another machine.
    return [];
  }
}

/** Files of types are never loaded. */
function hasCode(file: string): boolean {
  const text = readSourceText(file) ?? '';
  if (usesStormglass.test(text)) return false;
  if (!/\.[cm]?ts$/.test(file)) return text.trim() !== '';
  const { all } = new Tokens(text);
  const isCall = (i: number): boolean => all[i - 1]?.value === '.' && all[i + 1]?.value === '(';
  return all.some(
    ({ value }, i) =>
      isCall(i) ||
      (/^(function|class|const|let|var|enum|default)$/.test(value) &&
        !/^[:?]$/.test(all[i + 1]?.value ?? '')),
  );
}
