/** Finds the lines that people wrote in a compiled file. */
import { existsSync } from 'node:fs';
import { decodedMappings, TraceMap } from '@jridgewell/trace-mapping';
import { mapUrlIn, sourceMapAt, readSourceText } from './source-map.ts';

/** A real path, and a line from 1. */
export interface SourceLine {
  readonly file: string;
  readonly line: number;
}

/** The loader keeps lines, but not columns. So a minified line, which has more parts than this, stays. */
const SEGMENTS_MAX = 200;

/** By compiled file, and then by its line from 0. */
const known = new Map<string, readonly (SourceLine | undefined)[]>();

/** Returns the given line if it has no source that a reader can open. */
export function sourceLineOf(compiled: SourceLine): SourceLine {
  let lines = known.get(compiled.file);
  if (lines === undefined) known.set(compiled.file, (lines = readLines(compiled.file)));
  return lines[compiled.line - 1] ?? compiled;
}

function readLines(file: string): readonly (SourceLine | undefined)[] {
  const url = mapUrlIn(readSourceText(file) ?? '');
  const map = url === undefined ? null : sourceMapAt(url, file);
  if (map === null) return [];
  const sources = map.sources.map((source) => (existsSync(source) ? source : undefined));
  return decodedMappings(new TraceMap(map)).map((segments) => {
    const [, index = -1, line = 0] = segments.find(({ length }) => length > 1) ?? [];
    const source = sources[index];
    return source === undefined || segments.length > SEGMENTS_MAX
      ? undefined
      : { file: source, line: line + 1 };
  });
}

/**
 * TypeScript, esbuild, Babel and SWC define these functions if their target has no `await`. The loader puts
 * imports first, and so moves such a function to the line of the last import after it.
 */
const AWAIT_HELPER =
  /^(?:var|function) (?:__awaiter|__generator|__async|_async_?[tT]o_?[gG]enerator|asyncGeneratorStep)\b.*(?:\n(?:(?:[ \t}]|import |\/\/).*|$))*/gm;

/** With `importHelpers`, TypeScript takes them from a library. Each ends at a brace with its own indent. */
const SHARED_HELPER =
  /^( *)(?:export function )?(?:__awaiter|__generator)(?: = function |(?<=function \w+))\(.*\{\r?$[^]*?^\1\}/gm;

/** By file: the first and the last line of each. */
const helpers = new Map<string, readonly (readonly [number, number])[]>();

export function isAwaitHelper({ file, line }: SourceLine): boolean {
  let ranges = helpers.get(file);
  if (ranges === undefined) helpers.set(file, (ranges = helpersIn(readSourceText(file) ?? '')));
  return ranges.some(([first, last]) => line >= first && line <= last);
}

function helpersIn(text: string): readonly (readonly [number, number])[] {
  const lineAt = (offset: number): number => text.slice(0, offset).split('\n').length;
  return [...text.matchAll(AWAIT_HELPER), ...text.matchAll(SHARED_HELPER)].map(({ 0: found, index }) => [
    lineAt(index),
    lineAt(index + found.length),
  ]);
}
