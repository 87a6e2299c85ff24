/**
 * Requests at once share one load, and the count of loads is exact. It counts only if its result is used:
 * as the number of a receipt, it is given out twice.
 */
import { createServer } from 'node:http';
import { connectToRedis, isMended } from './serve.mjs';

const redis = connectToRedis();
let flight;

async function load() {
  const count = await redis.incr('loads'); // found
  const rate = await redis.get('rate'); // found
  return isMended ? { rate } : { rate, receipt: count };
}

const shared = () => (flight ??= load().finally(() => (flight = undefined))).catch(() => null);

createServer(async (_, response) => response.end(JSON.stringify(await shared()))).listen(80); // found
