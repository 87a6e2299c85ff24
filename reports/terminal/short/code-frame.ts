/** Lines of the user's sources, as test runners show them. */
import { group } from 'd3-array';
import type { Style } from '../../words/style.ts';
import { visible } from '../../words/visible-text.ts';
import { width } from './width.ts';

/** Reports read no files themselves. */
export interface Sources {
  /** Null unless it is in a file of the user. @param place `src/shop.ts:14` */
  find(place: string): { readonly file: string; readonly line: number | null } | null;
  /** The same, also in a package. */
  findAnywhere(place: string): { readonly file: string; readonly line: number | null } | null;
  textAt(place: string): string | null;
}

/** The marked lines, and around them as many as `linesMax` allows. @param places the main one first */
export function formatCodeFrame(
  places: readonly string[],
  sources: Sources,
  linesMax: number,
  style: Style,
): string[] {
  const found = places
    .flatMap((place) => sources.findAnywhere(place) ?? [])
    .filter(({ line }) => line !== null);
  const byFile = [...group(found, ({ file }) => file)];
  const share = Math.floor(linesMax / byFile.length) - 1;
  return byFile.flatMap(([file, own]) => {
    const marked = [...new Set(own.map(({ line }) => line!))];
    const first = Math.min(...marked);
    const around = [first + 1, first - 1, ...[1, -1, -2].flatMap((by) => marked.map((line) => line + by))];
    const shown = [...new Set([...marked, ...around])]
      .map((line) => ({ line, text: sources.textAt(`${file}:${line}`)?.replaceAll('\t', '  ') ?? '' }))
      .filter(({ text }) => text.trim() !== '')
      .slice(0, share)
      .sort((a, b) => a.line - b.line);
    const indent = Math.min(...shown.map(({ text }) => text.search(/\S/)));
    const digits = String(shown.at(-1)?.line).length;
    const gaps = shown.filter(({ line }, i) => line > (shown[i - 1]?.line ?? line) + 2);
    const marksGaps = shown.length + gaps.length <= share;
    const lines = shown.flatMap((one) => {
      const { line, text } = one;
      const gap = marksGaps && gaps.includes(one) ? [`    ${style.faint('⋮'.padStart(digits))}`] : [];
      const code = clipped(
        `${String(line).padStart(digits)} | ${visible(text.slice(indent, indent + width))}`,
      );
      return [...gap, marked.includes(line) ? `  ${style.bad('>')} ${code}` : `    ${style.faint(code)}`];
    });
    return lines.length === 0 ? [] : [`  ${file}:${marked[0]!}`, ...lines];
  });
}

function clipped(code: string): string {
  return code.length <= width - 4 ? code : `${code.slice(0, width - 5)}…`;
}
