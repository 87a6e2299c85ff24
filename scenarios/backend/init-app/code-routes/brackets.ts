/** Cuts source text at its brackets. It parses nothing, so it also takes TypeScript and broken files. */
import tokens from 'js-tokens';

/** A bracket that is never closed must not make each search read the whole file. */
const maxLength = 20_000;

/** The items of the list or object whose bracket stands at `open`, without comments. */
export function itemsAt(text: string, open: number): string[] {
  const items = [''];
  let depth = 0;
  for (const { type, value } of tokens(text.slice(open + 1, open + maxLength))) {
    if (type.endsWith('Comment')) continue;
    if (type === 'TemplateHead' || /^[([{]$/.test(value)) depth += 1;
    else if (type === 'TemplateTail' || /^[)\]}]$/.test(value)) depth -= 1;
    if (depth < 0) break;
    if (depth === 0 && value === ',') items.push('');
    else items[items.length - 1] += value;
  }
  return items.map((item) => item.trim()).filter(Boolean);
}

/** @param start its match ends with the opening bracket */
export function itemsAfter(text: string, start: RegExp): string[] {
  const match = start.exec(text);
  return match === null ? [] : itemsAt(text, match.index + match[0].length - 1);
}

/** The same text at the same offsets, with spaces in place of comments and of all that brackets enclose. */
export function outline(text: string): string {
  let [result, depth] = ['', 0];
  for (const { type, value } of tokens(text)) {
    if (/^[)\]}]$/.test(value)) depth -= 1;
    result += depth > 0 || type.endsWith('Comment') ? ' '.repeat(value.length) : value;
    if (/^[([{]$/.test(value)) depth += 1;
  }
  return result;
}

/** The plain words that stand in quotes. */
export function quotedWords(text: string): string[] {
  return [...text.matchAll(/['"]([\w.:/-]{1,40})['"]/g)].map(([, word]) => word!);
}

/** Each match, with the text from it up to the next one. @param start with the flag `g` */
export function sections(text: string, start: RegExp): { groups: (string | undefined)[]; text: string }[] {
  return [...text.matchAll(start)].map((match, at, all) => ({
    groups: match.slice(1),
    text: text.slice(match.index, all[at + 1]?.index),
  }));
}

/** Only comments that begin a line: elsewhere, their signs may stand in a path or a URL. */
export function withoutComments(text: string): string {
  return text.replace(/^[ \t]*(\/\/.*|\/\*[^]*?\*\/)/gm, '');
}
