/** The README and the manual stay short. To add a page, cut elsewhere. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../cli/installed-package.test-support.ts';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');

test('the README has at most 130 lines', () => {
  expect(read('README.md').trimEnd().split('\n').length).toBeLessThanOrEqual(130);
});

test('the manual has at most 58,000 words, with its code, and without the borders of its tables', () => {
  const words = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .flatMap((path) => read(`docs/${path}`).match(/\S+/g) ?? [])
    .filter((word) => !/^(\||-+:?)$/.test(word));
  expect(words.length).toBeGreaterThan(10_000);
  expect(words.length).toBeLessThanOrEqual(58_000);
});
