/** The leader of a group of one, whose entries wait for the disk until the test lets them commit. */
import { expect, test } from 'vitest';
import { stateMachine } from '../host/state-machine.ts';
import type { Commands, Store } from '../machine/user/definition.ts';
import { valuesOf } from '../machine/user/store.ts';
import { usualSizes } from '../sizes.ts';
import { Alone } from './alone.test-support.ts';
import type { ReplicaOptions } from './options.ts';

const add = (store: Store<number>, key = 'n') => (store.put(key, (store.get(key) ?? 0) + 1), store.get(key));

function leaderOf(commands: Commands = {}, options: ReplicaOptions = {}) {
  const runs: string[] = [];
  const counted = Object.entries({ add, first() {}, ...commands } as Commands).map(([name, one]) => [
    name,
    (...args: Parameters<typeof one>) => (runs.push(name), one(...args)),
  ]);
  const machine = stateMachine({ name: 'm', commands: Object.fromEntries(counted) });
  const alone = new Alone({ ...options, stateMachine: machine }).lead();
  const session = alone.open();
  let [last, attempt] = [0, 100];
  /** @returns a function that commits all, and gives the answer */
  const ask = (op: object, number = (last += 1)) => {
    const own = (attempt += 1);
    alone.request({ kind: 'request', session, number, floor: 0, ranges: [], op }, own);
    return () => {
      alone.settle();
      const answer = alone.sent.find((one) => 'attempt' in one && one.attempt === own);
      return (answer as { value: { value?: string; token?: number; error?: string } }).value;
    };
  };
  const call = (name: string, args?: unknown, more = {}, number?: number) =>
    ask({ f: 'command', machine: 'm', name, args: JSON.stringify(args), ...more }, number);
  call('first')();
  runs.length = 0;
  return { alone, ask, call, runs, keys: () => valuesOf(alone.replica.keys) };
}

test('commands see the writes of those that are not applied yet, and each runs once', () => {
  const { call, runs } = leaderOf({
    all: (store) =>
      store
        .list('')
        .map(({ key, value }) => key + value)
        .join(),
  });
  const answers = [call('add'), call('add'), call('add', 'a'), call('all')];
  expect(answers.map((one) => one().value)).toEqual(['1', '2', '1', '"a1,n2"']);
  expect(runs).toEqual(['add', 'add', 'add', 'all']);
});

test('a retry runs nothing, whether its first attempt is applied or not, and nor does a restart', () => {
  const { call, runs, alone, keys } = leaderOf();
  const early = [call('add', 'n', {}, 7), call('add', 'n', {}, 7)];
  expect([...early.map((one) => one()), call('add', 'n', {}, 7)()]).toEqual(Array(3).fill({ value: '1' }));
  alone.restart(alone.disk);
  alone.lead();
  expect([keys(), runs]).toEqual([{ n: 1 }, ['add']]);
});

test.each<[string, Commands[string], object, unknown]>([
  ['an absent key', (store) => store.get('p/2') ?? 0, { f: 'put', key: 'p/2', value: 5 }, 5],
  ['a key that is removed', (store) => store.get('p/1') ?? 0, { f: 'delete', key: 'p/1' }, 0],
  ['a listing that grows', (store) => store.list('p/').length, { f: 'put', key: 'p/9', value: 5 }, 3],
  ['a listing that shrinks', (store) => store.list('p/').length, { f: 'delete', key: 'p/3' }, 1],
  [
    'a listed value',
    (store) => store.list('p/', { limit: 1 })[0]?.value,
    { f: 'put', key: 'p/1', value: 5 },
    5,
  ],
])('a command that has read %s runs again under the same number', (_, read, write, expected) => {
  const { ask, call, runs } = leaderOf({ read });
  for (const key of ['p/1', 'p/3']) ask({ f: 'put', key, value: 1 })();
  ask(write);
  expect([call('read')(), runs]).toEqual([{ value: String(expected) }, ['read', 'read']]);
});

test('an error depends on the reads, too, and a write beyond a listing does not disturb it', () => {
  const { ask, call, runs } = leaderOf({
    need(store) {
      if (store.list('p/', { limit: 1 }).length === 0) throw new Error('none');
    },
  });
  ask({ f: 'put', key: 'p/1', value: 1 });
  expect(call('need')()).toEqual({});
  for (const key of ['p/2', 'q', 'a']) ask({ f: 'put', key, value: 1 });
  expect([call('need')(), runs.length]).toEqual([{}, 3]);
});

test('a guard counts when the entry is applied, and no command sees keys that were never together', () => {
  const seen: unknown[] = [];
  const { ask, call, keys, alone } = leaderOf({
    copy: (store) => store.put('copy', store.get('n') ?? 0),
    look: (store) => void seen.push([store.get('n') ?? 0, store.get('copy') ?? 0]),
  });
  const { token } = ask({ f: 'acquire', lock: 'l', holder: 'h', waitUs: 0 })();
  ask({ f: 'put', key: 'other', value: 1 });
  ask({ f: 'release', lock: 'l', holder: 'h', token });
  const guarded = call('add', 'n', { guard: { lock: 'l', token } });
  const commitOneWrite = () => alone.replica.synced(alone.disk.complete()!, null);
  commitOneWrite();
  call('copy');
  // The guard has failed now, and the entry that has copied its write is not applied yet.
  commitOneWrite();
  call('look')();
  expect([guarded().error, keys(), seen]).toEqual(['STALE_TOKEN', { other: 1, copy: 0 }, [[0, 0]]]);
});

test.each([1_000, 1])('with room for %i bytes of reads, no stream of writes starves a command', (bytes) => {
  const sizes = { ...usualSizes, commandReadBytes: bytes };
  const { ask, call, runs, alone } = leaderOf({ read: (store) => store.get('hot') }, { sizes });
  ask({ f: 'put', key: 'hot', value: 0 });
  const read = call('read');
  for (let value = 1; value < 20; value += 1) {
    ask({ f: 'put', key: 'hot', value });
    alone.replica.synced(alone.disk.complete()!, null);
  }
  expect(Number(read().value)).toBeLessThan(5);
  expect(runs).toHaveLength(2);
});

test('tokens rise with each command', () => {
  const { call } = leaderOf({ token: (_, __, { token }) => token });
  const tokens = [call('token'), call('token'), call('token')].map((one) => Number(one().value));
  expect(tokens).toEqual([0, 1, 2].map((more) => tokens[0]! + more));
});

test('a client cannot send an outcome of its own', () => {
  const { ask, keys } = leaderOf();
  const text = JSON.stringify([1, 0, { basis: 0, keys: [] }, [['n', 9]], {}, 0]);
  expect([ask({ f: 'outcome', name: 'add', text })(), keys()]).toEqual([{ error: 'BAD_COMMAND' }, {}]);
});

test('deleting too much is refused before it enters the log', () => {
  const sizes = { ...usualSizes, outcomeBytes: 200 };
  const { call } = leaderOf({ wipe: (store) => store.delete('k'.repeat(250)) }, { sizes });
  expect(call('wipe')()).toMatchObject({ error: 'WRITES_TOO_LARGE', limit: 200 });
});

test('after an upgrade, the commands of the older release leave the log, and the code may change', () => {
  let hasOlderMember = true;
  const memberHosts = {
    founders: '',
    met: () => [0],
    refusal: () => null,
    refusalOfLevel: (level: number) => (hasOlderMember && level > 5 ? ('MEMBER_TOO_OLD' as const) : null),
  };
  const { alone, call, keys } = leaderOf({}, { memberHosts });
  call('add')();
  expect([alone.replica.oldCommands, alone.replica.level]).toEqual(['left', 5]);
  const changed = { stateMachine: stateMachine({ name: 'm', commands: { add() {} } }) };
  expect(new Alone(changed, alone.disk.afterProcessCrash()).all('stopped')).toMatchObject([
    { code: 'OTHER_MACHINE' },
  ]);
  hasOlderMember = false;
  alone.restart(alone.disk);
  alone.lead().wait(200_000);
  expect([alone.replica.oldCommands, alone.replica.level, keys()]).toEqual(['gone', 6, { n: 1 }]);
  expect(valuesOf(new Alone(changed, alone.disk).lead().replica.keys)).toEqual({ n: 1 });
});
