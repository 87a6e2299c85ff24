import { describe, expect, test } from 'vitest';
import { streamOf } from '../../../sim/random/random.ts';
import { lockTurns } from '../../replica/lock-workload.ts';
import type { PlannedOperation, Workload } from './scenario.ts';
import { acrossGroups, mix } from './workload.ts';

/** The operations of the only client in a run of this length. */
function drawn(totalUs: number, thinkUs: number): readonly { readonly waitUs: number }[] {
  const random = streamOf(1, 'plan/clients/0');
  const common = streamOf(1, 'plan/load');
  const context = { client: 0, clients: 1, servers: 3, faultPhaseUs: totalUs, totalUs, random, common };
  return mix({ put: 1, get: 1 }, { mode: 'closed', thinkUs }).draw(context).operations;
}

describe('a mix', () => {
  test('has operations until the end of a run of several minutes', () => {
    const totalUs = 300_000_000;
    const operations = drawn(totalUs, 10_000);
    expect(operations.length).toBeGreaterThan(20_000);
    expect(operations.reduce((sum, { waitUs }) => sum + waitUs, 0)).toBeGreaterThanOrEqual(totalUs);
  });

  test('draws a bounded number of operations for a very long run', () => {
    expect(drawn(86_400_000_000, 1_000)).toHaveLength(1_000_000);
  });
});

describe('a workload across groups', () => {
  const groups = [
    { id: 3, voters: [0, 2] },
    { id: 4, voters: [1, 3, 4] },
  ];

  function spread(workload: Workload, among = groups): readonly PlannedOperation[] {
    const random = streamOf(1, 'plan/clients/0');
    const common = streamOf(1, 'plan/load');
    const context = {
      client: 0,
      clients: 1,
      servers: 5,
      faultPhaseUs: 1,
      totalUs: 20_000_000,
      random,
      common,
    };
    return acrossGroups(workload).draw({ ...context, groups: among }).operations;
  }

  test('sends operations to each group, and leadership transfers to its voters', () => {
    const operations = spread(mix({ put: 1 }, { mode: 'closed', thinkMs: 20, transferEveryMs: 100 }));
    expect(new Set(operations.map(({ group }) => group))).toEqual(new Set([3, 4]));
    const targets = operations.flatMap(({ op, group }) => {
      const { target } = op as { target?: number };
      return target === undefined ? [] : [[group, target]];
    });
    expect(targets.length).toBeGreaterThan(20);
    for (const [group, target] of targets) {
      expect(groups.find(({ id }) => id === group)?.voters).toContain(target);
    }
  });

  test('sends guarded operations to the group of their lock', () => {
    const operations = spread(lockTurns());
    const under = operations.filter(({ ifHeld }) => ifHeld !== undefined);
    expect(under.length).toBeGreaterThan(20);
    operations.forEach(({ ifHeld, group }, i) => {
      if (ifHeld !== undefined) expect(group).toBe(operations[i - 1]?.group);
    });
  });

  test('needs a scenario with groups', () => {
    expect(() => spread(mix({ put: 1 }), [])).toThrow('replicaGroups()');
  });
});
