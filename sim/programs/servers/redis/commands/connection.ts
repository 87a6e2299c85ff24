import type { Client } from '../client.ts';
import type { Commands, Words } from '../command.ts';
import { command, ofConnection, Options } from '../command.ts';
import { errors, RedisError, wrongArguments } from '../errors.ts';
import type { Reply } from '../reply.ts';
import { OK, Pairs, Status } from '../reply.ts';
import { VERSION } from '../version.ts';

const wrongPassword = new RedisError('WRONGPASS invalid username-password pair or user is disabled.');
const noPassword = new RedisError(
  'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
);

export const connection: Commands = {
  ping: command(-1, ({ subscriptions, protocol }, words) => {
    if (words.length > 2) throw wrongArguments('ping');
    if (subscriptions > 0 && protocol === 2) return ['pong', words[1] ?? ''];
    return words.length === 2 ? words[1] : new Status('PONG');
  }),
  echo: command(2, (_, [, text]) => text),
  select: command(2, (client, [, index]) => {
    client.db = client.server.database(index);
    return OK;
  }),
  quit: ofConnection(-1, (client) => {
    client.closing = true;
    return OK;
  }),
  auth: ofConnection(-2, (client, words) => {
    if (words.length > 3) throw errors.syntax;
    if (words.length === 2 && client.server.settings.get('requirepass') === '') throw noPassword;
    logIn(client, words.length === 3 ? words[1] : 'default', words.at(-1)!);
    return OK;
  }),
  hello: ofConnection(-1, greet),
  reset: ofConnection(1, (client) => {
    client.unwatch();
    client.queued = null;
    client.server.subscriptions.leaveAll(client);
    client.db = client.server.databases[0]!;
    client.protocol = 2;
    client.name = '';
    client.authenticated = client.server.settings.get('requirepass') === '';
    return new Status('RESET');
  }),
};

function logIn(client: Client, user: string, password: string): void {
  const wanted = client.server.settings.get('requirepass');
  if (user !== 'default' || (wanted !== '' && password !== wanted)) throw wrongPassword;
  client.authenticated = true;
}

function greet(client: Client, words: Words): Reply {
  const options = new Options(words, 1);
  let { protocol } = client;
  if (options.left > 0) {
    const asked = options.integer(new RedisError('ERR Protocol version is not an integer or out of range'));
    if (asked !== 2 && asked !== 3) throw new RedisError('NOPROTO unsupported protocol version');
    protocol = asked;
  }
  let name: string | null = null;
  while (options.left > 0) {
    const option = options.peek();
    options.text();
    if (option === 'AUTH' && options.left >= 2) logIn(client, options.text(), options.text());
    else if (option === 'SETNAME' && options.left >= 1) name = options.text();
    else throw new RedisError(`ERR Syntax error in HELLO option '${words[words.length - options.left - 1]}'`);
  }
  if (!client.authenticated)
    throw new RedisError(
      'NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time',
    );
  if (name !== null) client.name = checkedName(name);
  client.protocol = protocol;
  const { mode, replication } = client.server;
  return new Pairs([
    ...['server', 'redis', 'version', VERSION, 'proto', protocol, 'id', client.id, 'mode', mode],
    ...(mode === 'sentinel' ? [] : ['role', replication.link === null ? 'master' : 'replica']),
    ...['modules', []],
  ]);
}

export function checkedName(name: string): string {
  if (/[^!-~]/.test(name))
    throw new RedisError('ERR Client names cannot contain spaces, newlines or special characters.');
  return name;
}
