/** Sends a price every second to all who listen. */
import { createServer, type ServerResponse } from 'node:http';

const listeners = new Set<ServerResponse>();
setInterval(() => listeners.forEach((listener) => listener.write('data: 42\n\n')), 1_000);
createServer((_request, response) => {
  response.writeHead(200, { 'content-type': 'text/event-stream' }).write('data: 41\n\n');
  listeners.add(response.on('close', () => listeners.delete(response)));
}).listen(80);
