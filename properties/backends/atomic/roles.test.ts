import { expect, test } from 'vitest';
import { areaOfKey } from './areas.ts';
import { step } from './outcomes.test-support.ts';
import { learnRoles } from './roles.ts';
import type { Step } from './steps.ts';

const select = (table: string) => step(0, `SELECT ${table}`, [], 0, { reads: [`db/${table}`] });
const write = (table: string) => step(0, `write ${table}`, [`db/${table}`], 0, { reads: [] });

/** A command that finds its keys, or misses them. Only a lookup leaves them as they are. */
function command(name: 'GET' | 'SET' | 'BLPOP', names: readonly string[], wasThere = true): Step {
  const isChanged = name !== 'GET';
  const keys = names.map((key) => ({
    key,
    area: areaOfKey('cache', key),
    wasThere,
    isThere: isChanged || wasThere,
    before: null,
    isChanged,
    isTemporary: false,
  }));
  const areas = keys.map(({ area }) => area);
  return step(0, name, isChanged ? areas : [], 0, {
    keys,
    server: 9,
    reads: areas,
    blocks: name === 'BLPOP',
  });
}

function rolesOf(requests: readonly Step[][], idle: readonly Step[] = [], job: readonly Step[] = []) {
  const seen = requests.map((steps, i) => ({ kind: String(i), steps, status: 200, isSafe: false }));
  return learnRoles(seen, idle, [job], { idle: [], routine: [], jobs: [] });
}

test('a key that is filled after a miss is a cache, unless a request changes it after a hit', () => {
  const fills = [command('GET', ['user:1'], false), select('users'), command('SET', ['user:1'], false)];
  expect(rolesOf([fills]).caches).toEqual(['cache/user:*']);
  expect(rolesOf([fills, [command('GET', ['user:1']), command('SET', ['user:1'])]]).caches).toEqual([]);
});

test('a polled table is a queue, unless requests look it up', () => {
  const job = [select('tasks'), write('tasks')];
  expect(rolesOf([[write('tasks')]], [select('tasks')], job).queues).toEqual(['db/tasks']);
  expect(rolesOf([[write('tasks')], [select('tasks')]], [select('tasks')], job).queues).toEqual([]);
});

test('the queue behind an outbox is a queue, too, and the work of its job is not', () => {
  const relay = [select('outbox'), command('SET', ['mq:1:wait', 'mq:1:events']), write('outbox')];
  const worker = [command('BLPOP', ['mq:1:wait']), write('points')];
  const { queues } = rolesOf([[write('outbox')]], [select('outbox')], [...relay, ...worker]);
  expect(queues.toSorted()).toEqual(['cache/mq:*:events', 'cache/mq:*:wait', 'db/outbox']);
});

test('a key for which an idle worker waits is a queue', () =>
  expect(rolesOf([[command('SET', ['jobs'])]], [command('BLPOP', ['jobs'])]).queues).toEqual(['cache/jobs']));

test('an audit log does not count as read, but the only store of events does', () => {
  const logged = ['orders', 'users', 'items'].map((table) => [write(table), write('events')]);
  expect(rolesOf([...logged, [select('events'), select('orders')]]).read).toEqual(['db/orders']);
  const sourced = Array.from({ length: 3 }, () => [select('events'), write('events')]);
  expect(rolesOf(sourced).read).toEqual(['db/events']);
});

test('a table of events whose rows requests change is no log', () => {
  const update = step(0, 'UPDATE events', ['db/events'], 0, { reads: ['db/events'] });
  const booking = Array.from({ length: 3 }, () => [update, write('bookings')]);
  expect(rolesOf(booking).read).toEqual(['db/events']);
});

test('a table that middleware writes is left out, unless a route updates it too', () => {
  const update = (name: string) => {
    const plain = step(0, name, ['db/users'], 0, { reads: ['db/users'] });
    return { ...plain, facts: { ...plain.facts, name: 'UPDATE' } };
  };
  const rolesWith = (...own: Step[]) => {
    const seen = [
      { kind: 'GET', steps: [update('touch')], status: 200, isSafe: true },
      { kind: 'POST', steps: [update('touch'), ...own], status: 200, isSafe: false },
    ];
    return learnRoles(seen, [], [], { idle: [], routine: [], jobs: [] });
  };
  expect(rolesWith(write('users')).incidental).toEqual(['db/users']);
  expect(rolesWith(update('pay'))).toMatchObject({ incidental: [], middleware: ['touch'] });
});

test('a list that several routes add to may be a queue, so it is a log only if a request shows it', () => {
  const set = command('SET', ['q']);
  const push = { ...set, reads: [], facts: { ...set.facts, action: 'appends' } } as const;
  const pushing = ['orders', 'users', 'items'].map((table) => [write(table), push]);
  expect(rolesOf(pushing).logs).toEqual([]);
  expect(rolesOf([...pushing, [command('GET', ['q'])]]).logs).toEqual(['cache/q']);
});

test.each([
  ['command', 'INCR n', true],
  ['command', 'DECR n', true],
  ['command', 'HINCRBY n a 1', true],
  ['statement', 'UPDATE t SET n = n + 1', true],
  ['statement', 'db.t.updateOne({}, {"$inc":{"n":1}})', true],
  ['command', 'SET n 1 NX', false],
  ['command', 'ZADD n 1 ann', false],
  ['statement', 'UPDATE t SET n = 1', false],
] as const)('only an increment makes a count: %s %s', (kind, text, isCount) => {
  const plain = step(0, text, ['db/n'], 0, { reads: ['db/n'] });
  const { unusedCounts } = rolesOf([[{ ...plain, facts: { ...plain.facts, kind } }]]);
  expect(unusedCounts).toEqual(isCount ? ['db/n'] : []);
});
