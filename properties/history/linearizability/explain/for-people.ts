/**
 * Makes texts from recorded histories safe to print: they stay on one line, and cannot control the terminal.
 */
import { visibleInLine } from '../../../../core/text/visible.ts';

/** The greatest length of such a text. Longer ones are cut in the middle. */
const shownMax = 400;
const beginMax = 240;
const endMax = 120;

/** The text with visible control characters, shortened if it is long. */
export function forPeople(text: string): string {
  const cut =
    text.length <= shownMax
      ? text
      : `${text.slice(0, beginMax)} … ${text.slice(-endMax)} (${text.length} characters)`;
  return visibleInLine(cut);
}

/** Names the client in the description of an operation. A sentence that names it already removes this. */
export function asClient(client: string): string {
  return ` as ${client}`;
}

/** `1 state`, `2 states`. */
export function counted(many: number, one: string): string {
  return `${many} ${one}${many === 1 ? '' : 's'}`;
}

/** The greatest number of alternatives that a sentence names. The rest are counted. */
const alternativesNamedMax = 4;

/** `a, b, and c`. Long lists are cut. */
export function either(possible: readonly string[], conjunction: 'and' | 'or'): string {
  const named = possible.slice(0, alternativesNamedMax);
  const more = possible.length - named.length;
  if (more > 0) named.push(`${conjunction === 'or' ? 'one of ' : ''}${more} more`);
  const last = named.pop() ?? 'nothing';
  const before =
    named.length === 0 ? '' : `${named.join(', ')}${named.length > 1 ? ',' : ''} ${conjunction} `;
  return `${before}${last}`;
}
