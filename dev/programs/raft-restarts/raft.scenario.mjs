import { raftScenario, redis } from 'stormglass';

function over(WIRE, NOTES = '') {
  const replica = (ID) => [ID, { run: './server.mjs', port: 7000, env: { ID, WIRE, NOTES } }];
  return raftScenario({
    name: NOTES ? `${WIRE}-notes` : WIRE,
    replicas: Object.fromEntries(['r1', 'r2', 'r3'].map(replica)),
    services: WIRE === 'redis' ? { redis: redis() } : {},
    write: 'PUT /$key/$value',
    read: 'GET /$key',
    electionMs: 400,
    durationMs: 5_000,
    crashes: true,
  });
}

export const json = over('json');
export const msgpack = over('msgpack');
export const typeByte = over('type-byte');
export const etcd = over('etcd');
export const viaRedis = over('redis');
export const socketIo = over('socket-io');
export const grpc = over('grpc');
export const msgpackNotes = over('msgpack', 'yes');
export const grpcNotes = over('grpc', 'yes');
