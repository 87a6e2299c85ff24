import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, type Files } from '../../../sim/programs/harness.test-support.ts';
import { digestsOfParts } from '../../engine/project/build-identity.ts';
import { readSchema } from './postgres-schema.ts';

function textsOf(files: Files): string[] {
  return readSchema(folderWith(files)).map(({ text }) => text);
}

test.each([
  ['numbers', ['2_a.sql', '3_sign_up.sql', '4_drop_down.sql', '10_b.sql'], ['README.md', '2_a_down.sql']],
  ['pairs', ['1.up.sql', '2-add-up.sql', '3.do.a.sql'], ['1.down.sql', '2-drop-down.sql', '3.undo.a.sql']],
  ['folders', ['1/up.sql', '2/up.sql'], ['1/down.sql', 'rollback/2.sql']],
  ['Flyway', ['V1__a.sql', 'V1.1__b.sql', 'V2__c.sql', 'R__views.sql'], ['U1__a.sql']],
  ['Prisma', ['10_a/migration.sql', '2_b/migration.sql'], ['2_b/notes.sql', 'by-hand.sql']],
])('a folder gives its migrations in their order: %s', (_, applied, others) => {
  expect(textsOf(Object.fromEntries([...others, ...applied].map((path) => [path, path])))).toEqual(applied);
});

test.each([
  ['-- migrate:up', '-- migrate:down transaction:false'],
  ['-- +goose Up', '-- +goose Down'],
  ['-- Up Migration', '-- Down Migration'],
])('only the part after "%s" stays, at its lines', (up, down) => {
  const files = { '1.sql': `${up}\n-- down to 0\na\n${down}\nb`, '2.sql': `${down}\nb\n${up}\na` };
  expect(textsOf(files)).toEqual([`${up}\n-- down to 0\na\n\n`, `\n\n${up}\na`]);
});

test("Drizzle's journal says which files count", () => {
  const journal = { 'meta/_journal.json': '{ "entries": [{ "tag": "b" }, { "tag": "a" }] }' };
  const files = { 'a.sql': 'a--> statement-breakpoint\nz', 'b.sql': 'b', 'c.sql': 'c' };
  expect(textsOf({ ...journal, ...files })).toEqual(['b', 'a;\nz']);
  expect(() => textsOf(journal)).toThrow('lists the migration b.sql, which does not exist');
  expect(() => textsOf({ 'meta/_journal.json': '<<<' })).toThrow('is not a valid journal');
});

test('a folder without SQL is refused', () => {
  expect(() => textsOf({ '1.js': '' })).toThrow('has no migrations in SQL');
});

test('a schema of Prisma needs PostgreSQL and one package', () => {
  const of = (provider: string): Files => ({ 'a.prisma': `datasource db {\nprovider = "${provider}"\n}` });
  expect(() => textsOf(of('mysql'))).toThrow('has the provider mysql');
  expect(() => textsOf(of('postgresql'))).toThrow(/npm install .* @prisma\/schema-engine-wasm@\d/);
});

test('a replay takes a new migration for changed code', () => {
  const folder = folderWith({ 'a.mjs': "postgres({ schema: ['./steps'] })", 'steps/1.sql': '' });
  const before = digestsOfParts(join(folder, 'a.mjs')).own;
  writeFileSync(join(folder, 'steps/2.sql'), '');
  expect(digestsOfParts(join(folder, 'a.mjs')).own).not.toBe(before);
});
