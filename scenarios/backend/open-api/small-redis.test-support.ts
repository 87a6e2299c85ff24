/** A small client of Redis. A search starts its program many times, and `ioredis` takes long to load. */
import { projectWith, type Files } from '../../../sim/guest/harness.test-support.ts';

/** Each method of its default export is a command. In a folder of packages, the client is not watched. */
export const REDIS = './redis/node_modules/client.cjs';

const client = String.raw`
const socket = require('node:net').connect({ host: 'redis', port: 6379, noDelay: true });
const lines = require('node:readline').createInterface({ input: socket })[Symbol.asyncIterator]();
const nextLine = async () => (await lines.next()).value;
async function nextReply() {
  const line = await nextLine();
  const [kind, rest] = [line[0], line.slice(1)];
  if (kind === '-') throw new Error(rest);
  if (kind === '$') return rest === '-1' ? null : nextLine();
  if (kind !== '*') return kind === ':' ? Number(rest) : rest;
  const items = [];
  while (items.length < Number(rest)) items.push(await nextReply());
  return items;
}
let latest = Promise.resolve();
function send(...words) {
  const texts = words.map((word) => '$' + Buffer.byteLength(String(word)) + '\r\n' + word + '\r\n');
  socket.write('*' + words.length + '\r\n' + texts.join(''));
  return (latest = latest.then(nextReply, nextReply));
}
for (const name of 'get set incr sadd srem scard sismember hget hmget hset hincrby'.split(' '))
  exports[name] = (...words) => send(name, ...words);`;

export function projectWithRedis(files: Files): string {
  return projectWith({ ...files, [REDIS]: client });
}
