import { expect, test } from 'vitest';
import { linesOf } from '../cases.test-support.ts';
import { database } from '../testing/database.test-support.ts';

const dump = `\\restrict key
SELECT pg_catalog.set_config('search_path', '', false);
CREATE TABLE public.users (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), name text);
CREATE INDEX CONCURRENTLY ON public.users (name);
BEGIN;
COPY public.users (name) FROM stdin;
one
two
\\.
ALTER TABLE public.users OWNER TO shop;
COMMIT;
ALTER DATABASE shop SET work_mem = '7MB';
ALTER TABLE public.users ENABLE ROW LEVEL SECURITY;
CREATE POLICY few ON public.users USING (name = 'one');
GRANT SELECT ON public.users TO reader;
\\unrestrict key`;

test('a dump and its fixtures load, with the roles that they name', async () => {
  const program = `import pg from 'pg';
    for (const user of ['shop', 'reader']) {
      const { rows } = await new pg.Pool({ user }).query(
        "SELECT current_database(), current_setting('work_mem'), count(DISTINCT id) FROM users");
      console.log(...Object.values(rows[0]));
    }`;
  const db = database([dump, "INSERT INTO users (name) VALUES ('three')"]);
  expect(await linesOf(program, [], db)).toEqual(['shop 7MB 3', 'shop 7MB 1']);
});
