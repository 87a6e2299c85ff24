import { expect, test } from 'vitest';
import { folderWith, runHosts } from '../../../harness.test-support.ts';
import { database } from '../testing/database.test-support.ts';

test.each([
  [
    'at a word',
    'CREATE TABLE a (id int);\nINSERT INTO b\n  VALUES (1);',
    'line 2: .*relation "b" does not exist',
  ],
  [
    'when it runs',
    `CREATE TABLE a (id int PRIMARY KEY); -- one; two
     CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN 1; END $$;
     INSERT INTO a VALUES (1);

     INSERT INTO a VALUES (1);`,
    'line 5: .*duplicate key .*\\. Key \\(id\\)=\\(1\\) already exists',
  ],
  [
    'with data for COPY',
    'CREATE TABLE a (id int);\nCOPY a FROM stdin;\n1\nx\n\\.\n',
    'line 4: .*invalid input',
  ],
  ['at a command of psql', '\n\\i other.sql', 'line 2: The command \\\\i of psql is not simulated'],
])('a mistake in the schema ends the run without a verdict: %s', async (_when, schema, text) => {
  const run = runHosts(folderWith({}), { db: database(schema) }, { durationMs: 100 });
  await expect(run).rejects.toThrow(new RegExp(`schema.sql, ${text}`));
});
