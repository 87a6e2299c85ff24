// One Raft group over Socket.IO. A command is a Buffer, or with TEXT=1 a string.
import { Server } from 'socket.io';
import { io } from 'socket.io-client';
import { raft, serve } from './raft.mjs';

const sockets = {};
const call = (peer, type, message) => {
  sockets[peer] ??= io(`http://raft-${peer}:7000`, { transports: ['websocket'], reconnectionDelay: 100 });
  return sockets[peer].connected ? sockets[peer].timeout(1_000).emitWithAck(type, message) : Promise.reject();
};
const encode = (command) =>
  process.env.TEXT ? JSON.stringify(command) : Buffer.from(JSON.stringify(command));
const node = raft(Number(process.env.ID), call, { encode, decode: JSON.parse });
new Server(serve(() => node).listen(7000)).on('connection', (socket) => {
  for (const type of ['RequestVote', 'AppendEntries'])
    socket.on(type, (message, reply) => reply(node[type](message)));
});
