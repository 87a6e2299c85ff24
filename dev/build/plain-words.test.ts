import { Linter } from 'eslint';
import tseslint from 'typescript-eslint';
import { expect, test } from 'vitest';
// @ts-expect-error -- the linter's files have no types
import { plainWords } from './plain-words.mjs';

const config: Linter.Config = {
  files: ['**/*.ts'],
  languageOptions: { parser: tseslint.parser },
  plugins: { own: { rules: { words: plainWords } } },
  rules: { 'own/words': 'error' },
};
const messagesFor = (file: string, code: string): string[] =>
  new Linter().verify(code, config, file).map(({ message }) => message);

test.each([
  ['a.ts', 'const firstStory = 1;', 'timeline'],
  ['a.ts', 'const us = phases.weatherUs;', 'fault phase'],
  ['a.ts', '// It prints suspicions.', 'warning'],
  ['a.ts', "count('not-judged');", 'check'],
  ['a.ts', 'class A { #isUnjudged = true; }', 'check'],
  ['a.ts', 'const MAX_STORIES = 3;', 'timeline'],
  ['a.ts', 'const goals = scenario.reach;', 'coverage goal'],
  ['a.ts', '// The meaning of each reach.', 'coverage goal'],
  ['a.ts', 'interface A { story: string }', 'timeline'],
  ['a.ts', 'const steps = run.story; // released name', 'timeline'],
  ['a.ts', 'const { story: steps } = run; // released name', 'timeline'],
  ['a.test.ts', "test.each(rows)('judges %s', () => {});", 'check'],
  ['a.test.ts', 'const story = [];', 'timeline'],
])('refuses in %s: %s', (file, code, plain) => {
  expect(messagesFor(file, code)).toEqual([expect.stringContaining(`Write "${plain}"`)]);
});

test.each([
  ['a.ts', 'const history = checkHistory(HISTORIES);'],
  ['a.ts', 'gate.reach(stage); // Clients reach the leader, if it is reachable.'],
  ['a.ts', 'interface A { story: string } // released name'],
  ['a.ts', 'interface A { /** @deprecated Use `withTimeline`. */ tellStory?: boolean }'],
  ['a.ts', "export type { Timeline as Story } from './step.ts';"],
  ['a.test.ts', "expect(result.story).toEqual({ weatherUs: 1, kind: 'judged' });"],
])('accepts in %s: %s', (file, code) => {
  expect(messagesFor(file, code)).toEqual([]);
});
