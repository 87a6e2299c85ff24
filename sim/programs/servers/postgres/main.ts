/** The program of a simulated PostgreSQL server. */
import { mkdir, open } from 'node:fs/promises';
import { createServer } from 'node:net';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { simulator } from '../simulator.ts';
import { accept } from './greeting.ts';
import type { Host } from './host.ts';
import { LogWriter } from './log-writer.ts';
import type { Schema } from './schema/load.ts';
import type { ServerState } from './session.ts';
import type { Settings } from './settings.ts';
import { logDelayMs } from './settings.ts';
import { Turns } from './turns.ts';

const settings = JSON.parse(process.env['SETTINGS'] ?? '{}') as Settings;
const PORT = Number(settings['port'] ?? 5432);
const FOLDER = '/var/lib/postgresql';
const record = Buffer.alloc(64);

// Listen at once. Clients that connect early wait until the database is open.
const starting = start();
createServer((socket) => {
  socket.setNoDelay(true).on('error', () => undefined);
  void starting.then((state) => accept(state, socket));
}).listen(PORT);
const { recoveryMs } = (await starting).server;
if (recoveryMs > 0) await sleep(recoveryMs);
// eslint-disable-next-line no-console
console.log('database system is ready to accept connections');

async function start(): Promise<ServerState> {
  const host = simulator()!.host as Host;
  const server = await host.open(JSON.parse(process.env['SCHEMA'] ?? '[]') as readonly Schema[], settings);
  await mkdir(FOLDER, { recursive: true });
  const log = await open(`${FOLDER}/wal`, 'a');
  simulator()!.offerStore(server.store);
  // The program still ends by the signal, but its successor has nothing to recover.
  for (const signal of ['SIGTERM', 'SIGINT'])
    process.once(signal, () => {
      server.shutDown();
      process.kill(process.pid, signal);
    });
  const append = async (): Promise<void> => void (await log.write(record));
  const commit = async (): Promise<void> => {
    await append();
    await log.datasync();
  };
  return {
    server,
    sessions: new Map(),
    turns: new Turns(),
    commit,
    append,
    logWriter: new LogWriter(logDelayMs(settings), () => commit().then(() => server.flushLog())),
    hasTls: !/^(off|false|no|0)$/i.test(settings['ssl'] ?? ''),
    readyAtMs: server.recoveryMs === 0 ? 0 : performance.now() + server.recoveryMs,
  };
}
