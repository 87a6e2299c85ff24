/** Streams an export of ten rows. It does not know ranges, like most handlers that compute their answer. */
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

createServer(async (_request, response) => {
  for (let row = 1; row <= 10; row += 1) {
    response.write(`${row};`);
    await sleep(30);
  }
  response.end();
}).listen(80);
