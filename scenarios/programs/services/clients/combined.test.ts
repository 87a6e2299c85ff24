import { expect, test } from 'vitest';
import { streamOf } from '../../../../sim/random/random.ts';
import { calls, type CallContext } from './calls.ts';
import { combined } from './combined.ts';
import { lazyWorkload } from './lazy-workload.ts';
import type { Workload } from '../../types.ts';

const withId = ({ unique }: CallContext) => ({ id: unique() });

function drawn(workload: Workload, totalUs: number) {
  const [random, common] = [streamOf(1, 'client'), streamOf(1, 'load')];
  const context = { client: 0, clients: 1, servers: 1, faultPhaseUs: totalUs, totalUs, random, common };
  return workload.draw(context).operations.map(({ op }) => op as { f: string; id: string });
}

test('a client makes the calls of both, with ids of its own, and a longer draw begins alike', () => {
  const generated = lazyWorkload(() => ({ ...calls({ pay: withId }), counters: { recorded: { works: 1 } } }));
  const learner = { name: 'shop', system: undefined as never };
  const both = combined(calls({ order: withId }), generated).forSystem!(learner);
  const short = drawn(both, 3_000_000);
  expect(new Set(short.map(({ f }) => f))).toEqual(new Set(['order', 'pay']));
  expect(new Set(short.map(({ id }) => id)).size).toBe(short.length);
  expect(drawn(both, 12_000_000).slice(0, short.length)).toEqual(short);
  expect(both).toMatchObject({ functions: ['order', 'pay'], counters: { recorded: { works: 1 } } });
});

test('what cannot be combined is refused', () => {
  const order = calls({ order: {} });
  expect(() => combined([order] as never)).toThrow('takes workloads');
  expect(() => drawn(combined(order, order), 1_000)).toThrow('two of its workloads call "order"');
  expect(() => drawn(combined(order, calls({ pay: {} }, { perSecond: 1 })), 1_000)).toThrow('perSecond');
});
