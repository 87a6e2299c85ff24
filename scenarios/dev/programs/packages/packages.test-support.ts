import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { linesOnNode } from '../../../../sim/guest/same-as-node.test-support.ts';
import { folder, otherHosts, runProgram } from './worlds.ts';

/**
 * The output of programs that need other hosts, as recorded with real ones. The other programs also run on
 * Node.
 */
const printed: { readonly [program: string]: readonly string[] } = {
  bullmq: [
    'urgent to bob',
    'later to ann',
    'fails twice to eve',
    "[ [ 'fails twice', 3 ], [ 'later', 1 ], [ 'urgent', 1 ] ]",
    "[ 'child 1 to child 1', 'child 2 to child 2' ]",
    '2 { completed: 8, failed: 0, waiting: 0, delayed: 0, active: 0 }',
  ],
  'bullmq-sandboxed': [
    'works { width: 320, isChild: true }',
    "50 1 [ 'attempt 0' ]",
    'throws not an image',
    "50 2 [ 'attempt 0', 'attempt 1' ]",
    'exits once { width: 320, isChild: true }',
    "50 2 [ 'attempt 0', 'attempt 1' ]",
    '{ completed: 2, failed: 1 }',
  ],
  'bullmq-threads': [
    'plain [{"width":320,"isMainThread":false},50,["attempt 0"]]',
    'fails once [{"width":320,"isMainThread":false},50,["attempt 0","attempt 1"]]',
    'exits ["Unexpected exit code: 3 signal: null",0,["attempt 0"]]',
    'after [{"width":320,"isMainThread":false},50,["attempt 0"]]',
    'closed',
  ],
  ioredis: [
    'warm 60 null',
    "{ user: 'ann', visits: '3' }",
    "[ 'bob', '20.5', 'eve', '15' ]",
    '[ [ null, 1 ], [ null, null ], [ null, 2 ] ]',
    '[ [ null, 3 ], [ null, 4 ] ]',
    '1 0 -1',
    "[ 'news.*', 'news.today', 'hello ü' ]",
    "[ 'jobs', 'first' ] null",
    '[["events",[["1-1",["kind","paid"]]]]] [["events",[["1-2",["kind","sent"]]]]]',
    '1 1',
    "[ 'shop:scores', 'shop:session' ]",
    'ReplyError WRONGTYPE Operation against a key holding the wrong kind of value',
  ],
  'node-redis': [
    "1 { name: 'Zoë', age: '31' }",
    "[ { value: 'y', score: 1 }, { value: 'x', score: 1.5 } ] 1.5",
    "2 [ 'p', 'q' ]",
    '[ 2, 7 ]',
    "[ 'k', 'v', 7 ]",
    "[ 'WatchError', 'fulfilled' ] 6",
    'hello',
    '[{"name":"log","messages":[{"id":"1-1","message":{"line":"first"}}]}]',
    "[ 'a', 'log', 'scores', 'set', 'user' ]",
    'WRONGTYPE Operation against a key holding the wrong kind of value',
  ],
  pg: [
    '[ { balance: 105 } ]',
    '23514 accounts_balance_check',
    'others see { balance: 100 }',
    'locked rows [ { id: 1 }, { id: 3 } ]',
    'after the lock [ { balance: 111 } ]',
    "[ '40P01', 'done' ]",
    'heard news hello',
  ],
  'pg-random': ['100 true', '7 0', 'true [ 1, 2, 3 ] true', '4'],
  redlock: [
    "[ 'ann false', 'bob false' ] [ 1, 1 ]",
    'ExecutionError The operation was unable to achieve a quorum during its retry window.',
    "[ 'b' ]",
    'ExecutionError',
  ],
};

const committed = readFileSync(new URL('../../golden/packages.txt', import.meta.url), 'utf8').split('\n');

interface Run {
  readonly hash: string;
  readonly lines: readonly string[];
  readonly violations: readonly string[];
}

async function runOf(name: string): Promise<Run> {
  const lines: string[] = [];
  const listener = {
    printed: ({ text }: { text?: unknown }, { node }: { node: number }) => {
      if (node === 0) lines.push(String(text));
    },
  };
  const { findings, hash } = await runProgram(name, { listener });
  return { hash, lines, violations: findings.map(({ message }) => message) };
}

const firstRuns = new Map<string, Run>();

async function firstRunOf(name: string): Promise<Run> {
  if (!firstRuns.has(name)) firstRuns.set(name, await runOf(name));
  return firstRuns.get(name)!;
}

export async function expectSameAsOnNode(name: string): Promise<void> {
  const { hash, lines, violations } = await firstRunOf(name);
  expect(violations).toEqual([]);
  expect(lines).toEqual(name in otherHosts ? printed[name] : linesOnNode(folder, `${name}.mjs`));
  // If the difference is intended, or a package is newer: `npm run golden -- --renew`.
  expect(committed).toContain(`${name} ${hash}`);
}

/** Runs these programs again, in this order. */
export async function expectSameAgain(names: readonly string[]): Promise<void> {
  for (const name of names.toSorted()) await firstRunOf(name);
  for (const name of names) expect([name, await runOf(name)]).toEqual([name, await firstRunOf(name)]);
}

/** `npm test` leaves out these programs: they are slow, and other tests use the same parts of Node. */
export const slow: readonly string[] = [
  'axios',
  'bullmq-sandboxed',
  'bullmq-threads',
  'cluster',
  'execa',
  'express-files',
  'fastify',
  'forms',
  'grpc',
  'http2',
  'mqtt',
  'node-redis',
  'pg',
  'pino-to-a-file',
  'pg-random',
  'piscina',
  'proper-lockfile',
  'pubsub',
  'rxjs',
  'socket-io',
  'undici',
  'workerpool',
  'workerpool-threads',
];
