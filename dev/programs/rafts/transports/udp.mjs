/**
 * One datagram for each message, with short names. A pre-vote is a vote with `pre: true`. A reply repeats
 * the `seq` of its request, and has no other mark of a pre-vote.
 *
 * A request is sent again, unchanged, until its reply comes or the attempts are used up. This layer knows
 * nothing of terms, so a deposed leader still sends its old requests after it has voted in a later term.
 */
import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { isEncrypted, me, peers, port } from '../config.mjs';
import { keyOf, parse, renameFields } from '../json.mjs';
import { onReply, onRequest } from '../raft.mjs';

const RETRY_MS = 120;
const ATTEMPTS = 5;
const types = { vote: 'vote', preVote: 'vote', append: 'append', snapshot: 'snap' };
const shortNames = {
  candidateId: 'candidate',
  lastLogIndex: 'lastIndex',
  lastLogTerm: 'lastTerm',
  voteGranted: 'granted',
  leaderId: 'leader',
  prevLogIndex: 'prevIndex',
  prevLogTerm: 'prevTerm',
  leaderCommit: 'commit',
  command: 'cmd',
  success: 'ok',
  conflictIndex: 'hint',
  lastIncludedIndex: 'snapIndex',
  lastIncludedTerm: 'snapTerm',
};
const socket = createSocket('udp4');
const waiting = new Map();
/** The start is random, so that a reply from before a restart fits no new request. */
let lastSeq = randomInt(2 ** 47);

const encode = (message) => renameFields(message, (name) => shortNames[name] ?? name);
const decode = (wire) => renameFields(wire, (name) => keyOf(shortNames, name) ?? name);
const crypt = (data) => Buffer.from(data).map((byte) => (isEncrypted ? byte ^ 0x80 : byte));

export function listen() {
  socket.on('message', (bytes) => receive(parse(crypt(bytes)) ?? {}));
  socket.bind(port);
}

function receive({ type, from, seq, pre, ...wire }) {
  if (!peers.has(from)) return;
  if (type === 'reply') return receiveReply(from, seq, decode(wire));
  const kind = pre ? 'preVote' : keyOf(types, type);
  if (kind === undefined) return;
  const reply = { ...onRequest(kind, decode(wire)), matchIndex: undefined };
  post(from, JSON.stringify({ type: 'reply', from: me, seq, ...encode(reply) }));
}

function receiveReply(peer, seq, reply) {
  const call = waiting.get(seq);
  if (call?.peer !== peer) return;
  waiting.delete(seq);
  clearTimeout(call.timer);
  onReply(call.kind, peer, reply, call.request);
}

export function send(kind, peer, request) {
  lastSeq += 1;
  const seq = lastSeq;
  const pre = kind === 'preVote' ? true : undefined;
  const text = JSON.stringify({ type: types[kind], from: me, seq, pre, ...encode(request) });
  const attempt = (number) => {
    if (number > ATTEMPTS) return waiting.delete(seq);
    waiting.set(seq, { kind, peer, request, timer: setTimeout(attempt, RETRY_MS, number + 1) });
    post(peer, text);
  };
  attempt(1);
}

/** A snapshot must fit into one datagram of 64 KB, which is enough for a store of a few keys. */
function post(peer, text) {
  const { host, port } = peers.get(peer);
  // To Raft, an error is one more lost message.
  socket.send(crypt(text), port, host, () => {});
}
