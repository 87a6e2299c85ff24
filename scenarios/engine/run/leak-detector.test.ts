import { createServer } from 'node:net';
import { describe, expect, test } from 'vitest';
import type { Ports, Process } from '../../../core/ports.ts';
import { property } from '../../../properties/fold.ts';
import { scenario } from '../author/define.ts';
import type { ClientProcess, Done, System } from '../author/scenario.ts';
import { runSeed } from '../run/run-seed.ts';
import { verifySeed } from '../run/verify-run.ts';

const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const nothing = (): void => {};

/** Two servers that greet each other. A server does `what` when it receives its first message. */
function greeting(what: () => unknown): (ports: Ports) => Process {
  return ({ node, servers, transport }) => ({
    start() {
      for (const to of servers) if (to !== node) transport.send(to, 'hello');
    },
    receive: () => void what(),
    wake() {},
  });
}

const calm = { lossPpm: 0 };
const run = (process: (ports: Ports) => Process) =>
  runSeed(scenario({ name: 'left', nodes: 2, durationMs: 100, process, properties: [], network: calm }), 1);

const goesOn: [string, () => unknown, RegExp][] = [
  ['a timer', () => setTimeout(nothing, 5), /left a timer running \(setTimeout/],
  ['an interval', () => setInterval(nothing, 5), /left a timer running/],
  ['an immediate', () => setImmediate(nothing), /left work for later \(setImmediate\)/],
  ['a tick', () => process.nextTick(nothing), /left work for later \(process\.nextTick\)/],
  ['a microtask', () => queueMicrotask(nothing), /left work for later \(queueMicrotask\)/],
  ['an await of a timer', () => void (async () => wait(5).then(nothing))(), /left a timer running/],
  ['an await of what is there', () => void (async () => (await null) ?? 1)(), /waits for a promise/],
  ['a promise with then', () => void Promise.resolve(1).then(nothing), /waits for a promise/],
  [
    'a rejection',
    () => void (async () => Promise.reject(new Error('lost')))(),
    /rejected promise without a handler: Error: lost/,
  ],
  ['a server', () => createServer().listen(0, '127.0.0.1').unref(), /left something open outside/],
];

describe('a handler that returns', () => {
  test.each(goesOn)('and leaves %s violates process-alive, with the line of code', (_name, what, words) => {
    const { findings } = run(greeting(what));
    expect(findings).toHaveLength(1);
    expect(findings[0]).toMatchObject({ property: 'process-alive', message: expect.stringMatching(words) });
    expect(findings[0]!.message).toContain('is not synchronous: receive() ');
    expect(findings[0]!.details?.join('\n')).toMatch(/leak-detector\.test\.ts:\d+/);
  });

  test.each<[string, () => unknown]>([
    ['made a promise that is settled', () => void Promise.resolve(1)],
    ['called an async function that had nothing to wait for', () => void (async () => 1)()],
    ['made a promise that nobody waits for yet', () => void new Promise(nothing)],
    ['cleared the timer that it set', () => clearTimeout(setTimeout(nothing, 5))],
    ['cleared its immediate', () => clearImmediate(setImmediate(nothing))],
    // eslint-disable-next-line no-console -- people look for mistakes like that
    ['printed', () => (console.log(), process.stdout.write(''))],
  ])('and %s has left nothing', (_name, what) => {
    expect(run(greeting(what)).findings).toEqual([]);
  });

  test('of a client, or a constructor, is named', () => {
    const later = (): void => void setTimeout(nothing, 5);
    const system = (client: (ports: Ports, done: Done) => Partial<ClientProcess>): System => ({
      name: 'echo',
      process: ({ transport }) => ({ receive: (from, m) => transport.send(from, m), wake() {} }),
      client: (ports, _, done) => ({ invoke() {}, receive() {}, wake() {}, ...client(ports, done) }),
    });
    const format = (system: System): string | undefined => {
      const workload = { draw: () => ({ mode: 'closed', operations: [{ waitUs: 5, op: {} }] }) as const };
      const spec = { name: 'left', nodes: 1, clients: 1, durationMs: 100, properties: [], network: calm };
      return runSeed(scenario({ ...spec, process: system, workload }), 1).findings[0]?.message;
    };
    expect(format(system(() => ({ invoke: later })))).toMatch(
      /^c0 is not synchronous: invoke\(\) left a timer/,
    );
    expect(format(system(() => (later(), {})))).toMatch(/^c0 is not synchronous: start\(\) left a timer/);
    const woken = ({ clock, timers }: Ports) => ({
      invoke: () => timers.set(3, clock.monotonicUs() + 5),
      wake: later,
    });
    expect(format(system(woken))).toMatch(/^c0 is not synchronous: wake\(\) left a timer/);
  });

  test('a promise is reported with the work that it waits for', () => {
    const process = (): Process => ({ start: async () => wait(1), receive() {}, wake() {} }) as Process;
    expect(run(process).findings[0]?.message).toMatch(/start\(\) left a timer running/);
  });
});

test('a property must be synchronous, too', () => {
  const late = property('late', { start: () => 0, on: { said: (state) => (setTimeout(nothing, 1), state) } });
  const process = ({ emit }: Ports): Process => ({
    start: () => emit({ kind: 'said' }),
    receive() {},
    wake() {},
  });
  const checked = scenario({ name: 'late', nodes: 1, durationMs: 100, process, properties: [late] });
  expect(() => runSeed(checked, 1)).toThrow(
    /^a property, model, fault or selector of the scenario left a timer running/,
  );
});

test('verifying or repeating a run finds the same', () => {
  const left = scenario({
    name: 'left',
    nodes: 2,
    durationMs: 100,
    process: greeting(() => setTimeout(nothing, 1)),
    properties: [],
  });
  expect(verifySeed(left, 1)).toEqual({ same: true });
  expect(runSeed(left, 1).findings).toEqual(runSeed(left, 1, { onEntering: nothing }).findings);
});
