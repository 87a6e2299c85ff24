/**
 * Unary calls of raft.proto. A field that is 0, false or empty is absent on the wire, so a refused vote
 * is only a term. Commands and snapshots are JSON in fields of bytes.
 */
import { fileURLToPath } from 'node:url';
import grpc from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { peers, port } from '../config.mjs';
import { parse } from '../json.mjs';
import { onReply, onRequest } from '../raft.mjs';

const TIMEOUT_MS = 1_000;
const methods = {
  preVote: 'RequestVote',
  vote: 'RequestVote',
  append: 'AppendEntries',
  snapshot: 'InstallSnapshot',
};
/** By default, gRPC waits up to two minutes before it connects again, which is far too long for Raft. */
const channelOptions = {
  'grpc.initial_reconnect_backoff_ms': 50,
  'grpc.max_reconnect_backoff_ms': 200,
  'grpc.dns_min_time_between_resolutions_ms': 200,
  'grpc.service_config_disable_resolution': 1,
  'grpc.enable_retries': 0,
  'grpc.enable_channelz': 0,
};

const protoFile = fileURLToPath(new URL('../raft.proto', import.meta.url));
const definition = loadSync(protoFile, { longs: Number, defaults: true });
const { Raft } = grpc.loadPackageDefinition(definition).kv.consensus;
const clients = new Map();

const toBytes = (value) => Buffer.from(JSON.stringify(value));

/** protobuf.js would write each zero that is set, but proto3 in other languages leaves them out. */
const withoutZeros = (message) => Object.fromEntries(Object.entries(message).filter(([, value]) => value));

function encode(request) {
  const entries = request.entries?.map(({ term, command }) =>
    withoutZeros({ term, command: command && toBytes(command) }),
  );
  return withoutZeros({ ...request, entries, data: request.data && toBytes(request.data) });
}

function decode(wire) {
  const entries = wire.entries?.map(({ term, command }) => ({ term, command: parse(command) ?? null }));
  return { ...wire, entries, data: wire.data && parse(wire.data) };
}

function handlerOf(kind) {
  return ({ request }, callback) => {
    if (!peers.has(request.candidateId ?? request.leaderId))
      return callback({ code: grpc.status.INVALID_ARGUMENT, details: 'the sender is no peer' });
    // gRPC turns an exception of a handler into a status, but an error of the disk must end the process.
    process.nextTick(() => {
      callback(null, withoutZeros(onRequest(request.preVote ? 'preVote' : kind, decode(request))));
    });
  };
}

export function listen() {
  const server = new grpc.Server({ 'grpc.enable_channelz': 0 });
  server.addService(Raft.service, {
    RequestVote: handlerOf('vote'),
    AppendEntries: handlerOf('append'),
    InstallSnapshot: handlerOf('snapshot'),
  });
  server.bindAsync(`0.0.0.0:${port}`, grpc.ServerCredentials.createInsecure(), (error) => {
    if (error) throw error;
  });
}

export function send(kind, peer, request) {
  if (!clients.has(peer)) {
    const { host, port } = peers.get(peer);
    clients.set(peer, new Raft(`${host}:${port}`, grpc.credentials.createInsecure(), channelOptions));
  }
  const wire = encode({ ...request, preVote: kind === 'preVote' });
  clients.get(peer)[methods[kind]](wire, { deadline: Date.now() + TIMEOUT_MS }, (error, reply) => {
    // To Raft, an error is one more lost message.
    if (!error) onReply(kind, peer, reply, request);
  });
}
