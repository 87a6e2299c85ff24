/** Sends numbered headlines as server-sent events. A reader that comes back goes on after its last one. */
import { createServer } from 'node:http';

createServer((request, response) => {
  let id = Number(request.headers['last-event-id'] ?? 0);
  response.writeHead(200, { 'content-type': 'text/event-stream' });
  const timer = setInterval(() => {
    id += 1;
    response.write(`id: ${id}\ndata: headline ${id}\n\n`);
  }, 250);
  response.on('close', () => clearInterval(timer));
}).listen(80);
