import { expect, test } from 'vitest';
import { parseHistory } from '../../../properties/history/formats/parse-history.ts';
import { checkStream } from './check-stream.test-support.ts';
import { checkOperations, type HistoryCheckOptions } from './check-operations.ts';

const options: HistoryCheckOptions = { named: null, maxStates: undefined, howFar: false, onProgress() {} };

const read = (value: string): string => `0 :invoke :read nil\n0 :ok :read ${value}\n`;
const write = (value: number, end = 'ok'): string => `0 :invoke :write ${value}\n0 :${end} :write ${value}\n`;
const cas = (pair: string): string => `0 :invoke :cas ${pair}\n0 :ok :cas ${pair}\n`;

const checked = (text: string, more: Partial<HistoryCheckOptions> = {}) =>
  checkOperations('history.txt', parseHistory(text), { ...options, ...more }, { readMs: 0 });

test.each([read('0'), cas('[0 3]'), cas('[0 0]')])(
  'a register that shows 0 first begins with 0: %j',
  (first) => {
    const { result, initial, warning } = checked(first + write(0) + read('0'));
    expect([result.verdict, initial]).toEqual(['ok', { value: 0 }]);
    expect(warning).toContain('add --initial null');
  },
);

test.each([
  ['--initial says otherwise', read('0') + write(1), { initial: { value: null } }],
  ['it is read as empty, too', read('0') + read('nil') + write(1), {}],
  ['a failed write may be the source of the 0', write(0, 'fail') + read('0'), {}],
  ['it shows another number', read('4') + write(1), {}],
  ['it returns to 0', write(1) + read('0'), {}],
])('a register is not excused if %s', (_, text, more) => {
  expect(checked(text, more).result.verdict).toBe('violation');
});

test('a 0 that may come from a failed cas asks for the initial value', () => {
  const text = cas('[2 0]').replace(':ok', ':fail') + read('0');
  expect(() => checked(text)).toThrow(
    'is linearizable if its registers start with 0, and not if they start empty',
  );
  expect(checked(text, { initial: { value: 0 } }).result.verdict).toBe('ok');
});

test.each([1, 300])('a stream with %i writes gets the same verdict', async (writes) => {
  async function* source(): AsyncIterable<Uint8Array> {
    yield await Promise.resolve(Buffer.from(read('0') + write(1).repeat(writes)));
  }
  const { result } = await checkStream('-', source(), options, () => {}, new AbortController().signal);
  expect(result.verdict).toBe('ok');
});
