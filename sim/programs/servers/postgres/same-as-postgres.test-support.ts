import { projectWith, runHosts } from '../../harness.test-support.ts';
import { database } from './testing/database.test-support.ts';

const begin = `
  import pg from 'pg';
  import { setTimeout as sleep } from 'node:timers/promises';
  const client = async () => { const one = new pg.Client({ host: 'db', user: 'postgres' }); await one.connect(); return one; };
  const [a, b, c] = [await client(), await client(), await client()];
  let start = Date.now();
  const log = (...all) => console.log(Math.floor((Date.now() - start) / 100), ...all);
  const fails = (error) => log([error.code, error.message, error.detail?.replace(/\\d+/g, 'N'), error.where?.replace(/^waiting for .*\\n/, ''), error.routine].filter(Boolean).join(' | '));
  await a.query("CREATE TABLE d (id int PRIMARY KEY, s text); INSERT INTO d VALUES (1, 'x'), (2, 'x')");
  const set = (one, id, s = 'x') => one.query('UPDATE d SET s = $2 WHERE id = $1', [id, s]);
  const free = async () => (await c.query('SELECT id FROM d ORDER BY id FOR UPDATE SKIP LOCKED')).rows.map(({ id }) => id);
`;

export async function linesOf(text: string, seed = 1, schema = ''): Promise<readonly string[]> {
  const folder = projectWith({ 'program.mjs': `${begin}${text}\nprocess.exit();` });
  const { linesByHost } = await runHosts(folder, { program: 'program.mjs', db: database(schema) }, { seed });
  return linesByHost['program']!;
}
