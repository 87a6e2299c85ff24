import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { ask } from './ask.mjs';

const read = [];
const stored = new Set();
let last = 0;
let socket;

/** Connects again whenever the server has been silent for a while. */
function connect() {
  const own = new WebSocket(`ws://chat/?after=${last}`, { handshakeTimeout: 3_000 });
  socket = own;
  const silence = setTimeout(() => own.terminate(), 5_000);
  own.on('ping', () => silence.refresh());
  own.on('message', (data) => {
    if (own !== socket) return;
    const { message, stored: key } = JSON.parse(data);
    if (key !== undefined) stored.add(key);
    if (message === undefined) return;
    read.push(message.key);
    last = message.number;
  });
  own.on('error', () => undefined);
  own.on('close', () => {
    clearTimeout(silence);
    setTimeout(connect, 200);
  });
}
connect();

/** Sends it again on each new connection, and after three seconds. */
export async function say({ key, text }) {
  let sentOn = null;
  for (let wait = 0; wait < 300; wait += 1) {
    if (socket.readyState === WebSocket.OPEN && (socket !== sentOn || wait % 60 === 0)) {
      socket.send(JSON.stringify({ key, text }));
      sentOn = socket;
    }
    await sleep(50);
    if (stored.has(key)) return;
  }
  throw new Error('the chat does not answer');
}

export async function everybodyReadsAll() {
  const all = await ask('http://chat/', undefined, 20);
  for (const key of stored) assert(all.includes(key), `message ${key} was stored, and is lost`);
  for (let wait = 0; wait < 100 && read.length < all.length; wait += 1) await sleep(100);
  const lost = all.find((key) => !read.includes(key));
  assert(lost === undefined, `message ${lost} was never read`);
  assert.deepEqual(read.slice(0, all.length), all, 'messages were read in another order');
}
