import { Long, serialize, UUID } from 'bson';
import { builtIn, type Subject } from '../unruly-clients.test-support.ts';

const OP_QUERY = 2004;
const OP_MSG = 2013;
const MORE_TO_COME = 2;
const EXHAUST_ALLOWED = 1 << 16;

function reframe(bytes: Buffer): Buffer {
  if (bytes.length >= 4) bytes.writeInt32LE(bytes.length);
  return bytes;
}

function message(op: number, flags: number, ...parts: Uint8Array[]): Buffer {
  return reframe(Buffer.concat([Buffer.from(Int32Array.of(0, 1, 0, op, flags).buffer), ...parts]));
}

function command(body: object, flags = 0, ...sections: Uint8Array[]): Buffer {
  return message(OP_MSG, flags, Buffer.of(0), serialize({ ...body, $db: 'admin' }), ...sections);
}

export function subject(): Subject {
  const hello = message(
    OP_QUERY,
    0,
    Buffer.from('admin.$cmd\0'),
    Buffer.alloc(8),
    serialize({ isMaster: 1 }),
  );
  const of = (answer: string, ...later: Buffer[]) => ({ port: 27_017, messages: [hello, ...later], answer });
  const documents = reframe(
    Buffer.concat([Buffer.alloc(4), Buffer.from('documents\0'), serialize({ n: 1 })]),
  );
  const lsid = { id: new UUID('00000000-0000-4000-8000-000000000001') };
  const transaction = { lsid, txnNumber: Long.ONE, autocommit: false };
  return {
    hosts: { server: builtIn('mongodb', { env: { MONGODB: '{ "users": { "app": "secret" } }' } }) },
    reframe,
    conversations: [
      of(
        'firstBatch',
        command({ insert: 'items' }, 0, Buffer.of(1), documents),
        command({ find: 'items', filter: { n: { $gt: 0 } }, batchSize: 1 }),
        command({ getMore: Long.ONE, collection: 'items' }),
        command({ killCursors: 'items', cursors: [Long.ONE] }),
      ),
      of(
        'operationTime',
        command({ insert: 'orders', documents: [{}], ...transaction, startTransaction: true }),
        command({ commitTransaction: 1, ...transaction }),
        command({ abortTransaction: 1, ...transaction }),
        command({ endSessions: [lsid] }, MORE_TO_COME),
      ),
      of(
        'conversationId',
        command({ saslStart: 1, mechanism: 'SCRAM-SHA-256', payload: Buffer.from('n,,n=app,r=abc') }),
        command({ saslContinue: 1, conversationId: 1, payload: Buffer.from('c=biws,r=abc,p=AAAA') }),
      ),
      of('topologyVersion', command({ hello: 1, maxAwaitTimeMS: 100 }, EXHAUST_ALLOWED)),
    ],
  };
}
