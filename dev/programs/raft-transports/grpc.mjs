// One Raft group over unary gRPC.
import grpc from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { fileURLToPath } from 'node:url';
import { raft, serve } from './raft.mjs';

const file = fileURLToPath(new URL('raft.proto', import.meta.url));
const { Raft } = grpc.loadPackageDefinition(loadSync(file, { defaults: true })).raft;
const clients = {};
const call = (peer, type, message) =>
  new Promise((resolve, reject) => {
    clients[peer] ??= new Raft(`raft-${peer}:7001`, grpc.credentials.createInsecure(), {
      'grpc.initial_reconnect_backoff_ms': 100,
    });
    clients[peer][type](message, { deadline: Date.now() + 1_000 }, (error, reply) =>
      error ? reject(error) : resolve(reply),
    );
  });
const encode = ({ key, value }) => (value === undefined ? key : `${key}=${value}`);
const decode = (text) => ({ key: text.split('=')[0], value: text.split('=')[1] });
const node = raft(Number(process.env.ID), call, { encode, decode });
const server = new grpc.Server();
server.addService(Raft.service, {
  RequestVote: ({ request }, reply) => reply(null, node.RequestVote(request)),
  AppendEntries: ({ request }, reply) => reply(null, node.AppendEntries(request)),
});
server.bindAsync('0.0.0.0:7001', grpc.ServerCredentials.createInsecure(), () => {});
serve(() => node).listen(7000);
