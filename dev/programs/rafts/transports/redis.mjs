/** Messages in MessagePack, through one channel of Redis for each replica. */
import { randomUUID } from 'node:crypto';
import { decode, encode } from '@msgpack/msgpack';
import { Redis } from 'ioredis';
import { me } from '../config.mjs';
import { onReply, onRequest } from '../raft.mjs';

const REPLY_MS = 1_000;
const connect = () => new Redis({ host: 'redis', maxRetriesPerRequest: null }).on('error', () => {});
const publisher = connect();
const waiting = new Map();

export function listen() {
  const subscriber = connect();
  subscriber.subscribe(`raft-${me}`).catch(() => {});
  subscriber.on('messageBuffer', (_, bytes) => receive(decode(bytes)));
}

function receive({ type, from, id, ...message }) {
  if (type !== 'reply') return post(from, { type: 'reply', id, ...onRequest(type, message) });
  const call = waiting.get(id);
  if (waiting.delete(id)) onReply(call.kind, from, message, call.request);
}

export function send(kind, peer, request) {
  const id = randomUUID();
  waiting.set(id, { kind, request });
  setTimeout(() => waiting.delete(id), REPLY_MS);
  post(peer, { type: kind, id, ...request });
}

function post(peer, message) {
  const bytes = encode({ ...message, from: me }, { ignoreUndefined: true });
  publisher.publish(`raft-${peer}`, Buffer.from(bytes)).catch(() => {});
}
