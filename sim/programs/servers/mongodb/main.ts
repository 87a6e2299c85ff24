/** The program of a simulated MongoDB server. It also runs on Node itself, where it keeps nothing. */
import { mkdir, open } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { createServer } from 'node:net';
import { hostname } from 'node:os';
import process from 'node:process';
import { simulator } from '../simulator.ts';
import { Connection } from './connection.ts';
import { documentsIn } from './documents.ts';
import { SavedDocuments } from './saved-documents.ts';
import type { Settings } from './server.ts';
import { Server } from './server.ts';
import { Journal } from './storage/journal.ts';

const FOLDER = '/var/lib/mongodb';
/** `ExitCode::abrupt` */
const FATAL = 14;
const record = Buffer.alloc(64);

const host = simulator();
const { PORT: port = '27017', MONGODB: given = '{}' } = process.env;
const settings: Settings = { replicaSet: 'rs0', users: {}, ...(JSON.parse(given) as Partial<Settings>) };
const atFirstBoot = (): { durable: Uint8Array[]; orderSeed: number } => ({
  durable: [...((host?.setUpData() as Uint8Array[] | undefined) ?? [])],
  orderSeed: Math.random(),
});
const { durable, orderSeed } = host?.kept(atFirstBoot) ?? atFirstBoot();
const journal = new Journal(durable, sync);
const address = `${host === undefined ? '127.0.0.1' : hostname()}:${port}`;
const server = new Server(settings, address, journal, orderSeed);
let file: ReturnType<typeof open> | undefined;
let isStopping = false;
const sockets = new Set<Socket>();

host?.saveData(() => journal.withoutReceipts());
host?.showData((isWanted) => documentsIn(server.store, isWanted));
host?.offerStore(new SavedDocuments(server));
createServer((socket) => {
  if (isStopping) return socket.destroy();
  sockets.add(socket.on('close', () => sockets.delete(socket)));
  return new Connection(server, socket);
}).listen(Number(port), host === undefined ? '127.0.0.1' : undefined);
// A clean stop loses nothing that was answered.
process.on('SIGTERM', () => {
  isStopping = true;
  for (const socket of sockets) socket.destroy();
  void journal.flush().then(() => process.exit());
});
// eslint-disable-next-line no-console
console.log('Waiting for connections');

/** A disk that fails ends the program, as it ends the real server. */
async function sync(): Promise<void> {
  if (host === undefined) return;
  try {
    const log = await (file ??= mkdir(FOLDER, { recursive: true }).then(() =>
      open(`${FOLDER}/journal`, 'a'),
    ));
    await log.write(record);
    await log.datasync();
  } catch (error) {
    // eslint-disable-next-line no-console
    console.error(`The journal cannot be written: ${(error as Error).message}`);
    // A simulated `exit` throws. The commands that wait here would take that for a mistake of ours.
    await new Promise(() => process.nextTick(() => process.exit(FATAL)));
  }
}
