/**
 * Texts of unknown origin for files and logs that others parse: escaped (core/text/visible.ts) and bounded.
 */
import { escapeOf, misleading, visible } from '../../core/text/visible.ts';
import { exact } from './figures.ts';

export { visible };

/**
 * The same for the log of a CI job, where runners take lines for commands: GitHub's those that begin with
 * `::error`, whatever stands before in blanks, and what has `##[error]` in it; Azure's
 * `##vso[task.complete]`, TeamCity's `##teamcity[…]`. The first of the signs is written as JavaScript writes
 * it.
 */
export function logLines(text: string): string {
  return visible(text)
    .replace(/^([^\S\n]*):(?=:[\w-])/gmu, '$1\\u003a')
    .replace(/#(?=#\w*\[)/gu, '\\u0023');
}

/**
 * A JSON document whose text holds nothing of that either: the same data for who parses it.
 * @param indent blanks a level
 */
export function plainJson(value: unknown, indent = 0): string {
  // Such characters stand within texts only, where a reference means the same.
  return JSON.stringify(value, null, indent)
    .replace(misleading, escapeOf)
    .replace(/#(?=#\w*\[)/gu, '\\u0023');
}

/** At most `max` UTF-16 units of a text, and how long it was where it was longer; no pair of units is cut. */
export function cut(text: string, max: number): string {
  if (text.length <= max) return text;
  const last = text.charCodeAt(max - 1);
  const whole = last >= 0xd800 && last < 0xdc00 ? max - 1 : max;
  return `${text.slice(0, whole)}… (cut: ${exact(text.length)} characters)`;
}

/** A text in one line of at most `max` UTF-16 units, which ends in `…` where it is cut. */
export function oneLine(text: string, max: number): string {
  // A look at the beginning is enough, of a megabyte too.
  const looked = text.slice(0, 4 * max);
  const line = visible(looked).replace(/\s+/g, ' ').trim();
  if (line.length <= max && looked.length === text.length) return line;
  const last = line.charCodeAt(max - 2);
  return `${line.slice(0, last >= 0xd800 && last < 0xdc00 ? max - 2 : max - 1)}…`;
}
