/** Moves V8's ranges from a script to its file, to where they would be if Node ran the file itself. */
import type { Profiler } from 'node:inspector';
import type { Functions, ScriptCounts } from './counts.ts';
import { originsOf } from './origins.ts';
import { Tokens, type Token } from './tokens.ts';

type Range = Profiler.CoverageRange;

export function inSource({ script, functions }: ScriptCounts, source: Tokens): Functions {
  const own = new Tokens(script.text);
  const origins = originsOf(own, script.mapped, source, script.file);
  const originOf = (i: number): Token | undefined => source.all[origins[i] ?? -1];
  /** The origin of the first token from `i` towards `end` that has one. */
  const nearest = (i: number, end: number, step: number): Token | undefined => {
    for (; (end - i) * step > 0; i += step) if (origins[i] !== undefined) return originOf(i);
    return undefined;
  };

  /** Null: it holds only code that a compiler has added. */
  const move = ({ startOffset, endOffset, count }: Range, isFunction: boolean): Range | null => {
    if (startOffset < 0) return { startOffset: 0, endOffset: source.text.length, count };
    const [from, to] = [own.from(startOffset), own.from(endOffset)];
    const [first, last] = [nearest(from, to, 1), nearest(to - 1, from - 1, -1)];
    if (first === undefined || last === undefined) return null;
    // The code after a statement begins where that ends, so it includes comments and empty lines.
    const before = own.all[from - 1];
    const follows = !isFunction && before?.end === startOffset && /^[;}]$/.test(before.value);
    const previous = follows ? nearest(from - 1, -1, -1) : undefined;
    const endsInGap = own.all[to - 1]!.end < endOffset;
    const after = to === own.all.length ? source.text.length : (originOf(to)?.start ?? 0);
    return {
      startOffset: previous === undefined ? first.start : startAfter(previous, first, source),
      endOffset: endsInGap ? Math.max(last.end, after) : last.end,
      count,
    };
  };

  // The loader adds functions for decorators and fields (`ts-order.ts`).
  const hasStatic = source.all.some(({ value }) => value === 'static');
  return functions.flatMap(({ functionName, isBlockCoverage, ranges: [whole, ...blocks] }) => {
    if (/^\$decorate\d+$/.test(functionName)) return [];
    const root = move(whole!, true);
    if (root === null || root.endOffset <= root.startOffset) return [];
    const isAdded =
      /^#\$field\d+$/.test(functionName) || (functionName === '<static_initializer>' && !hasStatic);
    const moved = blocks.flatMap((block) => move(block, false) ?? []);
    return { functionName: isAdded ? '' : functionName, isBlockCoverage, ranges: nested(root, moved) };
  });
}

/** The end of the statement whose last known token is `previous`. */
function startAfter(previous: Token, first: Token, source: Tokens): number {
  if (previous.end > first.start) return first.start;
  const next = source.all[source.from(previous.end)];
  return next?.value === ';' && next !== first ? next.end : previous.end;
}

/** Compilers move code. Counts can be added up only if each range lies inside the one around it. */
function nested(root: Range, blocks: readonly Range[]): Range[] {
  const ranges = [root];
  const open = [root];
  for (const block of blocks.toSorted((a, b) => a.startOffset - b.startOffset || b.endOffset - a.endOffset)) {
    if (
      block.startOffset < root.startOffset ||
      block.startOffset >= Math.min(root.endOffset, block.endOffset)
    )
      continue;
    while (open.at(-1)!.endOffset <= block.startOffset) open.pop();
    const around = open.at(-1)!;
    const range = { ...block, endOffset: Math.min(block.endOffset, around.endOffset) };
    if (range.startOffset === around.startOffset && range.endOffset === around.endOffset) continue;
    ranges.push(range);
    open.push(range);
  }
  return ranges;
}
