/** The program of a simulated PostgreSQL server. */
import { mkdir, open } from 'node:fs/promises';
import { createServer } from 'node:net';
import process from 'node:process';
import { simulator } from '../simulator.ts';
import type { ServerState } from './connection.ts';
import { Connection } from './connection.ts';
import { LockWaits } from './locks.ts';
import { query, refusal } from './protocol.ts';
import { rowsIn } from './rows.ts';
import type { Schema } from './schema.ts';

const PORT = 5432;
const FOLDER = '/var/lib/postgresql';
const record = Buffer.alloc(64);
const free: number[] = [];

// Listen at once. Clients that connect early wait until the database is open.
const starting = start();
createServer((socket) => {
  void starting.then((state) => {
    const backend = free.shift() ?? state.server.addBackend();
    if (backend !== undefined) new Connection(state, socket, backend, () => void free.push(backend));
    else socket.on('error', () => undefined).end(refusal('53300', 'sorry, too many clients already'));
  });
}).listen(PORT);
await starting;
// eslint-disable-next-line no-console
console.log('database system is ready to accept connections');

async function start(): Promise<ServerState> {
  const host = simulator()!.postgres;
  const server = await host.open(JSON.parse(process.env['SCHEMA'] ?? '[]') as readonly Schema[]);
  // Undo transactions that were open when the last program ended.
  for (const backend of server.inUse()) {
    server.run(backend, query('ROLLBACK'));
    server.run(backend, query('DISCARD ALL'));
  }
  free.push(...Array.from({ length: server.backends }, (_, backend) => backend));
  simulator()?.showData((isWanted) =>
    rowsIn((text) => server.run(free[0] ?? 0, query(text)).bytes, isWanted),
  );
  await mkdir(FOLDER, { recursive: true });
  const log = await open(`${FOLDER}/wal`, 'a');
  return {
    server,
    locks: new LockWaits(),
    connections: new Set(),
    async commit() {
      await log.write(record);
      await log.datasync();
    },
  };
}
