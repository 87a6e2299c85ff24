import assert from 'node:assert';
import { randomUUID } from 'node:crypto';
import { protocols } from './proxy.mjs';
import { open } from './query.mjs';
import { scram } from './scram.mjs';

const int = (number) => Buffer.from(Int32Array.of(number).buffer);
const joined = (...parts) => Buffer.concat(parts.flat(2).map((part) => Buffer.from(part)));
function toBson(value) {
  if (typeof value === 'number') return ['\x10', int(value)];
  if (typeof value === 'string') return ['\x02', int(Buffer.byteLength(value) + 1), value, '\0'];
  if (Buffer.isBuffer(value)) return ['\x05', int(value.length), '\0', value];
  const fields = joined(Object.entries(value).map(([key, one]) => toBson(one).toSpliced(1, 0, key, '\0')));
  return [Array.isArray(value) ? '\x04' : '\x03', int(fields.length + 5), fields, '\0'];
}

/** The pipeline must give each value as a text in the field `v`. */
protocols.mongodb.query = async (address, command) => {
  const { socket, url, user, password, name, next } = open(address, protocols.mongodb);
  assert(name, 'RACE_MONGODB_URL names no database. Add the one that the application uses.');
  async function ask(fields, $db = url.searchParams.get('authSource') ?? name) {
    const body = joined([1, 0, 2013, 0].map(int), '\0', toBson({ ...fields, $db }).slice(1));
    socket.write(joined(int(body.length + 4), body));
    const reply = (await next()).toString('latin1');
    const error = /\x02errmsg\0.{4}([^\0]*)|\x12id\0(?!\0{8}).{8}\x02ns\0/s.exec(reply);
    return error ? Promise.reject(new Error(error[1] ?? 'A query finds too many documents.')) : reply;
  }
  const [hello, login] = [`n=${user},r=${randomUUID()}`, { saslStart: 1, mechanism: 'SCRAM-SHA-256' }];
  const challenge = user && /r=[!-~]+,i=\d+/.exec(await ask({ ...login, payload: joined('n,,', hello) }))[0];
  for (const text of user ? [scram(password, hello, challenge), ''] : [])
    await ask({ saslContinue: 1, conversationId: 1, payload: joined(text) });
  const reply = await ask({ ...command, cursor: { batchSize: 1e6 } }, name).finally(() => socket.destroy());
  return [...reply.matchAll(/\x02v\0.{4}([^\0]*)/gs)].map(([, text]) => `${Buffer.from(text, 'latin1')}`);
};
