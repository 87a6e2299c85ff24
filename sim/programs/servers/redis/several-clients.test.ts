import { once } from 'node:events';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { bothServers, missing } from './testing/both-servers.test-support.ts';
import { answersOf } from './testing/raw-client.test-support.ts';

const servers = bothServers();

/**
 * The answers that each client gets. A step is `client: command`, or waits for an answer:
 * `client hears: text`, `until: command → text`.
 */
async function heard(port: number, steps: readonly string[]): Promise<{ readonly [client: string]: string }> {
  const sockets = new Map<string, Socket>();
  const texts: { [client: string]: string } = {};
  const socketOf = (name: string): Socket => {
    let socket = sockets.get(name);
    if (socket === undefined) {
      socket = connect(port, '127.0.0.1');
      sockets.set(name, socket);
      texts[name] = '';
      socket.setEncoding('latin1').on('data', (data) => void (texts[name] += String(data)));
      socket.on('end', () => void (texts[name] += '(ended)'));
    }
    return socket;
  };
  for (const text of ['z: FLUSHALL', ...steps]) {
    const [, name, command] = /^([\w ]+): (.*)$/s.exec(text) as unknown as [string, string, string];
    if (name === 'until') {
      const [asked, wanted] = command.split(' → ') as [string, string];
      const ask = async () => (await answersOf(port, [asked.split(' ')]))[0];
      await expect.poll(ask).toContain(wanted);
    } else if (name.endsWith(' hears'))
      await expect.poll(() => texts[name.split(' ')[0]!]).toContain(command);
    else socketOf(name).write(`${command}\r\n`);
    // A server may read the first PING before the command of this step, but not the second one.
    for (let i = 0; i < 2; i += 1) {
      const answer = once(socketOf('last'), 'data');
      socketOf('last').write('PING\r\n');
      await answer;
    }
  }
  for (const socket of sockets.values()) socket.destroy();
  return texts;
}

const timelines: { readonly [timeline: string]: readonly string[] } = {
  'the client that has waited longest is served first': [
    ...['a: BLPOP k j 0', 'b: BLPOP k 0', 'c: BRPOP j k 0', 'd: RPUSH k 1 2', 'd: RPUSH j 3', 'd: LLEN k'],
    ...['a: BLPOP k 0', 'd: SET k x', 'd: DEL k', 'd: RPUSH k y', 'a: GET k'],
  ],
  'a moved element serves the client that waits for it': [
    ...['a: BLMOVE x y LEFT RIGHT 0', 'b: BLPOP y 0', 'c: LPUSH x 1', 'c: EXISTS x y'],
    ...['a: BRPOPLPUSH x x 0', 'c: LPUSH x 2', 'c: LRANGE x 0 -1'],
  ],
  'waiting clients are served after a transaction or script has ended': [
    ...['a: BLPOP t 0', 'b: MULTI', 'b: RPUSH t 1', 'b: LPOP t', 'b: RPUSH t 2 3', 'b: EXEC', 'b: LLEN t'],
    ...[
      'a: BLPOP t u 0',
      'a: BLPOP u 0',
      `b: EVAL "redis.call('RPUSH', 'u', 'x') return redis.call('LPOP', 'u')" 0`,
    ],
    ...['b: RPUSH u 4', 'a: PING'],
  ],
  'sorted sets and streams': [
    ...['a: BZPOPMIN z 0', 'b: BZMPOP 0 2 y z MAX COUNT 2', 'c: ZADD z 1 one 2 two 3 three', 'c: ZCARD z'],
    ...[
      'a: XREAD BLOCK 0 STREAMS s $',
      'b: XREAD BLOCK 0 STREAMS s 0',
      'c: XADD s 1-1 k v',
      'c: XADD s 1-2 k w',
    ],
    ...[
      'c: XGROUP CREATE s g $',
      'a: XREADGROUP GROUP g a BLOCK 0 STREAMS s >',
      'b: XREADGROUP GROUP g b BLOCK 0 STREAMS s >',
    ],
    ...[
      'c: XADD s 1-3 k x',
      'c: XADD s 1-4 k y',
      'c: XPENDING s g',
      'a: XREADGROUP GROUP g a BLOCK 0 STREAMS s >',
      'c: DEL s',
    ],
  ],
  'a changed watched key aborts a transaction': [
    ...['a: WATCH w', 'b: SET w 1', 'a: MULTI', 'a: SET w 2', 'a: EXEC', 'a: GET w'],
    ...[
      'a: WATCH w',
      'a: GET w',
      'a: MULTI',
      'a: INCR w',
      'a: EXEC',
      'a: WATCH w',
      'b: FLUSHALL',
      'a: MULTI',
      'a: PING',
      'a: EXEC',
    ],
    ...['a: SET w 1 PX 100\r\nWATCH w', 'until: DBSIZE → :0', 'a: MULTI', 'a: PING', 'a: EXEC'],
  ],
  'messages and keyspace notifications': [
    ...[
      'a: SUBSCRIBE news other',
      'b: PSUBSCRIBE n*',
      'c: PUBLISH news 1',
      'c: PUBLISH none 2',
      'c: PUBSUB NUMSUB news',
    ],
    ...['a: UNSUBSCRIBE news', 'c: PUBLISH news 3', 'b: PING', 'b: PUNSUBSCRIBE', 'b: GET x', 'a: QUIT'],
    ...[
      'c: CONFIG SET notify-keyspace-events KEA',
      'b: PSUBSCRIBE __key*',
      'c: SET e 1 PX 1',
      'b hears: __keyevent@0__:expired',
      'c: GET e',
    ],
    ...[
      'c: RPUSH f 1',
      'c: LPOP f',
      'c: HSET g a 1',
      'c: EXPIRE g 100',
      'c: DEL g',
      'c: INCR i',
      'c: RENAME i j',
    ],
    ...[
      'c: ZADD z 1 a',
      'c: ZREM z a',
      'c: SADD s 1',
      'c: XADD x 1-1 a b',
      'c: CONFIG SET notify-keyspace-events ""',
    ],
  ],
  'a client that waits hears that its target or its stream has another type': [
    ...['a: SET dst x', 'b: BLMOVE src dst LEFT LEFT 0', 'a: RPUSH src 1', 'a: LRANGE src 0 -1'],
    ...['a: XGROUP CREATE s g $ MKSTREAM', 'b: XREADGROUP GROUP g c BLOCK 0 STREAMS s >', 'a: SET s x'],
    ...['a: XGROUP CREATE t g $ MKSTREAM', 'b: XREADGROUP GROUP g c BLOCK 0 STREAMS t >', 'a: MULTI'],
    ...['a: DEL t', 'a: SADD t e', 'a: EXEC'],
  ],
  'emptied databases change only keys that existed': [
    ...['b: SET other 1', 'a: WATCH k', 'b: FLUSHDB', 'a: MULTI', 'a: PING', 'a: EXEC'],
    ...['b: SET k 1', 'a: WATCH k', 'b: FLUSHALL', 'a: MULTI', 'a: PING', 'a: EXEC'],
    ...['a: WATCH k', 'b: SELECT 1', 'b: SET k 1', 'b: SWAPDB 0 1', 'a: MULTI', 'a: PING', 'a: EXEC'],
  ],
  'a key that has ended is removed, even if nobody asks for it': [
    ...['a: SET a 1 PX 30', 'a: SET b 1', 'until: DBSIZE → :1', 'a: DBSIZE'],
  ],
  'the order of events, and those that do not happen': [
    ...['a: CONFIG SET notify-keyspace-events KEAn', 'b: PSUBSCRIBE __keyevent*', 'a: SET new 1'],
    ...['a: RPUSH l 1 2', 'a: LMOVE l m LEFT RIGHT', 'a: SADD x 1 2', 'a: SADD y 1', 'a: SMOVE x y 1'],
    ...['a: XGROUP CREATE s g $ MKSTREAM', 'a: XADD s 1-1 a b', 'a: XREADGROUP GROUP g c STREAMS s >'],
    ...['a: XACK s g 1-1', 'a: XGROUP DELCONSUMER s g c', 'a: SORT l STORE sorted'],
    ...['a: CONFIG SET notify-keyspace-events ""'],
  ],
  'after an error of the protocol, the connection is closed': ['a: SET k "x', 'a hears: (ended)'],
  'inline commands': ['a: set  k "a b\\n\\x41\\""', "a: get 'k'", 'a: ', 'a: get "k', 'a: ping'],
};

test.skipIf(missing !== null).each(Object.entries(timelines))(
  '%s, as in the real Redis',
  async (_title, steps) => {
    const port = servers.ourPort();
    expect(await heard(port, ['z: FLUSHALL', ...steps])).toEqual(
      await heard(servers.real().port, ['z: FLUSHALL', ...steps]),
    );
  },
);
