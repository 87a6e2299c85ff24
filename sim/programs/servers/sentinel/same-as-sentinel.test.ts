/** Sentinels answer and act as real ones do. These tests mostly wait, so they run at the same time. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { missing } from '../redis/testing/both-servers.test-support.ts';
import type { Kind } from '../redis/testing/group.test-support.ts';
import { expectFailover, groupOf, soon } from './group.test-support.ts';

// Sentinels print what happens.
beforeAll(() => void vi.spyOn(console, 'log').mockReturnValue());
afterAll(() => void vi.restoreAllMocks());

const simulated: readonly Kind[] = ['simulated', 'simulated', 'simulated'];

test.concurrent('a master that is gone is replaced', (context) =>
  expectFailover(context, { servers: 'simulated', sentinels: simulated }));

/** Times, and what depends on them, are left out. */
const comparable = (answer: string): string =>
  answer
    .replaceAll(/\$\d+\r\n/g, '')
    .replaceAll(/((?:ping|time|refresh|message|offset|epoch|pending-commands|refcount)[\w-]*\r\n)\d+/g, '$1n')
    .replace(/\bid\r\n:\d+/, 'id');

const questions = [
  ...[
    'SENTINEL MASTERS',
    'SENTINEL MASTER mymaster',
    'SENTINEL REPLICAS mymaster',
    'SENTINEL SLAVES mymaster',
  ],
  ...['SENTINEL GET-MASTER-ADDR-BY-NAME mymaster', 'SENTINEL GET-MASTER-ADDR-BY-NAME other', 'ROLE', 'HELLO'],
  ...['SENTINEL CKQUORUM mymaster', 'SENTINEL MASTER other', 'SENTINEL REPLICAS other', 'SENTINEL MASTER'],
  ...[
    'SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 0 *',
    'SENTINEL MYID',
    'GET a',
    'SENTINEL NOTHING',
    'PING',
  ],
  ...['SENTINEL SET mymaster quorum 0', 'SENTINEL SET mymaster quorum 9', 'SENTINEL CKQUORUM mymaster'],
  ...['SENTINEL SET mymaster nothing 9', 'SENTINEL SET mymaster quorum 2', 'PUBLISH news x', 'SELECT 1'],
  ...[
    'SENTINEL MONITOR two 127.0.0.1 1 0',
    'SENTINEL MONITOR two nowhere.invalid 1 1',
    'SENTINEL PENDING-SCRIPTS',
  ],
  ...['SENTINEL MONITOR mymaster 127.0.0.1 1 1', 'SENTINEL FAILOVER other', 'SENTINEL RESET nothing*'],
  ...['SENTINEL REMOVE other', 'SENTINEL FLUSHCONFIG'],
];

test.skipIf(missing !== null).concurrent('a Sentinel answers as a real one', async (context) => {
  // On a busy machine, no server may seem to be down.
  const settings = { ...soon, 'down-after-milliseconds': '60000' };
  const answers = async (kind: Kind): Promise<readonly string[]> => {
    const group = await groupOf(context, { servers: 'real', sentinels: [kind, kind, kind], settings });
    const all: string[] = [];
    for (const question of questions)
      all.push(`${question}\n${comparable(await group.ask('sentinel0', ...question.split(' ')))}`);
    return all;
  };
  const [ours, real] = await Promise.all([answers('simulated'), answers('real')]);
  expect(ours).toEqual(real);
});

test.concurrent('restarts forget neither who the master is, nor whom a replica follows', async (context) => {
  const group = await groupOf(context, { servers: 'simulated', sentinels: simulated });
  await group.stop('first');
  for (const name of ['sentinel0', 'sentinel1', 'sentinel2'])
    await group.until('@replica1', name, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
  // The epoch is above 1 if an election had no winner.
  const epochIn = (state: string): number => Number(/config-epoch\r\n\$\d+\r\n(\d+)/.exec(state)?.[1]);
  const epoch = epochIn(await group.ask('sentinel0', 'SENTINEL', 'MASTER', 'mymaster'));
  expect(epoch).toBeGreaterThanOrEqual(1);
  await group.stop('sentinel0');
  // The settings still name the first master.
  await group.startSentinel('sentinel0', 'simulated', 'first', soon);
  const state = await group.ask('sentinel0', 'SENTINEL', 'MASTER', 'mymaster');
  expect(state).toContain('@replica1');
  expect(epochIn(state)).toBe(epoch);
  expect(state).toMatch(/num-other-sentinels\r\n\$1\r\n2/);
  // The promoted replica was started as a replica, and is a master after a restart.
  const port = group.portOf('replica1');
  await group.stop('replica1');
  await group.start('replica1', 'simulated', ['--replicaof', '127.0.0.1 @first'], port);
  expect(await group.ask('replica1', 'ROLE')).toContain('master');
});
