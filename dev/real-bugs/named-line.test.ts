import { expect, test } from 'vitest';
import { type Fix, fixes } from './fixes.ts';
import { realBugs } from './list.ts';
import { namedLine } from './named-line.ts';

const fix: Fix = {
  'lock/lib/a.js': [
    ['fixed', 'take', 10, 20],
    ['caller', 'use', 30, 40],
  ],
};
const output = (...paragraphs: string[]): string => ['✗ held — lock, seed 1', ...paragraphs].join('\n\n');
const step = (number: number, place: string): string =>
  `  timeline     1  0.001 s  api started\n              ${number}  0.002 s  api asked (${place}, event 7)`;

test('prefers a step, then the fixed function, and finds it under the alias of its version', () => {
  const waits =
    '  pending      api has waited for a promise made in take\n     (lock-1.0.0-beta.2/lib/a.js:20).';
  const inStep = (places: string) => namedLine(output(step(25, places), waits), fix);
  expect(inStep('lock/lib/a.js:30')).toMatchObject({ role: 'caller', isInSteps: true });
  expect(inStep('lock/lib/a.js:30, lock/lib/a.js:10')).toMatchObject({ role: 'fixed', isInSteps: true });
  expect(inStep('api.ts:3')).toEqual({
    role: 'fixed',
    name: 'take',
    place: 'a.js:20',
    isInSteps: false,
  });
});

test.each([
  ['another line', output(step(2, 'lock/lib/a.js:21'))],
  ['another package', output(step(2, 'unlock/lib/a.js:10'))],
  ['step 26', output(step(26, 'lock/lib/a.js:10'))],
  ['the stack of the violation', output('    at take (lock/lib/a.js:10)')],
  ['the run that holds', output('  closest pass │ api asked (lock/lib/a.js:10)')],
  ['the timeline before shrinking', `${output(step(2, 'lock/lib/a.js:10'))}\n\n${output()}`],
])('does not count %s', (_, text) => {
  expect(namedLine(text, fix)).toBeUndefined();
});

test('each bug that is found has a fixed function', () => {
  const withFix = Object.keys(fixes).filter((name) =>
    Object.values(fixes[name]!).some((functions) => functions.some(([role]) => role === 'fixed')),
  );
  expect(withFix).toEqual(realBugs.filter((bug) => !bug.isOutOfReach).map(({ name }) => name));
});
