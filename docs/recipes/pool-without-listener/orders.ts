// A shop that stores each order in PostgreSQL.
import { createServer } from 'node:http';
import pg from 'pg';

const pool = new pg.Pool({ host: 'db', user: 'shop' });

createServer(async (request, response) => {
  try {
    await pool.query('INSERT INTO orders VALUES ($1) ON CONFLICT DO NOTHING', [request.url]);
    response.end('ordered');
  } catch {
    response.writeHead(503).end();
  }
}).listen(80);
