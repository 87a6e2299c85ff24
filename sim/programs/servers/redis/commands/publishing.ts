import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, families, ofConnection } from '../command.ts';
import { matcher } from '../glob.ts';
import type { Reply } from '../reply.ts';
import { Push } from '../reply.ts';
import type { Kind } from '../subscriptions.ts';

export const publishing: Commands = {
  ...families('pubsub'),
  publish: command(3, (client, [, channel, message]) => {
    client.server.passOn(client, ['PUBLISH', channel, message]);
    return client.server.subscriptions.publish(channel, message);
  }),
  spublish: command(3, (client, [, channel, message]) => {
    client.server.passOn(client, ['SPUBLISH', channel, message]);
    return client.server.subscriptions.publishToShard(channel, message);
  }),
  'pubsub|channels': command(-2, (client, words) => names(client, words, 'channels')),
  'pubsub|shardchannels': command(-2, (client, words) => names(client, words, 'shardChannels')),
  'pubsub|numsub': command(-2, (client, words) => count(client, words, 'channels')),
  'pubsub|shardnumsub': command(-2, (client, words) => count(client, words, 'shardChannels')),
  'pubsub|numpat': command(2, ({ server }) => server.subscriptions.patterns.names().length),
  subscribe: ofConnection(-2, (client, words) => change(client, words, 'channels')),
  unsubscribe: ofConnection(-1, (client, words) => change(client, words, 'channels')),
  psubscribe: ofConnection(-2, (client, words) => change(client, words, 'patterns')),
  punsubscribe: ofConnection(-1, (client, words) => change(client, words, 'patterns')),
  ssubscribe: ofConnection(-2, (client, words) => change(client, words, 'shardChannels')),
  sunsubscribe: ofConnection(-1, (client, words) => change(client, words, 'shardChannels')),
};

function change(client: Client, [name, ...given]: Words, kind: Kind): undefined {
  const word = name.toLowerCase();
  const own = client[kind];
  const leaves = word.includes('unsub');
  const names: readonly (string | null)[] = leaves && given.length === 0 ? [...own] : given;
  for (const one of names.length === 0 ? [null] : names) {
    if (one !== null) {
      if (leaves) client.server.subscriptions.leave(client, kind, one);
      else client.server.subscriptions.join(client, kind, one);
    }
    const count = kind === 'shardChannels' ? own.size : client.subscriptions;
    client.send(new Push([word, one, count]));
  }
  return undefined;
}

const count = ({ server }: Client, words: Words, kind: Kind): Reply =>
  words.slice(2).flatMap((channel) => [channel, server.subscriptions[kind].of(channel).size]);
const names = ({ server }: Client, [, , pattern = '*']: Words, kind: Kind): Reply =>
  server.subscriptions[kind].names().filter(matcher(pattern));
