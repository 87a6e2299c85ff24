import type { Subject } from '../unruly-clients.test-support.ts';
import { framed, message, query, startMessage } from './protocol.ts';
import { database } from './testing/database.test-support.ts';

const start = startMessage({ user: 'app', database: 'app', options: '-c work_mem=1MB' });
const sslRequest = Buffer.from('0000000804d2162f', 'hex');
const gssRequest = Buffer.from('0000000804d21630', 'hex');
const cancelRequest = Buffer.from('0000001004d2162e0000000100000002', 'hex');
const terminate = message('X');
const extended = [
  framed('P', Buffer.from('one\0SELECT $1::text\0\0\0')),
  framed('B', Buffer.from('\0one\0\0\x01\0\0\0\x01\0\0\0\x05bound\0\0')),
  message('D', 'P'),
  message('H'),
  framed('E', Buffer.alloc(5)),
  message('C', 'Sone'),
  message('S'),
];
const copy = [query('COPY items FROM STDIN'), framed('d', Buffer.from('1\n'))];

/** Only the first messages of a connection begin with their length, and so with a zero. */
function reframe(bytes: Buffer): Buffer {
  const at = bytes[0] === 0 ? 0 : 1;
  if (bytes.length >= at + 4) bytes.writeInt32BE(bytes.length - at, at);
  return bytes;
}

export function subject(): Subject {
  const of = (answer: string, ...messages: Buffer[]) => ({ port: 5432, messages, answer });
  const schema = "CREATE TABLE items (id int); CREATE ROLE guarded LOGIN PASSWORD 'secret'";
  return {
    // So few connections make it refuse some clients.
    hosts: { server: database(schema, { max_connections: '20' }) },
    reframe,
    conversations: [
      of('COMMIT', start, ...['BEGIN', 'INSERT INTO items VALUES (1)', 'COMMIT'].map(query), terminate),
      of('bound', gssRequest, start, ...extended, terminate),
      of('COPY 1', start, ...copy, message('c'), ...copy, message('f', 'no'), terminate),
      of('NOTIFY', start, query('LISTEN news'), query('NOTIFY news; SELECT pg_sleep(0.05)'), terminate),
      of('R', startMessage({ user: 'guarded' }), message('p', 'secret'), terminate),
      of('S', sslRequest),
      of('', cancelRequest),
    ],
  };
}
