/** Names a line by its text and by what it stands in. So the name stays when code is added around it. */
import type { SourceFiles } from './source-files.ts';

/** The start of a line that opens a block: `async pay`, `const shop` or `app.post('/pay'`. */
const HEAD = /^[^(={]*(?:\((['"`]).*?\1)?/;
/** Wrapping a line in these does not make it another one. */
const CONTROL = /^(\}\s*)?(if|else|for|while|do|try|catch|finally|switch|case|default)\b/;
const TEXT = /(['"`]).*?\1/;

/** Replaces each place in a text. Of a file that cannot be read, the place stays. */
export function withStableNames(text: string, sources: SourceFiles): string {
  return text.replaceAll(/\S+:\d+/g, (place) => stableName(place, sources));
}

export function stableName(place: string, sources: SourceFiles): string {
  const found = sources.linesUpTo(sources.inSource(place));
  if (found?.lines == null) return found?.file ?? place;
  const names = namesOf(found.lines);
  return JSON.stringify([found.file, names.at(-1), names.filter((name) => name === names.at(-1)).length]);
}

function namesOf(lines: readonly string[]): readonly string[] {
  let open: readonly { readonly indent: number; readonly head: string }[] = [];
  return lines.map((line, i) => {
    const text = line.trim();
    // The end of a long list of parameters belongs to the line that began it.
    if (text === '' || /^(\)|\/\/|\/?\*)/.test(text)) return text.startsWith(')') ? text : '';
    const indent = line.search(/\S/);
    const outer = open.filter((one) => one.indent < indent);
    open = [
      ...outer,
      { indent, head: headOf(text.endsWith('(') ? text + (lines[i + 1]?.trim() ?? '') : text) },
    ];
    return [...outer.map(({ head }) => head), text].join('').replaceAll(/\s+/g, '');
  });
}

/** A router without a framework tells its routes apart by a text in a condition. */
function headOf(text: string): string {
  return (CONTROL.test(text) ? TEXT : HEAD).exec(text)?.[0] ?? '';
}
