import { expect, test } from 'vitest';
import { checkLinearizable } from '../../check.ts';
import { modelNamed } from '../../models-by-name.ts';
import { verdictOf, oneByOne, type Step } from './sequence.test-support.ts';

const each = (f: string, ...values: readonly number[]): Step[] => values.map((value) => [{ f, value }, null]);
const read = (...elements: readonly number[]): Step => [{ f: 'read' }, elements];
const dequeue = (value?: number | null): Step => [{ f: 'dequeue' }, value];

test.each<[string, string, Step[]]>([
  ['set', '1 was added, and the read lacks it. Also missing: 3', [...each('add', 1, 2, 3), read(2)]],
  ['set', '2 was added, and the read lacks it', [...each('add', 1, 2), [{ f: 'remove', value: 1 }], read()]],
  ['set', '1 was read before, and the read lacks it', [[{ f: 'add', value: 1 }], read(1), read()]],
  ['set', '1 was added, and the read lacks it', [...each('add', 1), [{ f: 'contains', value: 1 }, false]]],
  ['set', '2 had not been added, and the read has it', [...each('add', 1), read(1, 2)]],
  ['set', '1 is in the read 2 times', [...each('add', 1), read(1, 1)]],
  ['set', '1 was removed, and the read has it', [...each('add', 1), ...each('remove', 1), read(1)]],
  [
    'queue',
    '2 was enqueued and not taken out, but the dequeue returns the later 3',
    [...each('enqueue', 1, 2, 3, 4), dequeue(1), dequeue(3)],
  ],
  [
    'unordered-queue',
    '1 was enqueued and not taken out, but the dequeue finds nothing',
    [...each('enqueue', 1, 1, 2), dequeue(2), dequeue(1), dequeue(null)],
  ],
  [
    'queue',
    '1, 2 were enqueued, but the dequeue finds nothing. Operations whose outcome is unknown took at most 1 of them',
    [...each('enqueue', 1, 2), dequeue(), dequeue(null)],
  ],
  [
    'stack',
    '1 was pushed and not taken out, but the pop finds nothing',
    [...each('push', 1), [{ f: 'pop' }, null]],
  ],
])('%s: %s', (model, sentence, steps) => {
  expect(verdictOf(modelNamed(model), oneByOne(...steps))).toMatchObject({
    wrongElement: { sentence },
  });
});

test('of a long history, only the add and the read are listed', () => {
  const all = Array.from({ length: 40 }, (_, i) => i);
  const history = oneByOne(...each('add', ...all), read(...all.toSpliced(7, 1)));
  expect(verdictOf(modelNamed('set'), history)).toMatchObject({
    message:
      'Process 40’s “read” did not return 7, though it began after process 7’s “add 7” had returned ok.',
    details: [expect.stringMatching(/^• .* add 7$/), expect.stringMatching(/^✗ .* read/)],
  });
});

test('a lost element decides a history that is too large for the search', () => {
  // No monitor decides a set with a remove.
  const changes = [...each('add', 1, 2, 3), ...each('remove', 4)];
  const checked = (last: Step) =>
    checkLinearizable(modelNamed('set'), oneByOne(...changes, last), { maxStates: 1 });
  expect(checked(read(1, 2))).toMatchObject({ reason: '3 was added, and the read lacks it' });
  expect(checked(read(1, 2, 3)).verdict).toBe('undecided');
});
