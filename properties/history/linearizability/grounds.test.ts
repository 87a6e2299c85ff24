import { expect, test } from 'vitest';
import { checkLinearizable } from './check.ts';
import { HistoryCheck } from './history-check.ts';
import type { AnyModel } from './model.ts';
import { modelNamed } from './models-by-name.ts';

const own = <State, Op>(init: State, step: (state: State, op: Op, value: number) => unknown): AnyModel => ({
  name: 'own',
  init: () => init,
  step: step as AnyModel['step'],
});
const register = own({ now: null }, (state, op: typeof write, value) =>
  op.f === 'write' ? { now: op.value } : value === undefined || value === state.now ? state : null,
);
const write = { f: 'write', value: 1 };

/** Each call is a request and its response. */
const histories: [string, AnyModel, [unknown, unknown][], boolean][] = [
  [
    'only writes',
    register,
    [
      [write, null],
      [write, 1],
    ],
    false,
  ],
  [
    'a read of nothing, and then a write',
    register,
    [
      [{ f: 'read' }, null],
      [write, null],
    ],
    true,
  ],
  ['only a read of nothing', register, [[{ f: 'read' }, null]], true],
  [
    'a rising clock',
    own(0, (now, _, time) => (time < now ? null : time)),
    [
      ['now', 5],
      ['now', 6],
    ],
    true,
  ],
  [
    'a quota that is used up',
    own(0, (used) => (used < 100 ? used + 1 : null)),
    Array.from({ length: 100 }, () => ['take', null]),
    true,
  ],
  [
    'a model that throws for an order that cannot occur',
    own({} as { a: number[] }, (lists, op) => (op === 'create' ? { a: [] } : { a: [...lists.a, 1] })),
    [
      ['create', null],
      ['push', null],
    ],
    true,
  ],
  [
    'an empty range of etcd',
    modelNamed('etcd'),
    [
      [
        { f: 'range', key: 'a' },
        { revision: 1, count: 0, kvs: [] },
      ],
    ],
    true,
  ],
  ['only refusals', modelNamed('register'), [[{ f: 'get', key: 'a' }, { error: 'busy' }]], false],
  [
    'responses without fields',
    modelNamed('versioned-register'),
    [
      [write, {}],
      [{ f: 'read' }, {}],
    ],
    false,
  ],
];

test.each(histories)('%s', (_, model, calls, expected) => {
  const operations = calls.map(([op, value], id) => ({
    id,
    process: 0,
    op,
    value,
    outcome: 'ok' as const,
    invokedAt: 2 * id,
    completedAt: 2 * id + 1,
    place: 0,
  }));
  expect(checkLinearizable(model, operations)).toMatchObject({ verdict: 'ok' });
  expect('isUntested' in checkLinearizable(model, operations)).toBe(!expected);
  if (model.needsWhole === true) return;
  const growing = new HistoryCheck(model);
  for (const { id, op, value } of operations) {
    growing.invoke(id, op);
    growing.complete(id, 'ok', value);
  }
  expect('isUntested' in growing.end()).toBe(!expected);
});
