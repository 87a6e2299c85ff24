import { describe, expect, test } from 'vitest';
import { raftSafety } from '../../../properties/index.ts';
import { replica } from '../../replica/replica-system.ts';
import { runSeed } from '../run/run-seed.ts';
import { scenario } from './define.ts';
import { exactly } from './exactly.ts';
import type { ExactRun } from './exactly.ts';
import { mix } from './workload.ts';

const register = scenario({
  name: 'register',
  nodes: [3, 5],
  clients: 2,
  durationMs: 5_000,
  process: replica(),
  workload: mix({ put: 1, get: 1 }),
  properties: raftSafety,
});
const put = (atMs: number): object => ({ atMs, client: 'c0', op: { f: 'put', key: 'a', value: atMs } });

describe('exactly()', () => {
  test('runs these faults and operations at their instants, whatever the seed', () => {
    const exact = exactly(register, {
      servers: 3,
      faults: [{ atMs: 900, fault: 'power-cut', hosts: ['n1'], forMs: 50.5 }],
      operations: [put(1_000), put(2_000)] as ExactRun['operations'] & object,
      untilMs: 3_000,
    });
    for (const seed of [1, 2, 3]) {
      const begun: string[] = [];
      const result = runSeed(exact, seed, {
        listener: {
          invoked: (_, { at }) => void begun.push(`put ${Math.round(at / 1_000)}`),
          faultStarted: ({ fault, targets }, { at }) => void begun.push(`${fault} ${targets[0]} ${at}`),
          faultEnded: (_, { at }) => void begun.push(`end ${at}`),
        },
      });
      expect(begun).toEqual(['power-cut 1 900000', 'end 950500', 'put 1000', 'put 2000']);
      expect([result.findings, result.counts.operationsOk]).toEqual([[], 2]);
    }
    expect(runSeed(exact, 1).hash).not.toBe(runSeed(exact, 2).hash);
  });

  test('begins operations while hosts are healed, too', () => {
    const run = {
      servers: 1,
      operations: [put(700)] as never,
      untilMs: 500,
      healMs: { quorum: 0, all: 500 },
    };
    expect(runSeed(exactly(register, run), 1).counts.operationsOk).toBe(1);
  });

  test('loses the single messages that it names', () => {
    const lost = { from: 'n0', to: 'n1', nth: 1, lost: true };
    const run = { servers: 3, untilMs: 500 };
    expect(runSeed(exactly(register, run), 1).counts.messagesLost).toBe(0);
    expect(runSeed(exactly(register, { ...run, messages: [lost] }), 1).counts.messagesLost).toBe(1);
  });

  test.each<[string, Partial<ExactRun>]>([
    ['servers: the system "replica" runs 1 to 51 servers; got 52', { servers: 52 }],
    [
      'faults[0]: the scenario "register" has no fault class "powercut"',
      { faults: [{ atMs: 1, fault: 'powercut', hosts: ['n0'] }] },
    ],
    ['faults[0]: there is no host "n3"', { faults: [{ atMs: 1, fault: 'crash', hosts: ['n3'] }] }],
    ['faults[0]: it names no hosts', { faults: [{ atMs: 1, fault: 'crash' }] }],
    [
      'operations[1]: it begins at 700 ms, and the run ends at 500 ms',
      { operations: [put(1), put(700)] as never },
    ],
    [
      'faults[0]: it begins at 700 ms, and faults end at 500 ms',
      {
        faults: [{ atMs: 700, fault: 'crash', hosts: ['n0'] }],
        healMs: { quorum: 0, all: 500 },
      },
    ],
    ['operations[0]: "n1" is a server', { operations: [{ atMs: 1, client: 'n1', op: {} }] }],
    ['operations[0].atMs: takes milliseconds, 0 or more; got -1', { operations: [put(-1)] as never }],
    ['operations[0] has no "at"', { operations: [{ ...put(1), at: 3 }] as never }],
  ])('refuses what does not fit: %s', (message, change) => {
    expect(() => exactly(register, { servers: 3, untilMs: 500, ...change })).toThrow(message);
  });

  test('a wrong number of servers: the advice is a number that the system takes', () => {
    const pair = scenario({
      name: 'pair',
      durationMs: 9,
      properties: [],
      process: { name: 'pair', servers: 2, process: () => ({ receive() {}, wake() {} }) },
    });
    expect(() => exactly(pair, { untilMs: 9 } as never)).toThrow(
      expect.objectContaining({ next: expect.stringContaining('servers: 2') }),
    );
  });

  test('an operation that the client refuses is named', () => {
    const own = scenario({
      name: 'own',
      nodes: 1,
      clients: 1,
      durationMs: 100,
      properties: [],
      process: {
        name: 'own',
        process: () => ({ receive() {}, wake() {} }),
        client: () => ({
          invoke: () => {
            throw new Error('no such operation');
          },
          receive() {},
          wake() {},
        }),
      },
    });
    const operations = [{ atMs: 2, client: 'c0', op: { f: 'putt' } }];
    const [finding] = runSeed(exactly(own, { servers: 1, operations, untilMs: 9 }), 1).findings;
    expect(finding?.message).toContain('operations[0]: the client refused {"f":"putt"}: no such operation');
  });
});
