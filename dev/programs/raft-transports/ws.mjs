// Two independent Raft groups. Each has its own WebSocket path, such as /group-0.
import { WebSocket, WebSocketServer } from 'ws';
import { raft, serve } from './raft.mjs';

let serial = 0;
const [sockets, open] = [{}, new Map()];
const groups = [0, 1].slice(0, process.env.GROUPS ?? 2).map((group) =>
  raft(
    Number(process.env.ID),
    (peer, type, message) =>
      new Promise((resolve, reject) => {
        const url = `ws://raft-${peer}:7000/group-${group}`;
        sockets[url] ??= new WebSocket(url)
          .on('error', () => {})
          .on('close', () => delete sockets[url])
          .on('message', (data) => open.get(JSON.parse(data).id)(JSON.parse(data)));
        if (sockets[url].readyState !== WebSocket.OPEN) return reject();
        open.set((serial += 1), resolve);
        sockets[url].send(JSON.stringify({ id: serial, type, ...message }));
      }),
  ),
);
const server = serve((key) => groups[key === 'k1' ? groups.length - 1 : 0]).listen(7000);
new WebSocketServer({ server }).on('connection', (socket, { url }) =>
  socket
    .on('error', () => {})
    .on('message', (data) => {
      const message = JSON.parse(data);
      socket.send(JSON.stringify({ id: message.id, ...groups[url.at(-1)][message.type](message) }));
    }),
);
