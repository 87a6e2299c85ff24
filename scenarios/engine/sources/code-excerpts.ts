/** The lines of code that the page of a finding shows. */
import { group } from 'd3-array';
import type { CodeExcerpt } from '../../../reports/page/run-page.ts';
import type { SourceFiles } from './source-files.ts';

const LINES_AROUND = 3;

export function codeExcerpts(places: readonly string[], sources: SourceFiles): readonly CodeExcerpt[] {
  const found = places.flatMap((place) => sources.findAnywhere(place) ?? []);
  return [...group(found, ({ file }) => file)].map(([file, own]) => {
    const marked = own.flatMap(({ line }) => line ?? []);
    const around = marked.flatMap((line) =>
      Array.from({ length: 2 * LINES_AROUND + 1 }, (_, i) => line - LINES_AROUND + i),
    );
    const lines = [...new Set(around)]
      .sort((a, b) => a - b)
      .flatMap((number) => {
        const text = sources.textAt(`${file}:${number}`)?.replaceAll('\t', '  ');
        return text === undefined ? [] : [{ number, text, isMarked: marked.includes(number) }];
      });
    const indent = Math.min(...lines.map(({ text }) => text.search(/\S/)).filter((at) => at >= 0));
    return { file, lines: lines.map((line) => ({ ...line, text: line.text.slice(indent) })) };
  });
}
