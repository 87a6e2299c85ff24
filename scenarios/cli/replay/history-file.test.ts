import { expect, test } from 'vitest';
import { parseHistory } from '../../../properties/index.ts';
import { writeHistory } from '../../../properties/history/formats/write-history.ts';
import { inFormat } from './history-file.ts';

/** What a reader of Porcupine's text gets, if one client has made these requests in turn. */
function exported(...calls: [op: object, value?: unknown][]) {
  const operations = calls.map(([op, value], id) => ({
    id,
    process: 0,
    op,
    value,
    outcome: 'ok' as const,
    invokedAt: 2 * id,
    completedAt: 2 * id + 1,
  }));
  const history = { operations, sessionEnds: [], checkedBy: [] } as never;
  const text = writeHistory(inFormat(history, 'porcupine'), 'porcupine');
  return parseHistory(text).operations.map(({ op, value }) => [(op as { f: string }).f, value ?? null]);
}

test('a store of plain strings keeps its appends and its responses', () => {
  const get = { f: 'get', key: 'a' };
  expect(exported([{ f: 'put', key: 'a', value: 'x' }], [get, 'x'])[1]).toEqual(['get', 'x']);
  const appended = exported([{ f: 'append', key: 'a', value: 'y' }], [get, 'y']);
  expect(appended.map(([f]) => f)).toEqual(['append', 'get']);
});

test('a versioned register loses only its versions', () => {
  expect(
    exported([
      { f: 'get', key: 'a' },
      { value: 7, version: 3 },
    ]),
  ).toEqual([['get', '7']]);
});

test.each([7, { a: 1 }])('the response %j, which the format cannot hold, is refused', (response) => {
  expect(() => exported([{ f: 'get', key: 'a' }, response])).toThrow(
    expect.objectContaining({ code: 'NOT_WRITABLE' }),
  );
});
