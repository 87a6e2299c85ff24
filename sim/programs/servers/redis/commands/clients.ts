/** CLIENT: what a client tells of itself, and does to others. */
import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { families, ofConnection, Options } from '../command.ts';
import { errors, RedisError } from '../errors.ts';
import { integer } from '../numbers.ts';
import type { Reply } from '../reply.ts';
import { Members, OK, Pairs, Verbatim } from '../reply.ts';
import { requestOf } from '../requests.ts';
import { checkedName } from './connection.ts';

const unblocked = new RedisError('UNBLOCKED client unblocked via CLIENT UNBLOCK');

/** The name that Sentinels give their connections. */
const sentinelName = /^sentinel-[\da-f]{8}-(cmd|pubsub)$/;

export const clients: Commands = {
  ...families('client'),
  'client|id': ofConnection(2, ({ id }) => id),
  'client|getname': ofConnection(2, ({ name }) => (name === '' ? null : name)),
  'client|setname': ofConnection(3, (client, [, , name]) => {
    client.name = checkedName(name);
    client.isServer ||= sentinelName.test(name);
    return OK;
  }),
  'client|info': ofConnection(2, (client, words) => new Verbatim(`${describe(client, client, words)}\n`)),
  'client|list': ofConnection(-2, (client, words) => {
    const listed = chosenFor(client, words).map((one) => `${describe(one, client, words)}\n`);
    return new Verbatim(listed.join(''));
  }),
  'client|no-evict': ofConnection(3, (client, [, , word]) => {
    client.isEvictable = !isOn(word);
    return OK;
  }),
  'client|reply': ofConnection(3, (client, [, , word]) => {
    if (/^skip$/i.test(word)) {
      if (client.silence === 'none') client.silence = 'next';
      return undefined;
    }
    const on = isOn(word);
    client.silence = on ? 'none' : 'all';
    client.isSilent = !on;
    return on ? OK : undefined;
  }),
  // Client-side caching is not supported, so it is off.
  'client|getredir': ofConnection(2, () => -1),
  'client|trackinginfo': ofConnection(
    2,
    () => new Pairs(['flags', new Members(['off']), 'redirect', -1, 'prefixes', []]),
  ),
  'client|unblock': ofConnection(-3, ({ server }, words) => {
    const [, , text, how = 'TIMEOUT'] = words;
    if (words.length > 4) throw errors.syntax;
    if (!/^(timeout|error)$/i.test(how))
      throw new RedisError('ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR');
    const id = integer(text);
    const client = [...server.clients].find((one) => one.id === id);
    if (client?.waiting == null) return 0;
    if (/^error$/i.test(how)) server.waiting.answer(client, unblocked);
    else server.waiting.endWithoutResult(client);
    return 1;
  }),
  'client|kill': ofConnection(-3, kill),
};

function isOn(word: string): boolean {
  if (!/^(on|off)$/i.test(word)) throw errors.syntax;
  return /^on$/i.test(word);
}

/** The clients that CLIENT LIST returns. */
function chosenFor({ server }: Client, words: Words): readonly Client[] {
  const all = [...server.clients];
  const [, , kind, type] = words;
  if (words.length === 2) return all;
  if (words.length === 4 && /^type$/i.test(kind)) return all.filter(ofType(type));
  if (words.length < 4 || !/^id$/i.test(kind)) throw errors.syntax;
  const ids = words.slice(3).map((id) => integer(id, new RedisError('ERR Invalid client ID')));
  return ids.flatMap((id) => all.filter((one) => one.id === id));
}

function ofType(type: string): (client: Client) => boolean {
  if (!/^(normal|pubsub|master|replica|slave)$/i.test(type))
    throw new RedisError(`ERR Unknown client type '${type}'`);
  const name = type.toLowerCase().replace('slave', 'replica');
  return (client) => name === typeOf(client);
}

function typeOf(client: Client): string {
  if (client.server.replication.replicas.has(client)) return 'replica';
  return isListening(client) ? 'pubsub' : 'normal';
}

function isListening({ subscriptions, shardChannels }: Client): boolean {
  return subscriptions + shardChannels.size > 0;
}

function kill(client: Client, words: Words): Reply {
  const isOld = words.length === 3;
  const tests: ((one: Client) => boolean)[] = [];
  let keepsItself = !isOld;
  if (isOld) tests.push((one) => one.address === words[2]);
  const options = new Options(words, isOld ? 3 : 2);
  while (options.left > 0) {
    const name = options.name();
    const value = options.text();
    if (name === 'ID') {
      const problem = new RedisError('ERR client-id should be greater than 0');
      const id = integer(value, problem);
      if (id < 1) throw problem;
      tests.push((one) => one.id === id);
    } else if (name === 'TYPE') tests.push(ofType(value));
    else if (name === 'ADDR') tests.push((one) => one.address === value);
    else if (name === 'LADDR') tests.push((one) => one.localAddress === value);
    else if (name === 'USER') {
      if (value !== 'default') throw new RedisError(`ERR No such user '${value}'`);
    } else if (name === 'SKIPME' && /^(yes|no)$/i.test(value)) keepsItself = /^yes$/i.test(value);
    else throw errors.syntax;
  }
  const chosen = [...client.server.clients].filter(
    (one) => !(keepsItself && one === client) && tests.every((test) => test(one)),
  );
  if (isOld && chosen.length === 0) throw new RedisError('ERR No such client');
  for (const one of chosen) {
    one.closing = true;
    client.server.hasOutput(one);
  }
  return isOld ? OK : chosen.length;
}

/** @param asking the client that gets the text. Its request is still in the buffer */
function describe(client: Client, asking: Client, request: Words): string {
  const { id, address, localAddress, name, server, db, channels, patterns, shardChannels, queued } = client;
  const secondsSince = (atMs: number): number => Math.floor((server.nowMs - atMs) / 1000);
  const flags = [
    ...[
      server.replication.replicas.has(client) && 'S',
      isListening(client) && 'P',
      queued !== null && 'x',
      client.waiting !== null && 'b',
    ],
    ...[client.touched && 'd', !client.isEvictable && 'e'],
  ].filter((flag) => flag !== false);
  return [
    `id=${id} addr=${address} laddr=${localAddress} fd=${id + 7} name=${name}`,
    `age=${secondsSince(client.connectedAtMs)} idle=${secondsSince(client.lastAtMs)} flags=${flags.join('') || 'N'}`,
    `db=${db.index} sub=${channels.size} psub=${patterns.size} ssub=${shardChannels.size}`,
    `multi=${queued?.length ?? -1} qbuf=${client === asking ? requestOf(request).length : 0} qbuf-free=20448 argv-mem=10`,
    `multi-mem=0 rbs=1024 rbp=0 obl=0 oll=0 omem=0 tot-mem=22298 events=r cmd=${client.lastCommand} user=default`,
    `redir=-1 resp=${client.protocol}`,
  ].join(' ');
}
