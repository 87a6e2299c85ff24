// A worker that polls for a free job, and claims it.
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { record } from 'stormglass/notes';

const db = new pg.Pool({ host: 'db', user: 'mail', query_timeout: 5_000 }).on('error', console.error);
const next = 'SELECT id FROM jobs WHERE NOT taken LIMIT 1';
const claim = `UPDATE jobs SET taken = true WHERE id = (${next}) RETURNING id`;

for (;;) {
  await sleep(200 + Math.random() * 200);
  const { rows } = await db.query(claim).catch(() => ({ rows: [] }));
  for (const { id } of rows) record('done', { id });
}
