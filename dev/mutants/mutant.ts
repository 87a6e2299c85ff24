/** What a mutant is, and which ones a seed draws. */
import { streamOf } from '../../sim/random/random.ts';

/** Lines and columns count from 0, as in Stryker. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** One mechanical change of the core, such as `<` in place of `<=`. */
export interface Mutant {
  /** Relative to the package folder. */
  readonly file: string;
  readonly start: Position;
  readonly end: Position;
  readonly original: string;
  readonly replacement: string;
}

/** A value of `--only`. Its line counts from 1, as in an editor. */
export interface Place {
  /** It may be a folder. */
  readonly file: string;
  readonly line?: number;
}

export function parsePlace(text: string): Place {
  const [, file = text, line] = /^(.*?):(\d+)(?::\d+)?$/.exec(text) ?? [];
  const path = file.replaceAll('\\', '/').replaceAll(/^\.\/|\/$/g, '');
  return line === undefined ? { file: path } : { file: path, line: Number(line) };
}

export function isIn(file: string, place: Place): boolean {
  return `${file}/`.startsWith(`${place.file}/`);
}

export function startsAt({ file, start }: Mutant, place: Place): boolean {
  return isIn(file, place) && (place.line === undefined || place.line === start.line + 1);
}

/** Draws `count` different mutants, or all if there are fewer. A higher count only adds to the end. */
export function draw(mutants: readonly Mutant[], seed: number, count: number): readonly Mutant[] {
  const random = streamOf(seed, 'mutants');
  const left = [...mutants];
  const drawn: Mutant[] = [];
  while (drawn.length < count && left.length > 0) drawn.push(...left.splice(random.below(left.length), 1));
  return drawn;
}
