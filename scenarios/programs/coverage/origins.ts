/** Finds the token of a file that each token of its script came from. */
import { createRequire } from 'node:module';
import { decodedMappings, TraceMap } from '@jridgewell/trace-mapping';
import { group } from 'd3-array';
import type * as Diff from 'diff-sequences';
import { inlineJson, mapUrlIn } from '../../../sim/platform/source-map.ts';
import { Tokens, type Token } from './tokens.ts';

const { default: diff } = createRequire(import.meta.url)('diff-sequences') as {
  default: typeof Diff.default.default;
};

/** For each token of a text, the index of its origin in another. Undefined: a compiler has added it. */
export type Origins = readonly (number | undefined)[];

/** @param mapped the compiler's output with its inline source map; empty if the script needed none */
export function originsOf(script: Tokens, mapped: string, source: Tokens, file: string): Origins {
  if (mapped === '') return byDiff(script, source);
  const map = new TraceMap(inlineJson(mapUrlIn(mapped)!));
  const output = new Tokens(mapped.slice(0, mapped.lastIndexOf('\n//#')));
  const input = new Tokens(map.sourcesContent?.[0] ?? source.text, file);
  // The loader changes the text a little, before the compiler and after it.
  return [byDiff(script, output), byMap(output, input, map), byDiff(input, source)].reduce((first, next) =>
    first.map((i) => (i === undefined ? i : next[i])),
  );
}

/** For texts that differ by small changes. Where lines keep their numbers, each is compared by itself. */
function byDiff(changed: Tokens, original: Tokens): Origins {
  const origins = new Array<number | undefined>(changed.all.length).fill(undefined);
  const partOf = ({ line }: Token): number => (changed.lines === original.lines ? line : 0);
  const parts = group(original.all, partOf);
  for (const [part, own] of group(changed.all, partOf)) {
    const other = parts.get(part) ?? [];
    diff(
      own.length,
      other.length,
      (i, j) => own[i]!.value === other[j]!.value,
      (length, i, j) => {
        const [to, from] = [changed.from(own[i]!.start), original.from(other[j]!.start)];
        for (let k = 0; k < length; k += 1) origins[to + k] = from + k;
      },
    );
  }
  return origins;
}

/** A source map has the starts of nodes. Closing brackets and operators are found from those. */
function byMap(output: Tokens, input: Tokens, map: TraceMap): Origins {
  const origins = new Array<number | undefined>(output.all.length).fill(undefined);
  for (const [line, segments] of decodedMappings(map).entries())
    for (const segment of segments) {
      if (segment.length === 1) continue;
      const i = output.from(output.offsetOf(line, segment[0]));
      const j = input.from(input.offsetOf(segment[2], segment[3]));
      if (output.all[i] !== undefined && output.all[i].value === input.all[j]?.value) origins[i] = j;
    }
  const [closers, inputClosers] = [output.brackets(), input.brackets()];
  const used = new Set(origins);
  const pair = (i: number, j: number | undefined): void => void used.add((origins[i] = j));
  const isCloser = new Set(closers.values());
  /** The first token of the input after those that are paired. */
  let next: number | undefined;
  for (const [i, { value }] of output.all.entries()) {
    if (origins[i] === undefined && next !== undefined && !isCloser.has(i))
      // Types stand between them.
      for (let j = next; j < input.all.length && !used.has(j); j = (inputClosers.get(j) ?? j) + 1) {
        if (input.all[j]!.value !== value) continue;
        pair(i, j);
        break;
      }
    const origin = origins[i];
    if (origin === undefined) continue;
    next = origin + 1;
    if (closers.has(i)) pair(closers.get(i)!, inputClosers.get(origin));
  }
  return origins;
}
