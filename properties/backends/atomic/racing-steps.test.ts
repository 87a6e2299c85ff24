import { expect, test } from 'vitest';
import type { OwnedStep } from './outcome.ts';
import { outcome, step } from './outcomes.test-support.ts';
import { racingSteps } from './racing-steps.ts';

const read = (name: string, atUs: number, more: Partial<OwnedStep> = {}) =>
  step(0, name, [], atUs, { reads: ['db/users'], ...more });

function decidingIn(before: OwnedStep[], afterB: OwnedStep[], beforeB: OwnedStep[] = []) {
  const steps = [
    ...before,
    step(1, 'insert', ['db/users'], 10),
    step(0, 'clean up', ['db/users'], 19, { hasResult: false }),
    step(0, 'log', ['db/log'], 20),
    step(0, 'insert', ['db/users'], 21),
  ];
  const together = { ...outcome([201, 201], [], steps), hit: before.at(-1)!, hitUntilUs: 15 };
  return racingSteps(together, [outcome([201, 409], [], beforeB), outcome([409, 201], [], afterB)], [])?.map(
    ({ name }) => name,
  );
}

test('the deciding read is the check that refuses A after B, and not a later one', () =>
  expect(
    decidingIn(
      [read('login', 1), read('check', 2), read('validate', 3)],
      [read('login', 1), read('check', 2)],
    ),
  ).toEqual(['check', 'insert']));

test('if A goes the same way after B, the deciding read is the one with another result', () => {
  const reads = (balance: string) => [read('balance', 1, { rows: [{ balance }] }), read('name', 2)];
  expect(decidingIn(reads('5'), reads('4'))).toEqual(['balance', 'insert']);
});

test('a write that finds nothing decides, if it finds its row when A is the first', () =>
  expect(decidingIn([read('check', 1)], [], [step(0, 'clean up', ['db/users'], 2)])).toEqual([
    'check',
    'clean up',
  ]));
