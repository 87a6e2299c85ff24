/**
 * A chat. Each replica sends its readers all messages in the order of their numbers, also after a lost
 * connection.
 */
import { WebSocketServer } from 'ws';
import { inTransaction, poolOf } from './pg-pool.mjs';
import { drainOnSigterm, serveJson } from './serve.mjs';

const ROUND_MS = 1_000;
/** A reader that has not answered the pings of so many rounds has vanished. */
const SILENT_ROUNDS = 10;

const pool = poolOf('chat', 4);

/**
 * The row of the counter stays locked until the message is committed. So no number becomes visible before a
 * lower one, as those of a sequence may.
 */
const next = process.env.MISTAKE
  ? "SELECT nextval('numbers')::int AS value"
  : "UPDATE counters SET value = value + 1 WHERE name = 'messages' RETURNING value";

const store = ({ key, text }) =>
  inTransaction(pool, async (client) => {
    const [{ value }] = (await client.query(next)).rows;
    await client.query('INSERT INTO messages VALUES ($1, $2, $3) ON CONFLICT (key) DO NOTHING', [
      value,
      key,
      text,
    ]);
  });

const http = serveJson(async () => {
  const { rows } = await pool.query('SELECT key FROM messages ORDER BY number');
  return rows.map(({ key }) => key);
});
const server = new WebSocketServer({ server: http });
let isSending = false;

/** Sends each reader what is new to it. If the database is away, the next round asks again. */
async function sendNews() {
  const readers = [...server.clients];
  if (isSending || readers.length === 0) return;
  isSending = true;
  const after = Math.min(...readers.map(({ last }) => last));
  const { rows } = await pool
    .query('SELECT * FROM messages WHERE number > $1 ORDER BY number', [after])
    .catch(() => ({ rows: [] }));
  isSending = false;
  for (const reader of readers)
    for (const message of rows.filter(({ number }) => number > reader.last)) {
      reader.send(JSON.stringify({ message }));
      reader.last = message.number;
    }
}

const rounds = setInterval(() => {
  for (const reader of server.clients) {
    if (++reader.silentRounds > SILENT_ROUNDS) reader.terminate();
    else reader.ping();
  }
  void sendNews();
}, ROUND_MS);

server.on('connection', (reader, request) => {
  reader.last = Number(new URL(request.url, 'http://chat').searchParams.get('after'));
  reader.silentRounds = 0;
  reader.on('pong', () => (reader.silentRounds = 0));
  reader.on('error', () => undefined);
  reader.on('message', (data) => {
    const message = JSON.parse(data);
    store(message).then(
      () => {
        reader.send(JSON.stringify({ stored: message.key }));
        return sendNews();
      },
      // The reader sends it again.
      () => undefined,
    );
  });
});

// Readers connect to the other replica, and send there what was not confirmed.
process.once('SIGTERM', () => {
  server.close();
  for (const reader of server.clients) reader.close(1001);
});
drainOnSigterm(http, () => {
  clearInterval(rounds);
  return pool.end();
});
