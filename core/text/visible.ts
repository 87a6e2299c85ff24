/**
 * Texts of unknown origin (names, values, messages of processes), made safe for terminals, logs and files
 * that others parse.
 *
 * Escaped are: control characters except line feed and tab, halves of surrogate pairs, the two code points
 * that XML forbids (https://www.w3.org/TR/xml/#charsets), and marks that change the direction of the text
 * beside them (Unicode TR 36, 2.10).
 */
export const misleading =
  /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ud800-\udfff\ufffe\uffff]/gu;

/** The text with such characters written as JavaScript writes them: `\u001b`. Line ends become line feeds. */
export function visible(text: string): string {
  return text.replaceAll('\r\n', '\n').replace(misleading, escapeOf);
}

/** The same for a text that must stay in its line: line feeds and tabs become `\n` and `\t`. */
export function visibleInLine(text: string): string {
  return text.replace(misleading, escapeOf).replaceAll('\n', '\\n').replaceAll('\t', '\\t');
}

/** For a message of several lines that must fit into one: a blank stands for each line end. */
export function inOneLine(text: string): string {
  const shown = visible(text);
  if (!shown.includes('\n')) return shown;
  const lines = shown.split('\n').map((line) => line.trim());
  return lines.filter(Boolean).join(' ');
}

/** `\u001b` */
export function escapeOf(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
