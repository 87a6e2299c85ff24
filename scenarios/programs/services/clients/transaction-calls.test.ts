import { expect, test } from 'vitest';
import { streamOf } from '../../../../sim/random/random.ts';
import { transactionCalls } from './transaction-calls.ts';

test.each([
  [false, 'append'],
  [true, 'w'],
])('with registers: %s, the clients read and %s, and never write a value twice', (registers, write) => {
  const workload = transactionCalls({ keys: 2, steps: 3, registers });
  const transactions = [0, 1].flatMap((client) => {
    const [random, common] = [streamOf(client, 'own'), streamOf(1, 'common')];
    const context = { client, clients: 2, servers: 1, faultPhaseUs: 9e6, totalUs: 9e6, random, common };
    return workload.draw(context).operations.map(({ op }) => (op as { ops: unknown[][] }).ops);
  });
  const steps = transactions.flat();
  expect(new Set(transactions.map(({ length }) => length))).toEqual(new Set([1, 2, 3]));
  expect(new Set(steps.flatMap(([name, key]) => [name, key]))).toEqual(new Set(['r', write, 'k0', 'k1']));
  const written = steps.filter(([name]) => name === write).map(([, , value]) => value);
  expect(new Set(written).size).toBe(written.length);
});

test('an option that means nothing is refused', () => {
  expect(() => transactionCalls({ keys: 0 })).toThrow('keys');
  expect(() => transactionCalls({ key: 2 } as never)).toThrow('key');
});
