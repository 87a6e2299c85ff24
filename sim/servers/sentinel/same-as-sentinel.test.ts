/** Sentinels answer, tell and act as real ones do, and both understand each other. */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { missing } from '../redis/testing/both-servers.test-support.ts';
import { Group } from '../redis/testing/group.test-support.ts';
import type { Kind } from '../redis/testing/group.test-support.ts';

// Sentinels print what happens.
beforeAll(() => void vi.spyOn(console, 'log').mockReturnValue());
afterAll(() => void vi.restoreAllMocks());

const groups: Group[] = [];
afterEach(async () => {
  for (const group of groups.splice(0)) await group.end();
});

const soon = { 'down-after-milliseconds': '1500', 'failover-timeout': '6000' };

/** A master, its replicas and three Sentinels that know each other. */
async function groupOf(servers: Kind, sentinels: readonly Kind[], replicas = 1): Promise<Group> {
  const group = new Group();
  groups.push(group);
  await group.start('first', servers);
  for (let i = 1; i <= replicas; i += 1)
    await group.start(`replica${i}`, servers, ['--replicaof', '127.0.0.1 @first']);
  await group.until(`connected_slaves:${replicas}`, 'first', 'INFO', 'replication');
  for (const [i, kind] of sentinels.entries()) await group.startSentinel(`sentinel${i}`, kind, 'first', soon);
  for (const i of sentinels.keys()) {
    await group.until(`slaves=${replicas},sentinels=${sentinels.length}`, `sentinel${i}`, 'INFO', 'sentinel');
    await group.until('master-link-status\r\n$2\r\nok', `sentinel${i}`, 'SENTINEL', 'REPLICAS', 'mymaster');
  }
  return group;
}

const mixes: readonly (readonly [servers: Kind, sentinels: readonly Kind[]])[] = [
  ['simulated', ['simulated', 'simulated', 'simulated']],
  ['simulated', ['real', 'real', 'real']],
  ['real', ['simulated', 'simulated', 'simulated']],
  ['simulated', ['real', 'simulated', 'simulated']],
  ['real', ['simulated', 'real', 'real']],
];

describe.skipIf(missing !== null)('a master that is gone is replaced', () => {
  test.each(mixes)(
    '%s servers, Sentinels: %s',
    async (servers, sentinels) => {
      const group = await groupOf(servers, sentinels);
      await group.ask('first', 'SET', 'a', '1');
      await group.until('1', 'replica1', 'GET', 'a');
      await group.stop('first');
      for (const i of sentinels.keys())
        await group.until('@replica1', `sentinel${i}`, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
      expect(await group.ask('replica1', 'SET', 'a', '2')).toBe('+OK\r\n');
    },
    40_000,
  );
});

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

test.skipIf(missing !== null)(
  'a Sentinel answers as a real one',
  async () => {
    const answers = async (kind: Kind): Promise<readonly string[]> => {
      const group = await groupOf('real', [kind, kind, kind]);
      const all: string[] = [];
      for (const question of questions)
        all.push(`${question}\n${comparable(await group.ask('sentinel0', ...question.split(' ')))}`);
      return all;
    };
    expect(await answers('simulated')).toEqual(await answers('real'));
  },
  60_000,
);

test.skipIf(missing !== null)(
  'the old master comes back as a replica without its own writes, and Sentinels tell the same as real ones',
  async () => {
    const eventsOf = async (kind: Kind): Promise<readonly string[]> => {
      const group = await groupOf('simulated', [kind, kind, kind], 2);
      const all = [0, 1, 2].map((i) => group.listen(`sentinel${i}`));
      await group.stop('first');
      const found = async (): Promise<string> => {
        const answer = await group.ask('sentinel0', 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
        return /@(\w+)/.exec(answer)![1]!;
      };
      while ((await found()) === 'first') await sleep(50);
      const master = await found();
      await group.start('first', 'simulated', [], group.portOf('first'));
      await group.ask('first', 'SET', 'own', '1');
      await group.ask(master, 'SET', 'common', '1');
      await group.until('link_status:up', 'first', 'INFO', 'replication');
      expect(await group.ask('first', 'MGET', 'own', 'common')).toBe('*2\r\n$-1\r\n$1\r\n1\r\n');
      // Either replica may be chosen, and each Sentinel may lead.
      const other = master === 'replica1' ? 'replica2' : 'replica1';
      const format = (): readonly string[] => all.flatMap(({ heard }) => heard);
      while (!format().some((text) => text.endsWith('role is slave'))) await sleep(50);
      // Whether Sentinels seem to be down for a moment depends on the load of the machine.
      const events = format().filter((text) => !/^[+-]sdown sentinel/.test(text));
      const general = events.map((text) =>
        text
          .replaceAll(`@${master}`, '@new')
          .replaceAll(`@${other}`, '@other')
          .replace(/#quorum.*/, ''),
      );
      return [...new Set(general.map((text) => text.replace(/@sentinel\d/, '@sentinel')))].sort();
    };
    const [ours, real] = await Promise.all([eventsOf('simulated'), eventsOf('real')]);
    expect(ours).toContain('+switch-master mymaster 127.0.0.1 @first 127.0.0.1 @new');
    expect(ours).toEqual(real);
  },
  90_000,
);

test('restarts forget neither who the master is, nor whom a replica follows', async () => {
  const group = await groupOf('simulated', ['simulated', 'simulated', 'simulated']);
  await group.stop('first');
  for (const name of ['sentinel0', 'sentinel1', 'sentinel2'])
    await group.until('@replica1', name, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
  const epoch = /config-epoch\r\n\$1\r\n1/;
  expect(await group.ask('sentinel0', 'SENTINEL', 'MASTER', 'mymaster')).toMatch(epoch);
  await group.stop('sentinel0');
  // The settings still name the first master.
  await group.startSentinel('sentinel0', 'simulated', 'first', soon);
  const state = await group.ask('sentinel0', 'SENTINEL', 'MASTER', 'mymaster');
  expect(state).toContain('@replica1');
  expect(state).toMatch(epoch);
  expect(state).toMatch(/num-other-sentinels\r\n\$1\r\n2/);
  // The promoted replica was started as a replica, and is a master after a restart.
  const port = group.portOf('replica1');
  await group.stop('replica1');
  await group.start('replica1', 'simulated', ['--replicaof', '127.0.0.1 @first'], port);
  expect(await group.ask('replica1', 'ROLE')).toContain('master');
}, 40_000);
