/**
 * Connections to Redis that never recover: at any trouble the program exits, and its platform starts it
 * again.
 */
import { createClient } from 'redis';

/** Longer than any command here blocks. */
const LIMIT_MS = 5_000;

function giveUp(error) {
  console.error(`Redis is gone: ${error.message}`);
  process.exit(1);
}

async function orGiveUp(promise) {
  const timer = setTimeout(giveUp, LIMIT_MS, new Error('it does not answer'));
  const result = await promise.catch(giveUp);
  clearTimeout(timer);
  return result;
}

/** @returns a function that sends a command, and never rejects */
export async function connect() {
  const client = createClient({ url: 'redis://redis', socket: { reconnectStrategy: false } });
  await orGiveUp(client.on('error', giveUp).connect());
  return (...words) => orGiveUp(client.sendCommand(words.map(String)));
}
