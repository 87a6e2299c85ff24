import { expect, test } from 'vitest';
import { EntryTimes } from '../../../properties/run/entry-times.ts';
import { askedOperations } from '../../../properties/run/operations.ts';
import { RecordBuilder } from '../../../properties/run/run-record.test-support.ts';
import { formatAnswer, operationTable } from './operation-table.ts';

test('an answer is shown as it was given: null is not "ok"', () => {
  const events = [null, undefined, 7, '', 'x', { error: 'STALE_TOKEN' }, { version: 4 }, { value: null }];
  expect(events.map(formatAnswer)).toEqual(['null', 'nothing', '7', '', 'x', 'STALE_TOKEN', 'ok', 'null']);
});

test('an operation of a custom process without an answer has none in the table', () => {
  const builder = new RecordBuilder(1, 2);
  const answers = [{ value: null }, {}, { value: 3 }];
  for (const [id, answer] of answers.entries()) {
    builder.step(1, { observed: [{ kind: 'invoked', id, op: { f: 'get', key: 'k0' } }] });
    builder.step(1, { observed: [{ kind: 'completed', id, outcome: 'ok', ...answer }] });
  }
  const record = builder.record();
  const { answered, words } = operationTable(
    record,
    askedOperations(record),
    new EntryTimes(record),
    new Set(),
  );
  expect(answered.map((place) => words[place] ?? '')).toEqual(['null', '', '3']);
});
