/**
 * Each message is `{ id, type, payload }`, and the payload has PascalCase names. A reply returns on the
 * connection of its request. All replies have the type "Reply", so only the id says what one answers,
 * and the ids of each connection begin at 1.
 */
import { WebSocket, WebSocketServer } from 'ws';
import { peers, port } from '../config.mjs';
import { keyOf, parse, renameFields } from '../json.mjs';
import { onReply, onRequest } from '../raft.mjs';

/** After a request has waited this long, a new connection is faster than the back-off of TCP. */
const TIMEOUT_MS = 1_000;
const types = {
  preVote: 'PreVote',
  vote: 'RequestVote',
  append: 'AppendEntries',
  snapshot: 'InstallSnapshot',
};
/** By peer, the function that sends a request on the current connection. */
const connections = new Map();

const encode = (message) => renameFields(message, (name) => name[0].toUpperCase() + name.slice(1));
const decode = (payload) => renameFields(payload, (name) => name[0].toLowerCase() + name.slice(1));

export function listen() {
  new WebSocketServer({ port }).on('connection', (socket) => {
    socket.on('error', () => {});
    socket.on('message', (bytes) => {
      const { id, type, payload } = parse(bytes) ?? {};
      const kind = keyOf(types, type);
      if (kind === undefined || !peers.has(payload?.CandidateId ?? payload?.LeaderId)) return;
      const reply = { ...onRequest(kind, decode(payload)), matchIndex: undefined };
      socket.send(JSON.stringify({ id, type: 'Reply', payload: encode(reply) }));
    });
  });
}

export function send(kind, peer, request) {
  if (!connections.has(peer)) connections.set(peer, connect(peer));
  connections.get(peer)(kind, request);
}

function connect(peer) {
  const { host, port } = peers.get(peer);
  const socket = new WebSocket(`ws://${host}:${port}/raft`);
  const waiting = new Map();
  const unsent = [];
  let lastId = 0;

  socket.on('open', () => {
    for (const text of unsent.splice(0)) socket.send(text);
  });
  socket.on('message', (bytes) => {
    const { id, payload } = parse(bytes) ?? {};
    const call = waiting.get(id);
    if (call === undefined) return;
    waiting.delete(id);
    clearTimeout(call.timeout);
    onReply(call.kind, peer, decode(payload), call.request);
  });
  // "close" follows each error, and the next request connects again.
  socket.on('error', () => {});
  socket.on('close', () => {
    connections.delete(peer);
    for (const { timeout } of waiting.values()) clearTimeout(timeout);
  });

  return (kind, request) => {
    lastId += 1;
    waiting.set(lastId, { kind, request, timeout: setTimeout(() => socket.terminate(), TIMEOUT_MS) });
    const text = JSON.stringify({ id: lastId, type: types[kind], payload: encode(request) });
    if (socket.readyState === WebSocket.CONNECTING) unsent.push(text);
    else socket.send(text);
  };
}
