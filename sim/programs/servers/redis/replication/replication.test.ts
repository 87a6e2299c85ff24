/** A master and its replicas answer as real ones do. */
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { missing } from '../testing/both-servers.test-support.ts';
import { Group } from '../testing/group.test-support.ts';
import type { Kind } from '../testing/group.test-support.ts';

const kinds: readonly Kind[] = missing === null ? ['simulated', 'real'] : ['simulated'];

/** Each is asked of all kinds, which must answer the same. `until`: asks until the answer contains a text. */
interface Step {
  readonly of: string;
  readonly ask: string;
  readonly until?: string;
}

const step = (text: string): Step => {
  const [, of, ask, , until] = /^(\w+): (.*?)( → (.*))?$/s.exec(text)!;
  return { of: of!, ask: ask!, ...(until !== undefined && { until }) };
};

/** Numbers that depend on the time, and on earlier clients, are left out. */
const comparable = (answer: string): string =>
  answer
    .replace(/\bid\r\n:\d+/, 'id')
    .replace(/since_seconds:\d+/, 'since_seconds:n')
    .replaceAll(/(offset|_offset|histlen|lag|ago|total_bytes|backlog_\w+)([:=])-?\d+/g, '$1$2n')
    .replace(/^\$\d+/, '$');

async function reported(group: Group, steps: readonly string[]): Promise<readonly string[]> {
  const answers: string[] = [];
  for (const text of steps) {
    const { of, ask, until } = step(text);
    const words = ask.split(' ');
    if (until !== undefined) await group.until(until, of, ...words);
    else {
      const answer = comparable(await group.ask(of, ...words));
      // The offsets count the messages with which a master tells that it lives.
      answers.push(`${text}\n${ask === 'ROLE' ? answer.replaceAll(/:\d+|\$\d+\r\n\d+/g, 'n') : answer}`);
    }
  }
  return answers;
}

const timelines: { readonly [timeline: string]: readonly string[] } = {
  'a replica copies and follows': [
    ...[
      'replica: INFO replication → link_status:up',
      'master: INFO replication → state=online',
      'master: SET a 1',
      'replica: GET a → $1',
    ],
    ...['master: INFO replication', 'replica: INFO replication', 'master: ROLE', 'replica: ROLE → connected'],
    ...['master: HELLO', 'replica: DBSIZE', 'replica: KEYS *'],
  ],
  'a replica refuses writes': [
    ...['replica: SET a 2', 'replica: DEL a', 'replica: INCR a', 'replica: SORT l', 'replica: BLPOP l 1'],
    ...['replica: EVAL #!lua\nreturn(1) 0', 'replica: EVAL_RO #!lua\nreturn(1) 0'],
    ...['replica: PUBLISH news x', 'replica: EVAL return(redis.call("SET","a",1)) 0', 'replica: WAIT 1 100'],
    ...[
      'replica: SPOP s',
      'replica: XREADGROUP GROUP g c STREAMS s >',
      'replica: GETEX a',
      'replica: FLUSHALL',
    ],
  ],
  'a replica hides keys that have ended, and the master removes them': [
    ...[
      'master: SET short 1 PX 600000',
      'replica: GET short → $1',
      'master: PEXPIRE short 100',
      'replica: GET short → $-1',
      'replica: TTL short',
    ],
    ...['replica: EXISTS short', 'replica: SCAN 0 MATCH short', 'master: GET short', 'replica: DBSIZE → :1'],
  ],
  'commands about replication': [
    ...[
      'master: REPLICAOF no one',
      'master: REPLICAOF host x',
      'master: REPLICAOF host 70000',
      'master: WAIT x 1',
    ],
    ...[
      'master: WAIT 0 0',
      'master: WAIT 1 -1',
      'replica: CONFIG GET replica-read-only',
      'master: REPLCONF a b',
    ],
    ...[
      'replica: REPLICAOF 127.0.0.1 @master',
      'master: CONFIG GET min-replicas-to-write',
      'master: REPLCONF a',
    ],
  ],
  'a master wants replicas': [
    ...['master: CONFIG SET min-replicas-to-write 2', 'master: SET b 1', 'master: GET a', 'master: PING'],
    'master: EVAL return(redis.call("SET","a",1)) 0',
    // Redis does not ask whether a script writes, if its first line has no flag for that.
    ...['master: EVAL return(redis.call("GET","a")) 0', 'master: EVAL #!lua\nreturn(1) 0'],
    ...['master: CONFIG SET min-replicas-to-write 0', 'master: EVAL #!lua\nreturn(1) 0', 'master: SET b 1'],
  ],
  'a replica becomes a master, and a replica again: it loses its own writes': [
    ...['replica: REPLICAOF NO ONE', 'replica: SET own 1', 'replica: ROLE', 'replica: INFO replication'],
    ...[
      'replica: REPLICAOF 127.0.0.1 @master',
      'replica: INFO replication → link_status:up',
      'replica: GET own',
    ],
    ...['replica: GET a', 'master: SET later 1', 'replica: GET later → $1'],
  ],
  'a replica without its master': [
    ...[
      // No server accepts itself as its master.
      'replica: REPLICAOF 127.0.0.1 @replica',
      'replica: GET a',
      'replica: CONFIG SET replica-serve-stale-data no',
    ],
    ...[
      'replica: GET a',
      'replica: PING',
      'replica: SET a 1',
      'replica: ECHO x',
      'replica: EVAL return(1) 0',
      'replica: EVAL #!lua\nreturn(1) 0',
      'replica: INFO replication',
    ],
    ...['replica: CONFIG SET replica-serve-stale-data yes', 'replica: REPLICAOF 127.0.0.1 @master'],
    'replica: INFO replication → link_status:up',
  ],
};

describe('a master with a replica', () => {
  const groups = new Map<Kind, Group>();
  beforeAll(async () => {
    // Servers print when their role changes.
    vi.spyOn(console, 'log').mockReturnValue();
    for (const kind of kinds) {
      const group = new Group();
      groups.set(kind, group);
      await group.start('master', kind);
      await group.start('replica', kind, ['--replicaof', '127.0.0.1 @master']);
    }
  });
  afterAll(async () => {
    vi.restoreAllMocks();
    for (const group of groups.values()) await group.end();
  });

  test.skipIf(missing !== null).each(Object.entries(timelines))('%s', async (_, steps) => {
    const named = (group: Group): readonly string[] =>
      steps.map((text) => text.replace(/@(\w+)/, (_name, server: string) => String(group.portOf(server))));
    const [ours, real] = await Promise.all(
      kinds.map(async (kind) => {
        const group = groups.get(kind)!;
        const answers = await reported(group, named(group));
        return answers.map((text) => group.named(text));
      }),
    );
    expect(ours).toEqual(real);
  });

  /**
   * Everything that a client hears. It sends the first lines while its server is a master, and the last one
   * when it has become a replica.
   */
  async function heardBy(
    group: Group,
    first: string,
    answer: string,
    last: string,
    end: string,
  ): Promise<string> {
    await group.ask('replica', 'REPLICAOF', 'NO', 'ONE');
    const socket = connect(group.portOf('replica'), '127.0.0.1').setEncoding('latin1');
    let heard = '';
    socket.on('data', (text) => void (heard += String(text)));
    socket.on('end', () => void (heard += '(ended)'));
    socket.write(first);
    while (!heard.includes(answer)) await sleep(5);
    await group.ask('replica', 'REPLICAOF', '127.0.0.1', String(group.portOf('master')));
    socket.write(last);
    while (!heard.includes(end)) await sleep(5);
    socket.destroy();
    return heard;
  }

  test.skipIf(missing !== null).each([
    [
      'a transaction does not write',
      'MULTI\r\nSET other 1\r\n',
      'QUEUED',
      'EXEC\r\nECHO open\r\n',
      'open\r\n',
      'READONLY',
    ],
    ['a client no longer waits for a key', 'PING\r\nBLPOP none 0\r\n', 'PONG', '', '(ended)', 'UNBLOCKED'],
  ])('%s when its server has become a replica', async (_, first, answer, last, end, error) => {
    const [ours, real] = await Promise.all(
      kinds.map((kind) => heardBy(groups.get(kind)!, first, answer, last, end)),
    );
    expect(ours).toContain(error);
    expect(ours).toBe(real);
  });

  /**
   * Everything that a client hears, from its first lines to this text. `then` gets the answer to the first of
   * them.
   */
  async function heardAfter(
    group: Group,
    server: string,
    first: string,
    then: (answer: string) => Promise<unknown>,
    end: string,
  ): Promise<string> {
    const socket = connect(group.portOf(server), '127.0.0.1').setEncoding('latin1');
    let heard = '';
    socket.on('data', (text) => void (heard += String(text)));
    socket.write(first);
    while (!heard.includes('\r\n')) await sleep(5);
    const [answer] = heard.split('\r\n');
    await then(answer!);
    while (!heard.includes(end)) await sleep(5);
    socket.destroy();
    return heard.slice(answer!.length);
  }

  test('messages of shards reach the clients of replicas', async () => {
    for (const group of groups.values()) {
      // The test before has just made it a replica again. A message is lost until it has caught up.
      await group.until('link_status:up', 'replica', 'INFO', 'replication');
      const publish = (): Promise<string> => group.ask('master', 'SPUBLISH', 'news', 'x');
      expect(await heardAfter(group, 'replica', 'SSUBSCRIBE news\r\n', publish, '\r\nx\r\n')).toContain(
        'smessage',
      );
    }
  });

  test('a client that no longer waits for replicas hears how many there are', async () => {
    for (const group of groups.values()) {
      // The answer is 0 as long as the client does not wait.
      const unblock = (id: string): Promise<void> =>
        group.until(':1', 'master', 'CLIENT', 'UNBLOCK', id.slice(1));
      const heard = await heardAfter(group, 'master', 'CLIENT ID\r\nWAIT 5 0\r\n', unblock, '\r\n:');
      expect(heard).toMatch(/^\r\n:\d\r\n$/);
    }
  });
});
