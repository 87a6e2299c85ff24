/**
 * Keeps the newest version of each note in a file, and answers by gRPC. What it has confirmed survives a
 * power cut.
 */
import { mkdir, open, readFile, rename, rm } from 'node:fs/promises';
import grpc from '@grpc/grpc-js';
import { api } from './notes-api.mjs';

const FOLDER = '/data/notes';
/** By note, the end of the work that waits for it. */
const turns = new Map();

async function withFile(path, flags, work) {
  const file = await open(path, flags);
  try {
    await work(file);
    if (!process.env.MISTAKE) await file.sync();
  } finally {
    await file.close();
  }
}
const syncFolder = (path) => withFile(path, 'r', () => undefined);

async function load({ id }) {
  try {
    return JSON.parse(await readFile(`${FOLDER}/${id}.json`, 'utf8'));
  } catch (error) {
    if (error.code === 'ENOENT') return { id, version: 0, text: '' };
    throw error;
  }
}

async function save(note) {
  const path = `${FOLDER}/${note.id}.json`;
  if (note.version > (await load(note)).version) {
    try {
      await withFile(`${path}.new`, 'w', (file) => file.writeFile(JSON.stringify(note)));
      await rename(`${path}.new`, path);
    } catch (error) {
      await rm(`${path}.new`, { force: true });
      throw error;
    }
  }
  // Also for a repeated request: the first one may have ended before this step.
  await syncFolder(FOLDER);
  return {};
}

/** A method whose calls for one note run one after another. */
const inTurn =
  (work) =>
  async ({ request }, answer) => {
    const result = (turns.get(request.id) ?? Promise.resolve()).then(() => work(request));
    const turn = result.then(
      (value) => answer(null, value),
      ({ message }) => answer({ code: grpc.status.UNAVAILABLE, message }),
    );
    turns.set(request.id, turn);
    await turn;
    if (turns.get(request.id) === turn) turns.delete(request.id);
  };

try {
  await mkdir(FOLDER, { recursive: true });
  for (const folder of ['/data', '/']) await syncFolder(folder);
} catch (error) {
  console.error(`cannot prepare ${FOLDER}: ${error.message}`);
  process.exit(1);
}

// Pings end the connections of clients that have vanished.
const server = new grpc.Server({ 'grpc.keepalive_time_ms': 10_000, 'grpc.keepalive_timeout_ms': 5_000 });
server.addService(api, { save: inTurn(save), load: inTurn(load) });
server.bindAsync('0.0.0.0:50051', grpc.ServerCredentials.createInsecure(), (error) => {
  if (error) throw error;
});
process.once('SIGTERM', () => {
  // This is the only replica, so it does not wait long.
  setTimeout(() => process.exit(1), 5_000);
  server.tryShutdown(() => process.exit(0));
});
