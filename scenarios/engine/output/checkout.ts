/** Tells reports about the user's files. */
import { relative, resolve } from 'node:path';
import type { Checkout } from '../../../reports/ci/sarif.ts';
import { digestOf } from '../sources/fingerprints.ts';
import { SourceFiles } from '../sources/source-files.ts';
import { withStableNames } from '../sources/stable-name.ts';

/**
 * GitHub needs paths relative to the root of the repository, not to the current folder. Readers of other
 * reports need them, too.
 */
export function inRepository(file: string): string {
  const root = process.env['GITHUB_WORKSPACE'];
  const path = relative(root === undefined || root === '' ? process.cwd() : root, resolve(file));
  return (path.startsWith('..') ? file : path).replaceAll('\\', '/');
}

export function openCheckout(): Checkout {
  const files = new SourceFiles();
  return {
    inRepository,
    // Only the columns of the line are reported, and a mask would move them.
    textAt: (file, line) => files.linesUpTo(`${file}:${line}`)?.lines?.[line - 1] ?? null,
    fingerprintOf({ about, folders }, texts) {
      const sources = new SourceFiles(folders);
      return digestOf([about.name, ...texts.map((text) => withStableNames(text, sources))]);
    },
  };
}
