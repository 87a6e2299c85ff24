/** Tells its name. It ends connections after five seconds, so that clients find new replicas. */
import { hostname } from 'node:os';
import grpc from '@grpc/grpc-js';
import { api } from './api.ts';

const server = new grpc.Server({ 'grpc.max_connection_age_ms': 5_000 });
server.addService(api, {
  who: (_call: unknown, answer: grpc.sendUnaryData<string>) => answer(null, hostname()),
});
server.bindAsync('0.0.0.0:50051', grpc.ServerCredentials.createInsecure(), () => {});
