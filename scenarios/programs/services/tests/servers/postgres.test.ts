import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../../../../../sim/programs/harness.test-support.ts';
import {
  atEnd,
  exactly,
  inMacrotask,
  lostUpdates,
  postgres,
  runSeed,
  scenario,
  services,
} from '../../../../backends/index.ts';
import type { Property } from '../../../../backends/index.ts';
import { bank, messagesOf } from './postgres.test-support.ts';

test('the state of the database has its rows, the newest first', async () => {
  const { views } = await inMacrotask(() => runSeed(bank('careful'), 1, { until: 300, dump: [0] }));
  const { holds } = views![0]!.state as { holds: readonly string[] };
  expect(holds[0]).toMatch(/^accounts: \{"id":1,"balance":\d+\}$/);
  expect(holds.slice(1, 3)).toEqual([
    expect.stringMatching(/^entries: \{"id":(\d+),"account":1,"balance":\d+\}$/),
    expect.stringMatching(/^entries: /),
  ]);
});

test('an idle listener hears a NOTIFY that writes nothing, also on the first connection', async () => {
  expect(await messagesOf(bank('listening', [], [atEnd('paymentIsHeard')]))).toEqual(['heard: paid']);
});

test('a statement whose client has gone still counts as a part of its open transaction', async () => {
  const states: boolean[] = [];
  const watch: Property['watch'] = () => ({
    on: { statementRan: (ran) => void states.push(ran.inTransaction) },
  });
  await messagesOf(bank('leaving', [], [{ ...lostUpdates(), watch }]));
  expect(states).toEqual([true, true, true]);
});

test('the timeline of a lost update has all its steps, with the lines of the program', async () => {
  // The first transaction commits only when the second one has read, and waits for its lock.
  const run = exactly(bank('overwriting-slowly', [], [lostUpdates()]), {
    servers: 1,
    untilMs: 1_000,
    operations: [100, 200].map((atMs, i) => ({
      atMs,
      client: `client-${i + 1}`,
      op: { f: 'pay', account: 1, amount: 5 + i },
    })),
  });
  const { timeline = [] } = await inMacrotask(() => runSeed(run, 1));
  const told = timeline.filter(({ rule, text }) => rule === 'conflict' || text.includes('began for'));
  expect(
    told.map(
      ({ text, place }) =>
        `${/(began|answered) .*?(client-\d).*?: (\w+)/.exec(text)!.slice(1).join(' ')} ${place}`,
    ),
  ).toEqual([
    'answered client-1 SELECT overwriting-slowly.ts:12',
    'answered client-1 UPDATE overwriting-slowly.ts:14',
    'answered client-2 SELECT overwriting-slowly.ts:12',
    'began client-2 UPDATE overwriting-slowly.ts:14',
    'answered client-1 COMMIT overwriting-slowly.ts:18',
    'answered client-2 UPDATE overwriting-slowly.ts:14',
  ]);
  expect(told[3]!.text).toContain("had to wait for a lock of client-1's connection 1");
  expect(told[5]!.text).toContain("client-1's connection 1 committed a change to the same table");
  expect(timeline.filter(({ decides }) => decides === true)).toEqual([]);
});

test('a mistake in the schema is reported with the name of its file', async () => {
  const from = folderWith({ 'wrong.sql': 'INSERT INTO b VALUES (1);' });
  const process = services({ db: postgres({ schema: join(from, 'wrong.sql') }) });
  const world = scenario({ name: 'wrong', durationMs: 100, process, properties: [] });
  await expect(inMacrotask(() => runSeed(world, 1))).rejects.toThrow('wrong.sql, line 1: ');
});
