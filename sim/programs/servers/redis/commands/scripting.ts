import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { families, ofConnection } from '../command.ts';
import { RedisError } from '../errors.ts';
import { integer } from '../numbers.ts';
import type { Reply } from '../reply.ts';
import { OK } from '../reply.ts';

const noScript = new RedisError('NOSCRIPT No matching script. Please use EVAL.');

export const scripting: Commands = {
  ...families('script'),
  eval: ofConnection(-3, evaluate),
  eval_ro: ofConnection(-3, evaluate),
  evalsha: ofConnection(-3, (client, words) => run(client, words, words[1].toLowerCase())),
  evalsha_ro: ofConnection(-3, (client, words) => run(client, words, words[1].toLowerCase())),
  'script|load': ofConnection(3, ({ server }, [, , text]) => server.scripts.load(text)),
  'script|exists': ofConnection(-3, ({ server }, [, , ...hashes]) =>
    hashes.map((hash) => (server.scripts.has(hash.toLowerCase()) ? 1 : 0)),
  ),
  'script|flush': ofConnection(-2, ({ server }, words) => {
    if (words.length > 3 || (words.length === 3 && !/^a?sync$/i.test(words[2])))
      throw new RedisError('ERR SCRIPT FLUSH only support SYNC|ASYNC option');
    server.scripts.forget();
    return OK;
  }),
  'script|kill': ofConnection(2, () => {
    throw new RedisError('NOTBUSY No scripts in execution right now.');
  }),
};

function evaluate(client: Client, words: Words): Reply {
  keysOf(words);
  return run(client, words, client.server.scripts.load(words[1]));
}

function keysOf(words: Words): number {
  const count = integer(words[2]);
  if (count > words.length - 3)
    throw new RedisError("ERR Number of keys can't be greater than number of args");
  if (count < 0) throw new RedisError("ERR Number of keys can't be negative");
  return count;
}

function run(client: Client, words: Words, hash: string): Reply {
  const count = keysOf(words);
  if (!client.server.scripts.has(hash)) throw noScript;
  const isReadonly = /_ro$/i.test(words[0]);
  return client.server.scripts.run(
    client,
    hash,
    words.slice(3, 3 + count),
    words.slice(3 + count),
    isReadonly,
  );
}
