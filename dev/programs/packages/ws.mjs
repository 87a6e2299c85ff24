import { once } from 'node:events';
import { createServer } from 'node:http';
import { WebSocket, WebSocketServer } from 'ws';

const http = createServer((_request, response) => response.writeHead(426).end('a WebSocket, please'));
const server = new WebSocketServer({ noServer: true, maxPayload: 10_000, perMessageDeflate: true });
http.on('upgrade', (request, socket, head) => {
  if (request.url !== '/chat') socket.end('HTTP/1.1 404 Not Found\r\n\r\n');
  else server.handleUpgrade(request, socket, head, (client) => server.emit('connection', client, request));
});
server.on('connection', (client) => {
  client.on('error', ({ code }) => console.log('server', code));
  client.on('message', (data, isBinary) => {
    for (const other of server.clients) other.send(isBinary ? data : `${server.clients.size}: ${data}`);
  });
});
http.listen(0);
await once(http, 'listening');
const at = `ws://localhost:${http.address().port}`;

const [ann, bob] = [new WebSocket(`${at}/chat`), new WebSocket(`${at}/chat`)];
await Promise.all([once(ann, 'open'), once(bob, 'open')]);
const heard = once(bob, 'message');
ann.send('hello '.repeat(500));
const [text] = await heard;
console.log(text.length, String(text).slice(0, 9), bob.extensions);
bob.send(new Uint8Array([1, 2, 3]));
console.log((await once(bob, 'message'))[0]);
ann.ping('there?');
console.log(String((await once(ann, 'pong'))[0]));
ann.send('x'.repeat(20_000));
const [code] = await once(ann, 'close');
console.log('ann', code);
bob.close(4_000, 'enough');
const [own, reason] = await once(bob, 'close');
console.log('bob', own, String(reason));
const lost = new WebSocket(`${at}/nowhere`);
console.log((await once(lost, 'error'))[0].message);
server.close();
http.close(() => console.log('closed'));
