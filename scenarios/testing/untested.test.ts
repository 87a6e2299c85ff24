/** A protocol's test does not pass if it has tested nothing. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { exactly, expectHolds, mix, property, raftSafety, replica, runSeed, scenario } from '../index.ts';
import type { ExactRun, Property, Scenario } from '../index.ts';
import { holds, planArbitrary } from './fast-check.ts';

function emitting(
  observation: { kind: string; [field: string]: unknown },
  ...properties: Property[]
): Scenario {
  return scenario({
    name: 'emits',
    nodes: 2,
    durationMs: 100,
    process: ({ emit }) => ({ start: () => emit(observation), receive() {}, wake() {} }),
    properties,
  });
}

const hearing = (kind: string, more = {}): Property =>
  property('hears', { start: () => 0, on: { [kind]: (count) => count + 1 }, ...more });
const leads = { kind: 'leads' };

describe('a property with a misspelt handler', () => {
  const ownWatch = {
    id: 'hears',
    sentence: '',
    assumes: [],
    needs: 'nothing',
    watch: () => ({ on: { leader() {} } }),
  };
  test.each([
    ['as it is', hearing('leader')],
    ['with an end', hearing('leader', { end() {} })],
    ['in the family of a built-in list', hearing('leader', { family: 'raft' })],
    ['with its own watch', ownWatch as Property],
  ])('rejects %s', async (_, misspelt) => {
    await expect(expectHolds(emitting(leads, misspelt), { seeds: 2 })).rejects.toThrow(
      'Its handler for leader never ran. The runs emitted these kinds: leads, started.',
    );
  });

  test('passes if it only waits for something bad', async () => {
    const waiting = emitting(leads, hearing('corrupted', { mayNeverRun: true }));
    await expect(expectHolds(waiting, { seeds: 2 })).resolves.toBeUndefined();
  });

  test('fails in fast-check, and a correct one does not', async () => {
    const check = (one: Scenario): Promise<void> =>
      fc.assert(
        fc.property(planArbitrary(one), (run) => holds(one, run)),
        { numRuns: 5 },
      );
    await expect(check(emitting(leads, hearing('leader')))).rejects.toThrow('Property failed');
    await check(emitting(leads, hearing('leads')));
  });
});

test('a run whose clients made no call is not checked, whatever else happened', async () => {
  const thinking = scenario({
    name: 'thinking',
    nodes: 1,
    clients: 1,
    durationMs: 100,
    process: replica(),
    workload: mix({ put: 1 }, { thinkMs: [50_000, 60_000] }),
    properties: raftSafety,
  });
  await expect(expectHolds(thinking, { seeds: 3 })).rejects.toThrow('in 3 of 3 runs, no client made a call');
});

describe('exactly()', () => {
  const run = (more: Partial<ExactRun>, ...properties: Property[]): Promise<void> =>
    expectHolds(exactly(emitting(leads, ...properties), { servers: 2, untilMs: 100, ...more }), { seeds: 2 });
  const crashOn = (event: string): Partial<ExactRun> => ({
    faults: [
      { atMs: 50, fault: 'crash', hosts: ['n0'], forMs: 1 },
      { atMs: 0, fault: 'crash', on: { event }, forMs: 1 },
    ],
  });

  test('rejects if one of its faults never strikes', async () => {
    await expect(run(crashOn('leader'))).rejects.toThrow(
      /faults\[1\] \(crash on leader\) of exactly\(\) never struck.*leads/,
    );
    await run(crashOn('leads'));
  });

  test('rejects if one of its messages is never sent', async () => {
    const messages = [{ from: 'n0', to: 'n1', nth: 1, lost: true }];
    await expect(run({ messages })).rejects.toThrow(
      'messages[0] (message 1 from n0 to n1) of exactly() never struck',
    );
  });

  test('needs one property that runs, and not all', async () => {
    await expect(run({}, hearing('leader'))).rejects.toThrow('the property hears had nothing to check');
    await run({}, hearing('leader'), { ...hearing('leads'), id: 'other' });
  });

  test('refuses a field that its event does not have', () => {
    const faults = [{ atMs: 0, fault: 'crash', on: { event: 'fsync', type: 'vote' } }];
    expect(() => run({ faults })).toThrow('the event "fsync" has no field type');
  });
});

test.each(['decided', 'committed', 'voted', 'invoked', 'applied', 'recorded', 'judged'])(
  'the hash covers an observation of the kind %s',
  (kind) => {
    const hashOf = (value: unknown): string =>
      runSeed(emitting({ kind, value, index: 1, digest: 1, reply: 1 }), 1).hash;
    expect(new Set([1, 2, new Date(1), new Date(2)].map(hashOf)).size).toBe(4);
  },
);
