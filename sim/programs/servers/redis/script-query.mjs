import { protocols } from './proxy.mjs';
import { open } from './query.mjs';
import { parseResp } from './script-proxy.mjs';
import { fill } from './values.mjs';

protocols.redis.query = async (url, key, values) => {
  const { socket, user, password, name, next } = open(url, protocols.redis);
  async function ask(...words) {
    socket.write(
      `*${words.length}\r\n${words.map((one) => `$${Buffer.byteLength(one)}\r\n${one}\r\n`).join('')}`,
    );
    const reply = await next();
    if (reply.toString('latin1', 0, 1) === '-') throw new Error(`${words[0]}: ${reply}`);
    return parseResp(reply)[0];
  }
  if (password) await ask('AUTH', user || 'default', password);
  if (name) await ask('SELECT', name);
  const [type] = await ask('TYPE', fill(key, values));
  const commands = { hash: 'HGETALL', list: 'LRANGE 0 -1', set: 'SMEMBERS', zset: 'ZRANGE 0 -1 WITHSCORES' };
  const [command, ...rest] = (commands[type] ?? 'GET').split(' ');
  return ask(command, fill(key, values), ...rest).finally(() => socket.destroy());
};
