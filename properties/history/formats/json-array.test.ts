import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseHistory } from './parse-history.ts';

const eventsOf = (values: readonly unknown[]): object[] => [
  { history: 1, model: 'register' },
  ...values.flatMap((value, process) => [
    { type: 'invoke', process, f: 'write', value: { value } },
    { type: 'info', process: 'nemesis', f: 'start' },
    { type: 'ok', process },
  ]),
];
const hard = fc.string({ unit: fc.constantFrom('"', '\\', '{', '}', '[', ']', ',', '\n', 'é') });

test('an array means what its lines mean, however it is indented and cut into chunks', async () => {
  const values = fc.array(fc.oneof(hard, fc.array(hard), fc.dictionary(hard, hard)), { minLength: 1 });
  const anyFormat = fc.constantFrom({}, { format: 'json-lines' as const });
  await fc.assert(
    fc.property(
      values,
      fc.nat(2),
      fc.integer({ min: 1, max: 50 }),
      anyFormat,
      (all, indent, size, options) => {
        const events = eventsOf(all);
        const text = `\n ${JSON.stringify(events, null, indent)}\r\n`;
        const array = parseHistory(text.match(new RegExp(`[^]{1,${size}}`, 'g'))!, options);
        const lines = parseHistory(events.map((event) => JSON.stringify(event)).join('\n'));
        expect(array.operations).toEqual(lines.operations);
        expect([array.model, array.layout!.isArray, lines.layout!.isArray]).toEqual([
          'register',
          true,
          false,
        ]);
      },
    ),
  );
});

test('the limit of length is for one event, not for the line', () => {
  const limits = { eventChars: 100 };
  expect(parseHistory(JSON.stringify(eventsOf([1, 2, 3])), { limits }).operations).toHaveLength(3);
  expect(() => parseHistory(JSON.stringify(eventsOf(['x'.repeat(100)])), { limits })).toThrow(
    'line 1, column 35: the event is longer than 100 characters',
  );
});

test('the operations of a history can be read back from their JSON', () => {
  const { operations } = parseHistory(JSON.stringify(eventsOf([1, 2])));
  expect(parseHistory(JSON.stringify(operations)).operations).toEqual(operations);
});
