/** Stores each order in a transaction. */
import { createServer } from 'node:http';
import { sql } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import pg from 'pg';

const pool = new pg.Pool({ host: 'db', user: 'shop', max: 3, connectionTimeoutMillis: 3_000 });
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
const db = drizzle(pool);

async function transaction(work: Parameters<typeof db.transaction>[0]) {
  if (!process.env.MENDED) return db.transaction(work);
  const client = await pool.connect(); // No release has the fix: the shop gives the connection back itself.
  try {
    return await drizzle(client).transaction(work);
  } finally {
    client.release();
  }
}

createServer(async (request, response) => {
  try {
    await transaction((tx) => tx.execute(sql`INSERT INTO orders VALUES (${request.url})`));
    response.end('ordered');
  } catch (error) {
    response.writeHead(503).end(String(error));
  }
}).listen(80);
