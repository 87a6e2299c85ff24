import { describe, expect, test } from 'vitest';
import { BadFirstValue, startingWith } from './first-value.ts';
import { casRegister } from './models/cas-register.ts';
import { counter } from './models/counter.ts';
import { kv } from './models/kv.ts';
import { queue } from './models/collections/queue.ts';
import type { Step } from './models/collections/sequence.test-support.ts';
import { verdictOf, oneByOne, verdict } from './models/collections/sequence.test-support.ts';
import { transactions } from './models/transactions.ts';
import { versionedRegister } from './models/versioned-register.ts';

const read = { f: 'read' };
const txn = [
  ['r', 'x', null],
  ['r', 7, null],
];
const answer = [
  ['r', 'x', 4],
  ['r', 7, 5],
];

/** A history that is right if the object started with the value. */
const begun: readonly [string, { firstValue?: unknown }, readonly Step[], unknown][] = [
  [
    'cas-register',
    casRegister,
    [
      [read, 88],
      [{ f: 'write', value: 1 }, null],
      [read, 1],
    ],
    88,
  ],
  [
    'cas-register',
    casRegister,
    [
      [{ f: 'cas', from: 88, to: 1 }, true],
      [read, 1],
    ],
    88,
  ],
  // An operation without an answer also writes it later.
  ['cas-register', casRegister, [[read, 88], [{ f: 'write', value: 88 }]], 88],
  [
    'kv',
    kv,
    [
      [{ f: 'append', value: 'c' }, null],
      [{ f: 'get' }, 'abc'],
    ],
    'ab',
  ],
  [
    'counter',
    counter,
    [
      [{ f: 'add', value: 2 }, null],
      [read, 12],
    ],
    10,
  ],
  ['transactions', transactions, [[{ f: 'txn', ops: txn }, answer]], { x: 4, 7: 5 }],
  ['versioned-register', versionedRegister, [[read, { version: 3, value: 88 }]], { version: 3, value: 88 }],
];

describe('a history of an object that already had a value', () => {
  test.each(begun)(
    'is accepted by a %s that starts with the value, and the result says so',
    (_name, model, steps, value) => {
      const any = model as typeof casRegister;
      const result = verdictOf(any, oneByOne(...steps));
      expect(result).toMatchObject({ verdict: 'violation', firstValue: value });
      expect(verdict(startingWith(any, value), ...steps)).toBe('ok');
    },
  );

  test('gets the value that would explain everything in its result', () => {
    expect(verdictOf(casRegister, oneByOne([read, 88]))).toMatchObject({
      message: expect.stringMatching(
        /The history would be linearizable if the object had started with 88\.$/,
      ) as string,
    });
  });

  test('gets no value if none would explain everything', () => {
    const steps: readonly Step[] = [
      [{ f: 'write', value: 1 }, null],
      [read, 88],
    ];
    expect(verdictOf(casRegister, oneByOne(...steps))).not.toHaveProperty('firstValue');
    const twice: readonly Step[] = [
      [read, 88],
      [read, 89],
    ];
    expect(verdictOf(casRegister, oneByOne(...twice))).not.toHaveProperty('firstValue');
    expect(verdict(startingWith(casRegister, 88), ...steps)).toBe('violation');
  });

  test('is not assumed if the object always starts empty, or cannot hold the value', () => {
    expect(() => startingWith(queue, [1])).toThrow(BadFirstValue);
    expect(() => startingWith(queue, [1])).toThrow(
      'a queue cannot begin with [1]. Objects of this model always begin empty.',
    );
    expect(() => startingWith(counter, 'x')).toThrow(
      'a counter cannot begin with "x". Its first value is a whole number.',
    );
  });
});

test('an operation without a required field is refused, not checked without it', () => {
  const refused = (model: object, op: object): void => {
    expect(() => verdict(model as typeof casRegister, [op, null])).toThrow(
      expect.objectContaining({ code: 'BAD_OPERATION' }) as Error,
    );
  };
  refused(casRegister, { f: 'cas', value: [1, 2] });
  refused(casRegister, { f: 'write' });
  refused(versionedRegister, { f: 'cas', from: 1 });
  expect(() => verdict(casRegister, [{ f: 'cas', value: [1, 2] }, true])).toThrow(
    'operation 0 of the cas-register asks {"f":"cas","value":[1,2]}. A cas needs `from` and `to`.',
  );
});
