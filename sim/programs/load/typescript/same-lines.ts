/** Prints compiled code so that each token stands on the line of its source. */
import { encodedMap, TraceMap, type SourceMapSegment } from '@jridgewell/trace-mapping';
import { bisectRight } from 'd3-array';

/** Lines count from 0. */
export interface Token {
  readonly text: string;
  /** Whether white space comes before it. */
  readonly isSpaced: boolean;
  /** Its place in the source. */
  readonly from?: { readonly line: number; readonly character: number } | undefined;
  /** The line on which it should stand. Undefined: any. */
  readonly line?: number | undefined;
}

/** A line break after or before these would change the program. */
const JOINS_NEXT = new Set(['return', 'throw', 'yield', 'async', 'break', 'continue']);
const JOINS_LAST = new Set(['=>', '++', '--']);
const BREAK = /[\n\u2028\u2029]/;

/** @returns the code, and the comment with its source map */
export function onSameLines(tokens: readonly Token[], source: string): { code: string; comment: string } {
  const wanted = linesOf(tokens);
  const mappings: SourceMapSegment[][] = [[]];
  let code = '';
  let column = 0;
  const write = (text: string): void => {
    const lines = text.split(BREAK);
    for (let i = 1; i < lines.length; i += 1) mappings.push([]);
    column = (lines.length > 1 ? 0 : column) + lines.at(-1)!.length;
    code += text;
  };
  for (const [i, { text, isSpaced, from }] of tokens.entries()) {
    const breaks = (wanted[i] ?? 0) - (mappings.length - 1);
    if (breaks > 0) write('\n'.repeat(breaks));
    else if (isSpaced) write(' ');
    mappings.at(-1)!.push(from === undefined ? [column] : [column, 0, from.line, from.character]);
    write(from?.line === mappings.length - 1 ? text : onOneLine(text));
  }
  const map = new TraceMap({
    version: 3,
    names: [],
    sources: ['source'],
    sourcesContent: [source],
    mappings,
  });
  const json = Buffer.from(JSON.stringify(encodedMap(map))).toString('base64');
  return { code, comment: `\n//# sourceMappingURL=data:application/json;base64,${json}` };
}

/** A template that is not on its own lines must not take those of other code. */
function onOneLine(text: string): string {
  return text.replace(/\\[^]|\n/g, (found) => ({ '\n': '\\n', '\\\n': '' })[found] ?? found);
}

function linesOf(tokens: readonly Token[]): readonly (number | undefined)[] {
  const lines = longestAscending(tokens.map(({ line }) => line));
  for (let i = tokens.length - 1; i > 0; i -= 1) {
    if (!JOINS_NEXT.has(tokens[i - 1]!.text) && !JOINS_LAST.has(tokens[i]!.text)) continue;
    lines[i - 1] = lines[i] ?? lines[i - 1];
    lines[i] = undefined;
  }
  return lines;
}

/** Keeps as many lines as can ascend. So a token that comes too early does not push all others down. */
function longestAscending(lines: readonly (number | undefined)[]): (number | undefined)[] {
  /** For each length, the lowest line at which such a sequence ends, and its index. */
  const ends: number[] = [];
  const indexes: number[] = [];
  const previous = lines.map((line, i) => {
    if (line === undefined) return undefined;
    const length = bisectRight(ends, line);
    ends[length] = line;
    indexes[length] = i;
    return indexes[length - 1];
  });
  const kept = new Array<number | undefined>(lines.length).fill(undefined);
  for (let i = indexes.at(-1); i !== undefined; i = previous[i]) kept[i] = lines[i];
  return kept;
}
