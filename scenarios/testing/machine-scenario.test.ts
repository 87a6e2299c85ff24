import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { stateMachine, type Commands, type StateMachineSpec, type Store } from '../../core/host/index.ts';
import { raftRules } from '../../core/raft/rules.ts';
import type { Handlers } from '../../properties/property.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import type { PlannedCall } from '../machine/planned-calls.ts';
import { replica } from '../replica/replica-system.ts';
import { machineScenario } from './machine-scenario.ts';

declare const Temporal: { Now: { plainDateISO(zone: string): unknown } };

const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

function firstFailure(tried: Scenario, count = 10) {
  for (const seed of seeds(count)) {
    const result = runSeed(tried, seed);
    if (result.findings.length > 0) return { ...result, finding: result.findings[0]! };
  }
  return undefined;
}

/** Each function takes a number from 0 to 3. */
function scenarioOf(commands: Commands, more: Partial<StateMachineSpec> = {}): Scenario {
  const machine = stateMachine({ name: 'm', commands, ...more });
  const names = Object.keys({ ...commands, ...more.queries });
  return machineScenario(machine, Object.fromEntries(names.map((name) => [name, fc.nat(3)])));
}

const add = (store: Store<number>, n: number) => store.put('sum', (store.get('sum') ?? 0) + n);

test('a correct machine passes, also with time, random numbers, errors and a harmless look at the clock', () => {
  const started: number[] = [];
  const correct = scenarioOf(
    {
      add,
      stamp: (store, n, { now, random }) => (store.put(`k${n}`, { now, drawn: random() }), random()),
      refuse(store, n) {
        started.push(Date.now(), Math.random());
        store.put('day', Date.parse('2027-01-05') + Date.parse('2027-01-05T09:00:00.000+01:00'));
        store.put('first', ['b', 'a'].sort((one, other) => one.localeCompare(other))[0]);
        // Only the leader runs it, so replicas need not agree on these.
        store.put('local', [new Date(0).getHours(), (1234.5).toLocaleString(), process.env['FEE'] ?? 0]);
        store.delete(`k${n}`);
        if (n === 0) throw new TypeError('on purpose');
      },
    },
    {
      queries: { all: (store) => store.list() },
      invariants: { grows: (store, { before }) => !(store.get('sum') < before.get('sum')) },
    },
  );
  const results = seeds(8).map((seed) => runSeed(correct, seed));
  expect(results.flatMap(({ findings, undecided }) => [...findings, ...undecided])).toEqual([]);
  expect(runSeed(correct, 1).hash).toBe(results[0]!.hash);
  expect(started).not.toEqual([]);
});

test('default seeds install snapshots, and read at followers', () => {
  const seen = new Set<string>();
  const listener: Handlers = {
    snapshotRestored: ({ from }) => void seen.add(`snapshot from ${from}`),
    readServed: ({ leading }) => void seen.add(`read at ${leading ? 'leader' : 'follower'}`),
  };
  const tried = scenarioOf({ add }, { queries: { sum: (store) => store.get('sum') } });
  for (const seed of seeds(8)) runSeed(tried, seed, { listener });
  expect([...seen].sort()).toEqual([
    'read at follower',
    'read at leader',
    'snapshot from disk',
    'snapshot from leader',
  ]);
});

test('a broken invariant shows the command, the keys, and the commands before it', () => {
  const { finding, timeline } = firstFailure(
    scenarioOf({ add }, { invariants: { small: (store) => store.get('sum') < 4 } }),
  )!;
  expect(finding).toMatchObject({
    property: 'small',
    details: [expect.stringMatching(/^sum: [1-3] → [4-6]$/)],
  });
  expect(finding.message).toMatch(/^add\(\d\) has broken the invariant small\.$/);
  expect(timeline!.length).toBeGreaterThan(1);
  for (const { text } of timeline!)
    expect(text).toMatch(/^ran add\(\d\) as entry \d+, which set sum = \d$|^A fault/);
});

test('an invariant that forgets its return is refused', () => {
  const invariants = { small: ((store: Store) => void (store.get('sum') === 4)) as never };
  expect(() => runSeed(scenarioOf({ add }, { invariants }), 1)).toThrow('this invariant returned undefined');
});

test('a command that forgets its put does not count as tested', () => {
  const { goalHits } = runSeed(scenarioOf({ add, forget: (store) => void store.get('sum') }), 1);
  expect(goalHits['add-took-effect']).toBeGreaterThan(0);
  expect(goalHits['forget-took-effect']).toBe(0);
});

describe('a function that is not deterministic', () => {
  const line = String.raw`at machine-scenario\.test\.ts:\d+`;

  test.each<[string, () => unknown]>([
    ['Date.now()', () => Math.floor(Date.now() / 86_400_000)],
    ['new Date()', () => new Date().getUTCFullYear()],
    ['performance.now()', () => performance.now()],
    ['Math.random()', () => Math.random() < 0.001],
    ['randomUUID()', () => crypto.randomUUID()],
    ['Temporal.Now.plainDateISO()', () => String(Temporal.Now.plainDateISO('UTC'))],
  ])('is named at its line: %s', (source, read) => {
    const tried = scenarioOf({ save: (store) => store.put('k', read()) });
    const { finding, hash } = firstFailure(tried, 1)!;
    expect(finding).toMatchObject({ property: 'machine-deterministic', rule: 'outside-input' });
    expect(finding.message).toMatch(new RegExp(`depends on ${RegExp.escape(source)} ${line}`));
    expect(runSeed(tried, 1).hash).toBe(hash);
  });

  test('is named if it leaves a promise behind', () => {
    const { finding } = firstFailure(
      scenarioOf({ late: (store) => void Promise.resolve().then(() => store.put('k', 1)) }),
      1,
    )!;
    expect(finding.message).toMatch(new RegExp(`waits for a promise \\(await, then\\) ${line}`));
  });

  test('shows the keys that differ if it counts outside the store', () => {
    let next = 0;
    const { findings } = firstFailure(scenarioOf({ open: (store) => store.put('id', next++) }), 1)!;
    expect(findings).toMatchObject([{ rule: 'outside-state', details: ['the key "id": first 0, then 1'] }]);
  });

  test('is found if it answers from a cache', () => {
    const cache = new Map<number, unknown>();
    const sum = (store: Pick<Store, 'get'>, n: number) => (
      cache.has(n) || cache.set(n, store.get('sum')),
      cache.get(n)
    );
    const { finding } = firstFailure(scenarioOf({ add }, { queries: { sum } }), 1)!;
    expect(finding.details).toEqual(['the keys that it read: first sum, then none']);
  });

  test('is found if another command changes its variable', () => {
    let fee = 0;
    const { findings } = firstFailure(
      scenarioOf({ setFee: (_, n) => void (fee = n), pay: (store) => add(store, fee) }),
      1,
    )!;
    expect(findings).toMatchObject([{ rule: 'outside-state', message: expect.stringMatching(/setFee|pay/) }]);
  });
});

test.each<[string, Commands[string]]>([
  ["Cannot read properties of undefined (reading 'name')", (store) => store.get('none').name],
  ['the value of "k" is NaN', (store) => store.put('k', store.get('none') + 1)],
  [
    'Maximum call stack size exceeded',
    () =>
      (function deeper(): number {
        return deeper() + 1;
      })(),
  ],
  ['the result of crash() is an instance of Map', () => new Map()],
])('an error that nobody has thrown on purpose is a violation: %s', (words, crash) => {
  const { finding } = firstFailure(scenarioOf({ crash }), 1)!;
  expect(finding).toMatchObject({ property: 'machine-no-crash', message: expect.stringContaining(words) });
});

test('the machine is the model that finds a stale read of the core', () => {
  const machine = stateMachine({
    name: 'm',
    commands: { add },
    queries: { sum: (store) => store.get('sum') },
  });
  const { spec } = machineScenario(machine, { add: fc.integer({ min: 1, max: 9 }) });
  const rules = { ...raftRules, mayServeRead: () => true };
  const stale = scenario({ ...spec!, process: replica({ machine, readsAt: 'any' }, { options: { rules } }) });
  expect(firstFailure(stale, 30)?.finding).toMatchObject({
    property: 'linearizable-m',
    message: expect.stringContaining('sum()'),
  });
});

describe('arguments', () => {
  const machine = stateMachine({
    name: 'm',
    commands: { move(_store, _args: { from: string; to: string }) {} },
  });
  const drawn = (move: fc.Arbitrary<{ from: string; to: string }>) =>
    seeds(10)
      .flatMap((seed) =>
        machineScenario(machine, { move })
          .plan(seed)
          .clients.flatMap(({ operations }) => operations),
      )
      .map(({ op }) => (op as PlannedCall).args as { from: string; to: string });

  test('are often equal, even if they are ids', () => {
    const all = drawn(fc.record({ from: fc.uuid(), to: fc.uuid() }));
    expect(all.filter(({ from, to }) => from === to).length).toBeGreaterThan(all.length / 10);
  });

  test('are never such as their arbitrary rules out', () => {
    const move = fc.record({ from: fc.constantFrom('a', 'b'), to: fc.constantFrom('b', 'c') });
    const pairs = drawn(move.filter(({ from, to }) => from !== to)).map(({ from, to }) => from + to);
    expect([...new Set(pairs)].sort()).toEqual(['ab', 'ac', 'bc']);
  });

  test('must be described', () => {
    expect(() => machineScenario(machine, {})).toThrow('needs an arbitrary for the argument of move');
    expect(() => machineScenario(machine, { mvoe: fc.nat() } as never)).toThrow('mvoe');
    expect(() => drawn(fc.date() as never)).toThrow('an instance of Date');
  });
});
