// One replica. WIRE names its transport, and each gives its commands values that JSON does not keep.
import net from 'node:net';
import { fileURLToPath } from 'node:url';
import * as msgpack from '@msgpack/msgpack';
import { startRaft } from './raft.mjs';

const { ID: me, WIRE } = process.env;
const types = ['AppendEntries', 'AppendEntriesReply', 'RequestVote', 'RequestVoteReply'];
const ignore = () => {};
const extras = () => ({ at: new Date(), id: Buffer.of(0xff, 0), mask: Uint8Array.of(1, 2), limit: Infinity });

/** Each message follows its length, in four bytes. */
function overTcp(encode, decode, ownExtras = extras) {
  const sockets = {};
  const receive = startRaft((to, message) => {
    sockets[to] ??= net
      .connect(7001, to)
      .on('error', ignore)
      .on('close', () => delete sockets[to]);
    const frame = Buffer.concat([Buffer.alloc(4), encode(message)]);
    frame.writeUInt32BE(frame.length - 4);
    sockets[to].write(frame);
  }, ownExtras);
  const server = net.createServer((socket) => {
    let rest = Buffer.alloc(0);
    socket.on('error', ignore).on('data', (chunk) => {
      rest = Buffer.concat([rest, chunk]);
      while (rest.length >= 4 && rest.length >= 4 + rest.readUInt32BE()) {
        const end = 4 + rest.readUInt32BE();
        receive(decode(rest.subarray(4, end)));
        rest = rest.subarray(end);
      }
    });
  });
  server.listen(7001);
}

function toEtcd({ type, from, term, entries = [], ...rest }) {
  return {
    type: 3 + types.indexOf(type),
    from,
    term,
    index: rest.prevLogIndex ?? rest.lastLogIndex ?? rest.matchIndex ?? 0,
    logTerm: rest.prevLogTerm ?? rest.lastLogTerm ?? 0,
    commit: rest.leaderCommit ?? 0,
    reject: (rest.success ?? rest.voteGranted) === false,
    entries: entries.map((entry) => ({ term: entry.term, data: msgpack.encode(entry.command) })),
  };
}

function fromEtcd({ type, from, term, index, logTerm, commit, reject, entries }) {
  return {
    type: types[type - 3],
    from,
    term,
    leaderCommit: commit,
    success: !reject,
    voteGranted: !reject,
    prevLogIndex: index,
    lastLogIndex: index,
    matchIndex: index,
    prevLogTerm: logTerm,
    lastLogTerm: logTerm,
    entries: entries.map((entry) => ({ term: entry.term, command: msgpack.decode(entry.data) })),
  };
}

const transports = {
  json: () => overTcp((message) => Buffer.from(JSON.stringify(message)), JSON.parse),
  msgpack() {
    const options = { useBigInt64: true };
    overTcp(
      (message) => msgpack.encode(message, options),
      (bytes) => msgpack.decode(bytes, options),
      () => ({ ...extras(), serial: 7n }),
    );
  },
  'type-byte': () =>
    overTcp(
      ({ type, ...rest }) => Buffer.concat([Buffer.of(types.indexOf(type)), msgpack.encode(rest)]),
      (bytes) => ({ type: types[bytes[0]], ...msgpack.decode(bytes.subarray(1)) }),
      () => ({ ...extras(), text: '{"op":"put"}' }),
    ),
  etcd: () =>
    overTcp(
      (message) => msgpack.encode(toEtcd(message)),
      (bytes) => fromEtcd(msgpack.decode(bytes)),
    ),
  async redis() {
    const { Redis } = await import('ioredis');
    const [writer, reader] = [1, 2].map(() => new Redis({ host: 'redis' }).on('error', ignore));
    const send = (to, message) => writer.publish(to, Buffer.from(msgpack.encode(message))).catch(ignore);
    const receive = startRaft(send, extras);
    reader.on('messageBuffer', (_, bytes) => receive(msgpack.decode(bytes)));
    reader.subscribe(me).catch(ignore);
  },
  async 'socket-io'() {
    const { Server } = await import('socket.io');
    const { io } = await import('socket.io-client');
    const sockets = {};
    const receive = startRaft(
      (to, message) => {
        sockets[to] ??= io(`http://${to}:7001`, { transports: ['websocket'], reconnectionDelay: 100 });
        if (sockets[to].connected) sockets[to].emit('raft', message);
      },
      () => ({ at: new Date(), id: Buffer.of(0xff, 0) }),
    );
    new Server(7001).on('connection', (socket) => socket.on('raft', receive));
  },
  async grpc() {
    const { default: grpc } = await import('@grpc/grpc-js');
    const { loadSync } = await import('@grpc/proto-loader');
    const options = { longs: String, enums: String, bytes: String, defaults: true, oneofs: true };
    const file = fileURLToPath(new URL('raft.proto', import.meta.url));
    const { Raft } = grpc.loadPackageDefinition(loadSync(file, options));
    const clients = {};
    const send = (to, message) => {
      const backoff = { 'grpc.initial_reconnect_backoff_ms': 100 };
      clients[to] ??= new Raft(`${to}:7001`, grpc.credentials.createInsecure(), backoff);
      clients[to][message.type](message, { deadline: Date.now() + 1_000 }, ignore);
    };
    const receive = startRaft(send, () => ({ at: Date.now(), priority: 1, weight: 0.1, owner: me }));
    const serve = (type) => [type, ({ request }, reply) => reply(null, receive({ type, ...request }) ?? {})];
    const server = new grpc.Server();
    server.addService(Raft.service, Object.fromEntries(types.map(serve)));
    server.bindAsync('0.0.0.0:7001', grpc.ServerCredentials.createInsecure(), ignore);
  },
};

await transports[WIRE]();
