import { expect, test } from 'vitest';
import { partsOf } from './script.ts';

const textsOf = (script: string): string[] =>
  [...partsOf(script)].map((part) =>
    part.kind === 'command' ? `\\${part.name}:${part.rest}` : part.text + (part.rows ?? ''),
  );

test.each([
  `SELECT 'a;''b', "c;", E'd\\';'`,
  'SELECT $a$ $$; $a$, a$b$',
  'SELECT /* /* ; */ ; */ 1 -- ;\n',
  'CREATE RULE r AS ON DELETE TO t DO (SELECT 1; SELECT 2)',
  'CREATE FUNCTION f() BEGIN ATOMIC SELECT CASE WHEN a THEN 1 END; SELECT 2; END',
  "SELECT '\\'",
  'BEGIN',
])('one statement: %s', (text) => {
  expect(textsOf(`-- first\n${text};;SELECT 2`)).toEqual([text, 'SELECT 2']);
});

test('rows follow the line of their COPY', () => {
  const script =
    "COPY a (b) FROM stdin; SELECT 1;\n';\t\\N\n\\.\nCOPY c FROM STDIN;\n\\.\n\\connect shop\nEND";
  expect(textsOf(script)).toEqual([
    "COPY a (b) FROM stdin';\t\\N\n",
    'SELECT 1',
    'COPY c FROM STDIN',
    '\\connect:shop',
    'END',
  ]);
});
