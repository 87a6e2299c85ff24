/** Finds the source of this package's built code: a build bundles many files into one. */
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { fileURLToPath } from 'node:url';

/** A position in a file, counted from 1. */
interface Place {
  readonly url: string;
  readonly line: number;
  readonly column: number;
}

const isBuilt = import.meta.url.endsWith('.js');
/** The folder of the package, which contains `core/`, `sim/` … */
export const packageUrl = new URL(isBuilt ? '../../../../' : '../../../', import.meta.url).href;
const maps = new Map<string, SourceMap | null>();

/** Returns the given place if it is not in a built file of this package. */
export function sourcePlace(url: string, line: number, column: number): Place {
  const place = { url, line, column };
  if (!isBuilt || !url.startsWith(`${packageUrl}dist/`)) return place;
  let map = maps.get(url);
  if (map === undefined) maps.set(url, (map = readMap(`${fileURLToPath(url)}.map`)));
  const origin = map?.findOrigin(line, column);
  if (origin === undefined || !('fileName' in origin)) return place;
  const { fileName, lineNumber, columnNumber } = origin;
  return { url: new URL(fileName, url).href, line: lineNumber, column: columnNumber };
}

function readMap(file: string): SourceMap | null {
  return existsSync(file) ? new SourceMap(JSON.parse(readFileSync(file, 'utf8')) as SourceMapPayload) : null;
}

/** Replaces the place in a line of a stack: `at step (file:///…/dist/chunks/chunk-ABC.js:3:5)`. */
export function inSource(frame: string): string {
  return frame.replace(/(file:.*):(\d+):(\d+)/, (_, url: string, line: string, column: string) => {
    const place = sourcePlace(url, Number(line), Number(column));
    return `${place.url}:${place.line}:${place.column}`;
  });
}
