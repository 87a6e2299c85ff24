import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { listen } from '../listen.ts';
import { requestOf } from '../requests.ts';
import { RedisServer, redisMissing } from '../testing/real-redis.test-support.ts';
import { answersOf } from '../testing/raw-client.test-support.ts';

const missing = redisMissing();

let folder = '';
beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'append-only-'))));
afterAll(() => rmSync(folder, { recursive: true }));

const commands = (...lines: readonly string[]): readonly (readonly string[])[] =>
  lines.map((line) => line.match(/"[^"]*"|\S+/g)!.map((word) => word.replace(/^"|"$/g, '')));

/** The next start must still know the effect of each. */
const changes = commands(
  ...[
    'SET a 1 EX 100000',
    'SET gone 1 PX 1',
    // That key has expired when this wait is over.
    'BLPOP none 0.005',
    'INCR n',
    'INCRBYFLOAT f 0.1',
    'APPEND text abc',
    'SETRANGE text 5 z',
  ],
  ...['HSET h f 1 g 2', 'HINCRBYFLOAT h f 1.5', 'HDEL h g', 'EXPIRE h 100000', 'PERSIST h'],
  ...[
    'RPUSH l 1 2 3 4',
    'LPOP l',
    'BLPOP l 1',
    'LMOVE l l2 LEFT RIGHT',
    'SADD s 1 2 3',
    'SPOP s 2',
    'SCARD s',
  ],
  ...['ZADD z 1 a 2 b 3 c', 'ZPOPMIN z', 'BZPOPMAX z 1', 'ZINCRBY z 0.5 b'],
  ...['XADD x MAXLEN 2 * k 1', 'XADD x MAXLEN 2 * k 2', 'XADD x MAXLEN 2 * k 3', 'XGROUP CREATE x readers 0'],
  ...['XREADGROUP GROUP readers ann COUNT 1 STREAMS x >', 'RENAME text renamed', 'COPY renamed copied'],
  ...['MULTI', 'SET one 1', 'SET two 2', 'EXEC', 'SELECT 3', 'SET elsewhere yes', 'SELECT 0'],
  `EVAL "redis.call('SET', 'scripted', ARGV[1]) redis.call('DEL', 'one') return 1" 0 x`,
);
const questions = commands(
  ...[
    'MGET a gone n f renamed copied one two scripted',
    'EXPIRETIME a',
    'TTL h',
    'HGETALL h',
    'LRANGE l 0 -1',
  ],
  ...['LRANGE l2 0 -1', 'SMEMBERS s', 'ZRANGE z 0 -1 WITHSCORES', 'XRANGE x - +', 'XPENDING x readers'],
  ...['XINFO GROUPS x', 'DBSIZE', 'SELECT 3', 'GET elsewhere'],
);

/** Starts a server on the folder, sends commands, and stops it. */
const asked = (dir: string, ...all: (readonly string[])[][]): Promise<readonly string[]> =>
  answersWith(['--dir', dir, '--appendonly', 'yes'], all.flat());

async function answersWith(
  given: readonly string[],
  all: readonly (readonly string[])[],
): Promise<readonly string[]> {
  const server = await new Promise<ReturnType<typeof listen>>((resolve) => {
    const settings = ['--port', '0', '--bind', '127.0.0.1', ...given];
    const net = listen(settings, () => resolve(net));
  });
  try {
    return await answersOf((server.address() as AddressInfo).port, all);
  } finally {
    server.close();
  }
}

test('acknowledged writes survive a restart', async () => {
  const dir = join(folder, 'kept');
  const before = (await asked(dir, [...changes], [...questions])).slice(changes.length);
  expect(await asked(dir, [...questions])).toEqual(before);
});

test('a shorter file and a snapshot have the same data', async () => {
  const dir = join(folder, 'shorter');
  const both = await asked(dir, [...changes], [...questions], [['BGREWRITEAOF'], ['SAVE']]);
  const before = both.slice(changes.length, -2);
  expect(await asked(dir, [...questions])).toEqual(before);
  expect(await answersWith(['--dir', dir], questions)).toEqual(before);
});

test('a torn command at the end of the file is removed, and so is an incomplete transaction', async () => {
  const dir = join(folder, 'torn');
  await asked(dir, [['SET', 'a', '1']]);
  const path = join(dir, 'appendonly.aof');
  const { size } = statSync(path);
  appendFileSync(path, '*1\r\n$5\r\nMULTI\r\n*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n2\r\n*3\r\n$3\r\nSE');
  expect(await asked(dir, [['GET', 'a']])).toEqual(['$1\r\n1\r\n']);
  expect(statSync(path).size).toBe(size);
});

/** Texts between two commands, and the error of Redis. */
const damages = [
  ['\0'.repeat(40), 'Bad file format reading the append only file appendonly.aof'],
  ['SET a 2\r\n', 'Bad file format reading the append only file appendonly.aof'],
  ['*0\r\n', 'Bad file format reading the append only file appendonly.aof'],
  [requestOf(['SXT', 'a', '2']), "Unknown command 'SXT' reading the append only file appendonly.aof"],
] as const;

test('a file that is damaged before its end stops the server, with the words of the real Redis', () => {
  const printed = vi.spyOn(console, 'error').mockReturnValue();
  const exit = vi.spyOn(process, 'exit').mockImplementation((code) => {
    throw new Error(`ended with ${code}`);
  });
  try {
    for (const [i, [damage, error]] of damages.entries()) {
      const dir = join(folder, `damaged-${i}`);
      mkdirSync(dir);
      const set = requestOf(['SET', 'a', '1']);
      writeFileSync(join(dir, 'appendonly.aof'), set + damage + set);
      expect(() => listen(['--dir', dir, '--appendonly', 'yes'], () => undefined)).toThrow('ended with 1');
      const [message] = printed.mock.lastCall as [string];
      expect(message).toContain(error);
      if (missing !== null) continue;
      const settings = [
        '--port',
        '0',
        '--unixsocket',
        join(dir, 'socket'),
        '--dir',
        dir,
        '--appendonly',
        'yes',
      ];
      const { status, stdout } = spawnSync('redis-server', settings, { encoding: 'utf8' });
      expect([status, stdout]).toEqual([1, expect.stringContaining(message)]);
    }
  } finally {
    printed.mockRestore();
    exit.mockRestore();
  }
});

test.skipIf(missing !== null)('the real Redis can read the file, and has the same data', async () => {
  const dir = join(folder, 'read-by-redis');
  mkdirSync(dir);
  const before = (await asked(dir, [...changes], [...questions])).slice(changes.length);
  const real = await RedisServer.start(dir, ['--appendonly', 'yes']);
  try {
    expect(await answersOf(real.port, questions)).toEqual(before);
  } finally {
    await real.stop();
  }
});
