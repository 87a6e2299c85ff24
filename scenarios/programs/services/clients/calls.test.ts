import { expect, test } from 'vitest';
import { streamOf } from '../../../../sim/random/random.ts';
import { calls } from './calls.ts';

test('in some seeds the last client only reads, and the others never do', () => {
  const workload = calls({ read: {}, write: {} }, { thinkMs: 50, readers: ['read'] });
  const onlyReads = (client: number) =>
    [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => {
      const [random, common] = [streamOf(seed, 'own'), streamOf(seed, 'common')];
      const context = { client, clients: 3, servers: 3, faultPhaseUs: 2e6, totalUs: 2e6, random, common };
      return workload.draw(context).operations.every(({ op }) => (op as { f: string }).f === 'read');
    });
  expect(new Set([...onlyReads(0), ...onlyReads(1)])).toEqual(new Set([false]));
  expect(new Set(onlyReads(2))).toEqual(new Set([false, true]));
});

test('readers must be functions of the workload', () => {
  expect(() => calls({ read: {} }, { readers: ['get'] })).toThrow(
    'a list of its functions (read); got ["get"]',
  );
});
