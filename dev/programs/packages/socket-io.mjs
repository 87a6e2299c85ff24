import { once } from 'node:events';
import { createServer } from 'node:http';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';

const http = createServer().listen(0);
await once(http, 'listening');
const server = new Server(http, { pingInterval: 500 });
server.use((socket, next) => next(socket.handshake.auth.name ? undefined : new Error('who are you?')));
server.on('connection', (socket) => {
  socket.on('join', async (room, answer) => {
    await socket.join(room);
    answer((await server.in(room).fetchSockets()).length);
  });
  socket.on('say', (room, text) => socket.to(room).emit('said', socket.handshake.auth.name, text));
  socket.on('file', (data, answer) => answer(data.length, Buffer.from(data).reverse()));
});
server.of('/admin').on('connection', (socket) => socket.emit('welcome', { to: socket.nsp.name }));

const at = `http://localhost:${http.address().port}`;
const heard = (socket, event) => new Promise((resolve) => socket.once(event, (...args) => resolve(args)));
const ann = io(at, { auth: { name: 'ann' }, forceNew: true });
await heard(ann, 'connect');
const bob = io(at, { auth: { name: 'bob' }, forceNew: true, transports: ['websocket'] });
await heard(bob, 'connect');
console.log(await ann.emitWithAck('join', 'tea'), await bob.emitWithAck('join', 'tea'));
const said = heard(bob, 'said');
ann.emit('say', 'tea', 'hello');
console.log(await said);
console.log(await new Promise((resolve) => bob.emit('file', Buffer.from('abc'), (...args) => resolve(args))));
const nobody = io(at, { forceNew: true });
console.log((await heard(nobody, 'connect_error'))[0].message);
nobody.close();
const admin = io(`${at}/admin`, { forceNew: true });
console.log(await heard(admin, 'welcome'));
const gone = heard(bob, 'disconnect');
server.sockets.sockets.get(bob.id).disconnect(true);
console.log((await gone)[0]);
for (const client of [ann, bob, admin]) client.close();
await server.close();
console.log('closed');
