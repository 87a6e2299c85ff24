import { expect, test } from 'vitest';
import { factsOf } from '../../../sim/programs/servers/notes.test-support.ts';
import { shortRequest } from './shorten.ts';

const columns = ['id', 'name', 'harbour', 'colour', 'description'];
const list = (each: (name: string) => string) => columns.map(each).join(', ');
const long = 'x'.repeat(200);

test.each([
  ['SELECT name\n  FROM boats WHERE id = $1;', "SELECT name FROM boats WHERE id = 'gull'"],
  [
    `SELECT ${list((name) => `"b"."${name}" AS "b_${name}"`)} FROM "boats" "b" WHERE "b"."name" = $1 FOR UPDATE`,
    "SELECT … FROM boats WHERE name = 'gull' FOR UPDATE",
  ],
  [
    `SELECT ${list((name) => `b.${name}`)} FROM boats b JOIN crews c ON c.boat = b.id WHERE c.name = 'a, from b' AND b.name = $1`,
    "SELECT … FROM boats b JOIN crews c ON c.boat = b.id WHERE c.name = 'a, from b' AND b.name = 'gull'",
  ],
  [
    `INSERT INTO boats (${list(String)}) VALUES (DEFAULT, $1, NULL, NULL, NULL) RETURNING ${list(String)}`,
    "INSERT INTO boats (name, …) VALUES ('gull', …) RETURNING …",
  ],
  [
    `UPDATE boats SET description = '${long}', seats = seats - 1 WHERE name = $1`,
    `UPDATE boats SET description = '${'x'.repeat(23)}…', seats = seats - 1 WHERE name = 'gull'`,
  ],
])('SQL keeps its tables and conditions: %#', (text, short) => {
  expect(shortRequest({ facts: factsOf('postgres', text), text, values: ['gull'] }, 60)).toBe(short);
});

test.each([
  [
    'http',
    `POST /members {"form":"${long}","name":"ann"}`,
    /^POST \/members \{"form":"x+…x+","name":"ann"\}$/,
  ],
  ['redis', `SET page:7 ${long}: PX 500 NX`, /^SET page:7 x+…x+: PX 500 NX$/],
] as const)('short values stay behind a long one: %s', (protocol, text, short) => {
  const line = shortRequest({ facts: factsOf(protocol, text), text, values: [] }, 60);
  expect(line).toMatch(short);
  expect(line.length).toBeLessThanOrEqual(60);
});
