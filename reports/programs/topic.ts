/**
 * The topic of a violation in a run of programs: a value that a client passed (`order 7`) or received.
 * Requests, keys, queries and log lines contain the same value, so a search in their texts finds the events
 * about it.
 */
import type { Finding } from '../../properties/finding.ts';

export interface Topic {
  /** The name that clients use, if any: `order`. */
  readonly name: string | null;
  /** The words of the value: `eu` and `7` for `eu-7`. */
  readonly value: readonly string[];
}

/** Splits at everything but letters and digits: `lock:order-7` is about order 7. */
export function lowerCaseWords(text: string): string[] {
  return text.toLowerCase().match(/\p{L}+|\d+/gu) ?? [];
}

/** Numbers by which a finding refers to the run. Programs do not know them. */
export const references = new Set(['group', 'term', 'entry', 'session', 'request', 'operation']);

/** The topic of a finding; null if it names no value of clients. */
export function topicOf({ about = {}, wrongAnswer }: Finding): Topic | null {
  // Words have no sign: a search for a balance of -7 would find the payments of 7.
  const named = Object.entries(about).find(([name, value]) => !references.has(name) && !(Number(value) < 0));
  if (named !== undefined) return { name: named[0].toLowerCase(), value: lowerCaseWords(String(named[1])) };
  const answered = lowerCaseWords(wrongAnswer?.observed ?? '');
  return answered.some((word) => !Number.isNaN(Number(word))) ? { name: null, value: answered } : null;
}

/**
 * Whether a text is about the topic. It is not if it has another value under that name:
 * `{"order":8,"amount":7}`.
 */
export function mentions({ name, value }: Topic, text: string): boolean {
  const words = lowerCaseWords(text);
  if (placeOf(value, words) < 0) return false;
  if (name === null || value.includes(name) || !words.includes(name)) return true;
  return (
    placeOf([name, ...value], words) >= 0 ||
    !words.some((word, i) => word === name && /\d/.test(words[i + 1] ?? ''))
  );
}

/** The index at which a phrase begins in a list of words; -1: it is not there. */
export function placeOf(phrase: readonly string[], words: readonly string[]): number {
  return words.findIndex((_, at) => phrase.every((word, i) => words[at + i] === word));
}

/**
 * The message without the sides that an assertion compared (`14 !== 13`): these are counts more often than
 * names.
 */
export function withoutCompared(message: string): string {
  return message.replaceAll(/\S+ (?:!==|===|!=|==) \S+/g, '');
}
