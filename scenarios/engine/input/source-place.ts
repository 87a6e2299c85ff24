/**
 * Finds the source of this package's built code: a build bundles many files into one. A clone has source
 * maps. An installation has none, so there only the file is known, and not the line.
 */
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { fileURLToPath } from 'node:url';
import { isBuilt, packageUrl } from './own-files.ts';

/** A position in a file, counted from 1. */
interface Place {
  readonly url: string;
  readonly line: number;
  readonly column: number;
}

const maps = new Map<string, SourceMap | null>();

/** esbuild writes a comment such as `// sim/world.ts` before the code of each source. */
const sourceComment = /(?:^|\{)\/\/ ((?:core|sim|properties|reports|scenarios|node_modules)\/\S+)$/;
const builtLines = new Map<string, readonly string[]>();

const isBuiltFile = (url: string): boolean => isBuilt && url.startsWith(`${packageUrl}dist/`);

/** Returns the given place if it is not in a built file of this package that has a source map. */
export function sourcePlace(url: string, line: number, column: number): Place {
  const map = isBuiltFile(url) ? mapOf(url) : null;
  const origin = map?.findOrigin(line, column);
  if (origin === undefined || !('fileName' in origin)) return { url, line, column };
  const { fileName, lineNumber, columnNumber } = origin;
  return { url: new URL(fileName, url).href, line: lineNumber, column: columnNumber };
}

/**
 * Replaces the place in a line of a stack: `at step (file:///…/dist/chunks/chunk-ABC.js:3:5)`. Without a
 * source map, that becomes `at step (/…/sim/world.ts)`.
 */
export function inSource(frame: string): string {
  return frame.replace(/(file:.*):(\d+):(\d+)/, (whole, url: string, line: string, column: string) => {
    if (isBuiltFile(url) && mapOf(url) === null) return sourceFileAt(url, Number(line)) ?? whole;
    const place = sourcePlace(url, Number(line), Number(column));
    return `${place.url}:${place.line}:${place.column}`;
  });
}

function mapOf(url: string): SourceMap | null {
  return maps.getOrInsertComputed(url, () => {
    const file = `${fileURLToPath(url)}.map`;
    return existsSync(file)
      ? new SourceMap(JSON.parse(readFileSync(file, 'utf8')) as SourceMapPayload)
      : null;
  });
}

function sourceFileAt(url: string, line: number): string | undefined {
  const file = fileURLToPath(url);
  const lines = builtLines.getOrInsertComputed(url, () =>
    existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [],
  );
  const comment = lines.findLast((text, i) => i < line && sourceComment.test(text));
  const source = sourceComment.exec(comment ?? '')?.[1];
  return source === undefined ? undefined : fileURLToPath(new URL(source, packageUrl));
}
