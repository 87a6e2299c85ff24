/** Compares the captures of a document with what their command printed, or renews them. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { root } from '../../scenarios/cli/tests/installed-package.test-support.ts';

export const isRenewing = process.env['RENEW_CAPTURES'] === '1';

const capture = /^(<!-- capture: (.*) -->\n\n```\w+\n(?:\$ .*\n)?)([^]*?)(?=^```$)/gm;
const gap = /^…\n/m;

/**
 * The output has the lines of each capture of this command. A line `…` stands for any lines.
 * @param documents their paths from the root
 */
export function expectCaptures(documents: readonly string[], command: string, output: string): void {
  const paths = documents.map((path) => join(root, path));
  if (isRenewing) for (const path of paths) renew(path, command, output);
  const excerpts = paths
    .flatMap((path) => [...readFileSync(path, 'utf8').matchAll(capture)])
    .flatMap(([, , name, excerpt]) => (name === command ? [excerpt!] : []));
  expect(excerpts, command).not.toEqual([]);
  for (const excerpt of excerpts) expectExcerpt(output, excerpt);
}

/** A first line with `$` is the command. */
export function expectExcerpt(output: string, excerpt: string | undefined): void {
  expect(excerpt).toMatch(/\w/);
  for (const part of excerpt!.replace(/^\$ .*\n/, '').split(gap)) expect(output).toContain(part);
}

function renew(path: string, command: string, output: string): void {
  const text = readFileSync(path, 'utf8');
  const renewed = text.replaceAll(capture, (whole, head: string, name: string, excerpt: string) =>
    name === command ? head + renewedExcerpt(excerpt, output) : whole,
  );
  if (renewed !== text) writeFileSync(path, renewed);
}

/** Each part becomes the output between the entries that are most like its first and its last one. */
export function renewedExcerpt(excerpt: string, output: string): string {
  const entries = entriesOf(output);
  let next = 0;
  const renewedPart = (part: string): string => {
    const old = entriesOf(part).filter((entry) => /\S/.test(entry));
    if (old.length === 0) return part;
    const first = mostLike(old[0]!, entries, next);
    const last = old.length === 1 ? first : mostLike(old.at(-1)!, entries, first + 1);
    next = last + 1;
    return entries.slice(first, next).join('');
  };
  return excerpt.split(gap).map(renewedPart).join('…\n');
}

/** A step or a labelled sentence is one entry with the lines that it wraps to. Any other line is one, too. */
function entriesOf(text: string): string[] {
  return text.match(/.*\n(?: {15}(?! *(?:\d+ +[\d.,]+ s|⋮) {2}).*\n)*/g) ?? [];
}

/** The index of the entry with the greatest share of common words, from `from` on. */
function mostLike(wanted: string, entries: readonly string[], from: number): number {
  const wordsOf = (text: string): string[] => [...new Set(text.match(/[\w✗]+/g))];
  const words = wordsOf(wanted);
  const shares = entries.slice(from).map((entry) => {
    const others = wordsOf(entry);
    return others.filter((word) => words.includes(word)).length / (words.length + others.length);
  });
  if (!shares.some((share) => share > 0)) throw new Error(`The output has nothing like this:\n${wanted}`);
  return from + shares.indexOf(Math.max(...shares));
}
