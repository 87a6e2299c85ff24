/**
 * Gives distinct names to commands of a lock library that have the same name and source line, so that a
 * report can tell them apart. For example, one helper may send all Lua scripts of a library with EVAL.
 */
import { group } from 'd3-array';

export interface Sent {
  /** `EVAL` */
  readonly name: string;
  readonly line: string;
  readonly label: string;
  /** Its arguments, with the most telling ones first. */
  readonly words: readonly string[];
}

const WORDS_MAX = 2;
const WORD_LENGTH_MAX = 24;

/** @returns for each command its name, such as `EVAL with PEXPIRE` if another EVAL has the same line */
export function distinctNames(all: readonly Sent[]): readonly string[] {
  const names = new Map<Sent, string>();
  for (const atLine of group(all, ({ name, line }) => `${name} ${line}`).values()) {
    const steps = [
      ...group(atLine, ({ label, words }) => [label, ...words.filter(isFixed)].join(' ')).values(),
    ];
    const wordsOf = ([first]: readonly Sent[]): readonly string[] => first?.words.filter(isFixed) ?? [];
    for (const step of steps) {
      const own = wordsOf(step).filter((word) => steps.some((other) => !wordsOf(other).includes(word)));
      // The words that no other step has come first.
      const sharers = (word: string): number => steps.filter((other) => wordsOf(other).includes(word)).length;
      const shown = [...new Set(own)].sort((a, b) => sharers(a) - sharers(b)).slice(0, WORDS_MAX);
      const suffix = shown.map((word) => word.slice(0, WORD_LENGTH_MAX)).join(' ');
      for (const one of step) names.set(one, suffix === '' ? one.name : `${one.name} with ${suffix}`);
    }
  }
  return all.map((one) => names.get(one) ?? one.name);
}

/** Ids, times and tickets have digits, and change from call to call. They do not name a step. */
function isFixed(word: string): boolean {
  return !/\d/.test(word);
}
