import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { ofConnection, readTimeoutMs } from '../command.ts';
import { errors, RedisError } from '../errors.ts';
import { integer } from '../numbers.ts';
import type { Reply } from '../reply.ts';
import { OK, Status } from '../reply.ts';

const PORT_MAX = 65_535;

const badPort = new RedisError('ERR Invalid master port');
const noMaster = new RedisError("NOMASTERLINK Can't SYNC while not connected with my master");
const notOfReplicas = new RedisError(
  'ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a replica is configured to be writable (which is not the default) writes to replicas are just local and are not propagated.',
);

export const replication: Commands = {
  replicaof: ofConnection(3, follow),
  slaveof: ofConnection(3, follow),
  role: ofConnection(1, ({ server }) => server.replication.role),
  wait: ofConnection(3, (client, [, count, timeout]) => {
    const { link, replicas } = client.server.replication;
    if (link !== null) throw notOfReplicas;
    const least = integer(count);
    return replicas.wait(client, least, readTimeoutMs(timeout));
  }),
  replconf: ofConnection(-1, configure),
  psync: ofConnection(-3, (client, [, id, offset]) => {
    const { replication: own } = client.server;
    if (own.link !== null && own.link.state !== 'connected') throw noMaster;
    own.replicas.add(client, id, integer(offset));
    own.watch();
    return undefined;
  }),
};

/** REPLCONF: what a replica tells of itself, and how far it is. */
function configure(client: Client, words: Words): Reply | undefined {
  if (words.length % 2 === 0) throw errors.syntax;
  client.isServer = true;
  for (let i = 1; i < words.length; i += 2) {
    const [name, value] = [words[i]!.toLowerCase(), words[i + 1]!];
    if (name === 'listening-port') client.listeningPort = integer(value);
    else if (name === 'ack') {
      client.server.replication.replicas.confirmed(client, integer(value));
      return undefined;
    } else if (!/^(capa|ip-address|getack)$/.test(name))
      throw new RedisError(`ERR Unrecognized REPLCONF option: ${words[i]}`);
  }
  return OK;
}

function follow({ server }: Client, [, host, port]: Words): Reply {
  const { replication: own } = server;
  if (/^no$/i.test(host) && /^one$/i.test(port)) {
    if (own.link !== null) log('MASTER MODE enabled');
    own.lead();
    return OK;
  }
  const number = integer(port, badPort);
  if (number < 0 || number > PORT_MAX) throw badPort;
  if (own.link?.host.toLowerCase() === host.toLowerCase() && own.link.port === number)
    return new Status('OK Already connected to specified master');
  log(`REPLICAOF ${host}:${number} enabled`);
  own.follow(host, number);
  return OK;
}

function log(text: string): void {
  // eslint-disable-next-line no-console
  console.log(text);
}
