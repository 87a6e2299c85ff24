import { expect, test } from 'vitest';
import { parseHistory } from '../../../properties/history/formats/parse-history.ts';
import type { Operation } from '../../../properties/history/history.ts';
import { modelNamed } from '../../../properties/history/linearizability/models-by-name.ts';
import { checkOperations } from './check-operations.ts';
import { commonVerdict, strictnessFor, type ModelVerdict } from './several-models.ts';

type Verdict = ModelVerdict['result']['verdict'];

function common(
  verdicts: { [model: string]: Verdict },
  operations: readonly Operation[] = [],
): string | null {
  const all = Object.entries(verdicts).map(([model, verdict]) => ({ model, result: { verdict } }));
  const found = commonVerdict(all, strictnessFor(operations));
  return found && `${found.result.verdict} as ${found.model}`;
}

test.each([
  ['ok', 'ok', 'ok as queue'],
  ['ok', 'undecided', 'ok as queue'],
  ['undecided', 'ok', 'undecided as queue'],
  ['undecided', 'undecided', 'undecided as queue'],
  ['undecided', 'violation', 'violation as unordered-queue'],
  ['violation', 'undecided', 'undecided as unordered-queue'],
  ['violation', 'violation', 'violation as queue'],
  ['violation', 'ok', null],
] as const)('%s as queue and %s as unordered-queue is %s', (queue, unordered, expected) => {
  expect(common({ queue, 'unordered-queue': unordered })).toBe(expected);
});

test('a lock with an owner is stricter than a semaphore only while it refuses nothing', () => {
  const verdicts = { 'owned-mutex': 'ok', semaphore: 'undecided' } as const;
  expect(common(verdicts)).toBe('ok as owned-mutex');
  expect(common(verdicts, [{ value: false } as Operation])).toBe('undecided as semaphore');
});

function checked(...calls: readonly (readonly [f: string, asked: string, answer: string])[]) {
  const lines = calls.map(([f, asked, answer]) => `0 :invoke :${f} ${asked}\n0 :ok :${f} ${answer}\n`);
  const options = { named: null, maxStates: undefined, howFar: false, onProgress() {} };
  return checkOperations('history.txt', parseHistory(lines.join('')), options, { readMs: 0 });
}

test('if the models disagree, the error has the verdict of each', () => {
  expect(() => checked(['enqueue', '1', '1'], ['enqueue', '2', '2'], ['dequeue', 'nil', '2'])).toThrow(
    'it has enqueue, dequeue, and is not linearizable as queue, linearizable as unordered-queue.',
  );
});

test('a violation that depends on whether pairs have keys is not reported', () => {
  expect(() =>
    checked(['write', '[1 5]', '[1 5]'], ['write', '[2 6]', '[2 6]'], ['read', '[1 0]', '[1 5]']),
  ).toThrow('history.txt does not show whether its values are [key value]');
  expect(checked(['write', '[1 5]', '[1 5]'], ['read', 'nil', '[2 6]']).result.verdict).toBe('violation');
});

test.each([
  ['counter', '5'],
  ['set', '#{5}'],
])('a read of nil is a read of an empty %s', (model, full) => {
  const [add, empty, read] = [
    ['add', '5', '5'],
    ['read', 'nil', 'nil'],
    ['read', 'nil', full],
  ] as const;
  expect(checked(empty, add, read)).toMatchObject({ model, result: { verdict: 'ok' } });
  expect(checked(add, empty, read)).toMatchObject({ model, result: { verdict: 'violation' } });
  expect(checked(empty, add, read).warning).toContain('Some reads returned nil');
});

test('with the model named, a read of nil gets advice, and an unknown read a warning', () => {
  const named = { model: modelNamed('set'), file: null };
  const withRead = (f: string) => {
    const history = parseHistory(`0 :invoke :add 1\n0 :ok :add 1\n0 :invoke :${f} nil\n0 :ok :${f} nil\n`);
    const options = { named, maxStates: undefined, howFar: false, onProgress() {} };
    return checkOperations('history.txt', history, options, { readMs: 0 });
  };
  expect(withRead('read').result).toHaveProperty(
    'message',
    expect.stringMatching(/returned null.*leave out --model/),
  );
  expect(withRead('final-read').warning).toContain('The responses to finalRead were not checked');
});
