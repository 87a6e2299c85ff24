/**
 * Colour, used for meaning only and never alone: each coloured mark is also a word or a sign. What is painted
 * carries marks, which `printed` turns into the codes of terminals: so it can tell our codes from those in
 * texts of users, which stay text.
 */

export interface Style {
  /** A violation, an error. */
  bad(text: string): string;
  /** Something open, or missed. */
  warn(text: string): string;
  /** Held. */
  good(text: string): string;
  /** Secondary text. */
  faint(text: string): string;
  strong(text: string): string;
}

/**
 * Code points that are no characters, and free for use within a program (Unicode 16.0, 23.7): one begins each
 * colour, one ends it.
 */
export const begin = {
  bad: '\ufdd0',
  warn: '\ufdd1',
  good: '\ufdd2',
  faint: '\ufdd3',
  strong: '\ufdd4',
} as const;
const end = '\ufddf';

/** A style with colours or without. Its texts go through `printed`. */
export function style(colour: boolean): Style {
  const paint = (mark: string) => (text: string) => (colour ? `${mark}${text}${end}` : text);
  const { bad, warn, good, faint, strong } = begin;
  return {
    bad: paint(bad),
    warn: paint(warn),
    good: paint(good),
    faint: paint(faint),
    strong: paint(strong),
  };
}

/**
 * Whether to use colour: on a terminal, unless `NO_COLOR` (any text but the empty one), `--no-color` or a
 * dumb terminal says otherwise.
 */
export function wantsColour(
  isTerminal: boolean,
  environment: { readonly [name: string]: string | undefined },
  flag: boolean | undefined,
): boolean {
  if (flag === false) return false;
  if ((environment['NO_COLOR'] ?? '') !== '') return false;
  return flag === true || (isTerminal && environment['TERM'] !== 'dumb');
}
