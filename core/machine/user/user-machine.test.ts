import { describe, expect, test } from 'vitest';
import { stateMachine } from '../../host/state-machine.ts';
import { levels } from '../../level.ts';
import { usualSizes } from '../../sizes.ts';
import type { KeyChange } from '../change.ts';
import { machineOfSizes } from '../machine.ts';
import type { Commands, Queries, StateMachine, Store } from './definition.ts';
import { idOf } from './versions.ts';
import { valuesOf } from './store.ts';

/** One replica's machine, with an open session. It runs each command itself, as in a log of format 5. */
function benchOf(own: StateMachine, sizes = {}) {
  const machine = machineOfSizes({ ...usualSizes, ...sizes }, 0, undefined, { stateMachine: own });
  const changes: KeyChange[] = [];
  const none = () => {};
  const effects = {
    arm: none,
    disarm: none,
    answer: none,
    observe: none,
    changed: (one: KeyChange) => changes.push(one),
  };
  let index = 0;
  const apply = (command: object) =>
    machine.apply(++index, machine.decode(machine.encode(command)), effects).reply?.value;
  const ask = (op: object, number = index) =>
    apply({ kind: 'request', session: 1, number, floor: 0, ranges: [], op }) as Record<string, unknown>;
  apply({ kind: 'open', client: 1, nonce: 1, ttlUs: 30_000_000 });
  const first = own.previous ?? own;
  apply({ kind: 'useMachine', ...idOf(first), isUpgrade: false });
  const command = (name: string, args?: unknown, more = {}, number?: number) =>
    ask({ f: 'command', machine: own.name, name, args: JSON.stringify(args), ...more }, number);
  const query = (name: string) => machine.read({ f: 'query', machine: own.name, name });
  return {
    machine,
    changes,
    effects,
    apply,
    ask,
    command,
    query,
    keys: () => valuesOf(machine.user!().registers),
  };
}

const bench = (commands: Commands, queries: Queries = {}, sizes = {}) =>
  benchOf(stateMachine({ name: 'm', commands, queries }), sizes);
const put = (store: Store, entries: object) =>
  Object.entries(entries).forEach(([key, value]) => store.put(key, value));

describe('a command', () => {
  test('is applied once, and a retry with another stamp gets the first result', () => {
    const { command, keys } = bench({
      add: (store, _, { now }) => (store.put('n', (store.get('n') ?? 0) + 1), now),
    });
    expect(command('add', 0, { timeMs: 5 }, 1)).toEqual({ value: '5' });
    expect(command('add', 0, { timeMs: 9 }, 1)).toEqual({ value: '5' });
    expect(keys()).toEqual({ n: 1 });
  });

  test.each([
    [Object.assign(new RangeError('no'), { code: 7 }), { name: 'RangeError', message: 'no', code: '7' }],
    ['text', { name: 'Error', message: 'text' }],
    [undefined, { name: 'Error', message: 'undefined' }],
    [
      Object.defineProperty(new Error('no'), 'code', { get: () => JSON.parse('') }),
      { name: 'Error', message: 'no' },
    ],
    [Object.create(null), { name: 'Error', message: 'an object that is no Error' }],
  ])('that throws %o changes nothing', (thrown, error) => {
    const { command, keys, changes } = bench({
      fail(store) {
        store.put('a', 1);
        throw thrown;
      },
    });
    expect(command('fail')).toEqual({ error: 'THREW', ...error });
    expect([keys(), changes]).toEqual([{}, []]);
  });

  test('leaves the same digest whatever text its error has', () => {
    const digests = ['of Node 26', 'of Node 28'].map((text) => {
      const { command, machine } = bench({ fail: () => JSON.parse(text) });
      command('fail');
      return machine.digest();
    });
    expect(digests[0]).toBe(digests[1]);
  });

  test.each(['put', 'transfer', 'close', 'constructor', '__proto__', 'größe ✓'])(
    'may be called %s',
    (name) => {
      expect(bench(Object.fromEntries([[name, () => 1]])).command(name)).toEqual({ value: '1' });
    },
  );

  test('that the machine lacks is refused, also if every object has such a method', () => {
    expect(bench({}).command('toString')).toEqual({
      error: 'UNKNOWN_FUNCTION',
      name: 'toString',
      version: 1,
    });
  });

  test('does not run under a stale guard', () => {
    const { command, keys } = bench({ put });
    expect(command('put', { a: 1 }, { guard: { lock: 'l', token: 3 } })).toMatchObject({
      error: 'STALE_TOKEN',
    });
    expect(keys()).toEqual({});
  });

  test('never sees the time go back, and gets random numbers from its seed', () => {
    const { command } = bench({ look: (_, __, { now, random }) => [now, random(), random()] });
    const look = (timeMs: number, seed: number) =>
      JSON.parse(command('look', 0, { timeMs, seed })['value'] as string);
    const [now, one, other] = look(100, 7);
    expect(look(40, 7)).toEqual([100, one, other]);
    expect(look(now, 8)).not.toContain(one);
    expect([one, other].filter((drawn) => drawn >= 0 && drawn < 1 && one !== other)).toHaveLength(2);
  });

  test.each([
    ['KEY_TOO_LONG', { ['k'.repeat(300)]: 1 }, {}],
    ['VALUE_TOO_LARGE', { b: ['x'.repeat(200_000)] }, {}],
    ['TOO_MANY_KEYS', { b: 1, c: 1 }, { keys: 2 }],
    ['WRITES_TOO_LARGE', { b: 'x'.repeat(100) }, { commandWriteBytes: 150 }],
  ])('is refused as a whole with %s', (error, entries, sizes) => {
    const { command, keys } = bench({ put }, {}, sizes);
    expect(command('put', { a: 1, ...entries })).toMatchObject({ error });
    expect(keys()).toEqual({});
  });

  test('may replace a key in a full group, and its result has a limit', () => {
    const move = (store: Store, key: string) => (store.put(key, 1), store.delete('a'), key);
    const { command, keys } = bench({ put, move }, {}, { keys: 1, resultUnits: 5 });
    command('put', { a: 1 });
    expect(command('move', 'long')).toMatchObject({ error: 'RESULT_TOO_LARGE' });
    command('move', 'b');
    expect(keys()).toEqual({ b: 1 });
  });
});

describe('the store', () => {
  const values = {
    text: '{"a":1}',
    whole: -3,
    fraction: 0.1,
    yes: true,
    none: null,
    list: [1, { a: '\ud800' }],
  };

  test('keeps each kind of value through a snapshot, and shows clients JSON only for the others', () => {
    const own = stateMachine({ name: 'm', commands: { put } });
    const { command, machine, changes, effects } = benchOf(own, { pageKeys: 2 });
    command('put', values);
    const restored = benchOf(own).machine;
    restored.restore(machine.snapshot(), effects);
    expect(valuesOf(restored.user!().registers)).toEqual(values);
    expect([restored.digest(), restored.level!()]).toEqual([machine.digest(), levels.userMachines]);
    expect(changes.map((one) => 'value' in one && one.value).slice(0, 3)).toEqual(['{"a":1}', -3, '0.1']);
    expect(new Set(changes.map(({ index }) => index)).size).toBe(1);
  });

  const cycle: { self?: unknown } = {};
  cycle.self = cycle;
  test.each([
    [NaN, 'is NaN'],
    [undefined, 'is undefined'],
    [{ at: new Date(0) }, 'has an instance of Date at .at'],
    [[1, 2n], 'has a bigint at [1]'],
    [cycle, 'has more than 64 levels or a cycle at .self.self'],
  ])('refuses %o', (value, words) => {
    const { command } = bench({ bad: (store) => store.put('k', value) });
    expect(command('bad')['message']).toContain(`the value of "k" ${words}`);
  });

  test('lists the writes of the command among the other keys', () => {
    const { command } = bench({
      put,
      look(store, options) {
        put(store, { 'p/2': 'new', 'p/4': 'changed', q: 0 });
        store.delete('p/1');
        return store.list('p/', options).map(({ key, value }) => `${key}=${value}`);
      },
    });
    command('put', { a: 0, 'p/1': 1, 'p/3': 3, 'p/4': 4, 'p/5': 5, z: 0 });
    const look = (options: object) => JSON.parse(command('look', options)['value'] as string);
    expect(look({})).toEqual(['p/2=new', 'p/3=3', 'p/4=changed', 'p/5=5']);
    expect(look({ after: 'p/2', limit: 2 })).toEqual(['p/3=3', 'p/4=changed']);
  });

  test('gives copies, and lets no query write', () => {
    const { command, query, keys } = bench(
      { put, push: (store) => store.get('list').push(2) },
      { write: (store) => (store as Store).put('a', 1) },
    );
    command('put', { list: [1] });
    command('push');
    expect(query('write')).toMatchObject({ message: 'only a command may call store.put().' });
    expect(keys()).toEqual({ list: [1] });
  });
});

describe('the version', () => {
  const previous = stateMachine({ name: 'm', commands: { which: () => 1 } });
  const second = stateMachine({ name: 'm', version: 2, previous, commands: { which: () => 2 } });

  test('changes only with an upgrade, and never back', () => {
    const { apply, command } = benchOf(second);
    const after = (machine: StateMachine, isUpgrade: boolean) => {
      apply({ kind: 'useMachine', ...idOf(machine), isUpgrade });
      return command('which')['value'];
    };
    expect([after(second, false), after(second, true), after(previous, true)]).toEqual(['1', '2', '2']);
  });

  test('that a replica lacks stops it, in the log and in a snapshot', () => {
    const edited = stateMachine({ name: 'm', commands: { which: () => 3 } });
    const { apply, machine, effects } = benchOf(edited);
    expect(() => apply({ kind: 'useMachine', ...idOf(second), isUpgrade: true })).toThrow(
      /^OTHER_MACHINE: .* Start it with version 2/,
    );
    expect(() => machine.restore(benchOf(previous).machine.snapshot(), effects)).toThrow(
      `give version 1 fingerprint: '${previous.fingerprint}'`,
    );
  });
});
