/** Sends at most one message a second, and tells when it began each. */
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import PQueue from 'p-queue';

const queue = new PQueue({ interval: 1_000, intervalCap: 1 });
const starts: number[] = [];

async function send(): Promise<void> {
  starts.push(Date.now());
  await sleep(300);
}

createServer(async (request, response) => {
  if (request.url === '/send') await queue.add(send);
  response.end(JSON.stringify(starts));
}).listen(80);
