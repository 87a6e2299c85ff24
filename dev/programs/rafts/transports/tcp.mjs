/**
 * One-way messages in JSON with snake_case names, each after its length in four bytes (big-endian). A
 * replica writes only on connections that it has opened, so a reply travels on another connection than
 * its request. Nothing pairs the two: a reply says in `match_index` what it acknowledges.
 *
 * On the wire, log indexes begin at 0, so the last index of an empty log is -1.
 */
import net from 'node:net';
import { me, peers, port } from '../config.mjs';
import { keyOf, parse, renameFields } from '../json.mjs';
import { onReply, onRequest } from '../raft.mjs';

const CONNECT_MS = 1_000;
/** Further messages to a peer that reads nothing are dropped. */
const BUFFER_BYTES = 64 * 1024;
const types = {
  preVote: 'pre_vote',
  vote: 'request_vote',
  append: 'append_entries',
  snapshot: 'install_snapshot',
};
const indexFields = [
  'lastLogIndex',
  'prevLogIndex',
  'leaderCommit',
  'lastIncludedIndex',
  'matchIndex',
  'conflictIndex',
];
const sockets = new Map();

function shiftIndexes(message, by) {
  const shifted = { ...message };
  for (const name of indexFields) if (name in shifted) shifted[name] += by;
  return shifted;
}

function encode(message) {
  const wire = shiftIndexes(message, -1);
  wire.entries &&= wire.entries.map((entry, offset) => ({ index: wire.prevLogIndex + 1 + offset, ...entry }));
  return renameFields(wire, (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`));
}

function decode(wire) {
  const message = renameFields(wire, (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase()));
  message.entries &&= message.entries.map(({ term, command }) => ({ term, command }));
  return shiftIndexes(message, 1);
}

export function listen() {
  const server = net.createServer((socket) => {
    let buffer = Buffer.alloc(0);
    socket.on('error', () => {});
    socket.on('data', (chunk) => {
      buffer = Buffer.concat([buffer, chunk]);
      while (buffer.length >= 4 && buffer.length >= 4 + buffer.readUInt32BE(0)) {
        const end = 4 + buffer.readUInt32BE(0);
        receive(parse(buffer.subarray(4, end)) ?? {});
        buffer = buffer.subarray(end);
      }
    });
  });
  server.listen(port);
}

function receive({ type, from, ...wire }) {
  const kind = keyOf(types, String(type).replace(/_reply$/, ''));
  if (kind === undefined || !peers.has(from)) return;
  if (type === types[kind]) write(from, `${type}_reply`, onRequest(kind, decode(wire)));
  else onReply(kind, from, decode(wire));
}

export function send(kind, peer, request) {
  write(peer, types[kind], request);
}

function write(peer, type, message) {
  if (!sockets.has(peer)) sockets.set(peer, connect(peer));
  const socket = sockets.get(peer);
  if (socket.writableLength > BUFFER_BYTES) return;
  const body = Buffer.from(JSON.stringify({ type, from: me, ...encode(message) }));
  const length = Buffer.alloc(4);
  length.writeUInt32BE(body.length);
  // A message takes two writes, so its length may travel in another segment than its body.
  socket.write(length);
  socket.write(body);
}

function connect(peer) {
  const { host, port } = peers.get(peer);
  const socket = net.connect({ host, port, noDelay: true });
  const timeout = setTimeout(() => socket.destroy(), CONNECT_MS);
  socket.on('connect', () => clearTimeout(timeout));
  // "close" follows each error, and the next message connects again.
  socket.on('error', () => {});
  socket.on('close', () => {
    clearTimeout(timeout);
    sockets.delete(peer);
  });
  // Nothing arrives here, but only a socket that is read notices that the peer has closed it.
  return socket.resume();
}
