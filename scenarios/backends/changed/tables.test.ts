import { expect, test } from 'vitest';
import type { SchemaLine } from '../../../sim/store.ts';
import { compareSchemas } from './tables.ts';

const line = (place: string, kind: SchemaLine['kind'], text: string) => ({ place, kind, text });
const index = line('Handles', 'shape', 'CREATE UNIQUE INDEX a ON "Handles" (name)');
const seeded = line('plans', 'row', '{"name":"free","at":"2023-11-14T22:13:20.5+00:00"}');
const tables = ['Handles', 'plans', 'notes', 'done'].map((name) => line(name, 'shape', 'id integer'));

function changed(
  removed: readonly SchemaLine[],
  added: readonly SchemaLine[],
  kept: readonly SchemaLine[] = [],
) {
  const change = compareSchemas(
    [...tables, ...kept, ...removed],
    [...tables, ...kept, ...added],
    [{ file: '/m/1700000000000-add.js', before: null, after: '' }],
  );
  return 'why' in change ? 'all' : change.tables.map(({ name, isNew }) => (isNew ? `new ${name}` : name));
}

test('an index selects its table, and the views and triggers that use it', () => {
  const view = line('names', 'code', 'SELECT name FROM "Handles"');
  const trigger = line('notes', 'code', 'CREATE TRIGGER … SELECT FROM names');
  expect(changed([index], [])).toEqual(['handles']);
  expect(changed([index], [], [trigger, view])).toEqual(['handles', 'names', 'notes']);
  expect(changed([index], [], [line('', 'code', 'FUNCTION take() … INSERT INTO "Handles"')])).toBe('all');
});

test('a new table selects those that its foreign keys name', () =>
  expect(changed([], [line('likes', 'shape', 'FOREIGN KEY (note) REFERENCES notes(id)')])).toEqual([
    'new likes',
    'notes',
  ]));

test('rows select all, unless they only list the migration, or differ in their times', () => {
  expect(changed([seeded], [{ ...seeded, text: seeded.text.replace('free', 'paid') }])).toBe('all');
  expect(changed([seeded], [{ ...seeded, text: seeded.text.replace('20.5', '21') }])).toEqual([]);
  expect(changed([seeded], [{ ...seeded, text: seeded.text.replace('2023', '2001') }])).toBe('all');
  const withNote = (name: string) => [
    line('plans', 'shape', 'note text'),
    { ...seeded, text: `{"name":"${name}","note":null}` },
  ];
  expect([changed([seeded], withNote('free')), changed([seeded], withNote('paid'))]).toEqual([
    ['plans'],
    'all',
  ]);
  expect(changed([], [line('done', 'row', '{"name":"Add1700000000000"}')])).toEqual([]);
});

test('a changed function or a new setting selects all, and a new function nothing', () => {
  expect(changed([line('', 'code', 'f 1')], [line('', 'code', 'f 2')])).toBe('all');
  expect(changed([], [line('', 'setting', 'default_transaction_isolation')])).toBe('all');
  expect(changed([], [line('', 'code', 'f 1')])).toEqual([]);
});
