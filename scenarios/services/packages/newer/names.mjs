// Node 22
import { once } from 'node:events';
import { connect, createServer } from 'node:net';

console.log(navigator.userAgent.split('/')[0], navigator instanceof Navigator);
// The names reach the hash.
const text = `${process.version} ${navigator.userAgent} ${typeof Temporal} ${typeof URLPattern}`;
const server = createServer((socket) => socket.resume().on('end', () => server.close()));
await once(server.listen(0), 'listening');
connect(server.address().port).end(text);
