/** Finds the `catch` blocks of a file, and whether a run entered them. */
import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import type { Functions } from './counts.ts';
import type { SourceMap } from '../../../sim/platform/source-map.ts';
import { Tokens, type Token } from './tokens.ts';

export interface CatchBlock {
  readonly file: string;
  /** The line of the word `catch`, from 1. */
  readonly line: number;
  readonly offset: number;
  readonly isEntered: boolean;
}

interface Clause {
  readonly word: Token;
  readonly brace: Token;
}

/** With a source map, they are those of its sources. Blocks that a compiler has added are left out. */
export function catchBlocksOf(
  file: string,
  tokens: Tokens,
  functions: Functions,
  map: SourceMap | null,
): CatchBlock[] {
  const ranges = functions.flatMap((one) => one.ranges);
  const originOf = map === null ? (clause: Clause) => ({ file, word: clause.word }) : originsBy(map, tokens);
  return clausesIn(tokens).flatMap((clause) => {
    const origin = originOf(clause);
    if (origin === null) return [];
    const at = clause.brace.start;
    // The innermost range is the last one.
    const range = ranges.findLast(({ startOffset, endOffset }) => startOffset <= at && at < endOffset);
    const { line, start } = origin.word;
    return { file: origin.file, line: line + 1, offset: start, isEntered: (range?.count ?? 0) > 0 };
  });
}

/** Methods may have the name `catch`, too. */
function clausesIn(tokens: Tokens): Clause[] {
  const { all } = tokens;
  const closers = tokens.brackets();
  return all.flatMap(({ value }, i) => {
    const end = value === 'try' && all[i + 1]?.value === '{' ? closers.get(i + 1) : undefined;
    if (end === undefined || all[end + 1]?.value !== 'catch') return [];
    const brace = all[all[end + 2]?.value === '(' ? closers.get(end + 2)! + 1 : end + 2];
    return brace === undefined ? [] : { word: all[end + 1]!, brace };
  });
}

function originsBy(
  map: SourceMap,
  compiled: Tokens,
): (clause: Clause) => { file: string; word: Token } | null {
  const trace = new TraceMap(map);
  const known = new Map<number, { readonly tokens: Tokens; readonly clauses: readonly Clause[] }>();
  return (clause) => {
    for (const token of [clause.brace, clause.word]) {
      const { line, column } = compiled.placeOf(token.start);
      const place = originalPositionFor(trace, { line: line + 1, column });
      const i = trace.resolvedSources.indexOf(place.source ?? '');
      if (place.source === null || i < 0) continue;
      const file = map.sources[i]!;
      if (!known.has(i)) {
        const tokens = new Tokens(map.sourcesContent[i]!, file);
        known.set(i, { tokens, clauses: clausesIn(tokens) });
      }
      const { tokens, clauses } = known.get(i)!;
      const at = tokens.offsetOf(place.line - 1, place.column);
      const found =
        clauses.find(({ word, brace }) => word.start <= at && at <= brace.end) ??
        // Some maps have only lines.
        clauses.find(({ word }) => word.line === place.line - 1);
      if (found !== undefined) return { file, word: found.word };
    }
    return null;
  };
}
