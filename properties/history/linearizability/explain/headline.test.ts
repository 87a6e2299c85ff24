import { describe, expect, test } from 'vitest';
import type { Operation } from '../../history.ts';
import { checkLinearizable, type NotLinearizable } from '../check.ts';
import type { AnyModel, Model } from '../model.ts';
import { modelNamed } from '../models-by-name.ts';
import { oneByOne, operation, type Step } from '../models/collections/sequence.test-support.ts';
import { Draws } from '../random-history.test-support.ts';

function violationOf(model: string | object, history: readonly Operation[]): NotLinearizable {
  const result = checkLinearizable(
    typeof model === 'string' ? modelNamed(model) : (model as AnyModel),
    history,
  );
  if (result.verdict !== 'violation') throw new Error(`the verdict is ${result.verdict}`);
  return result;
}

const messageOf = (model: string | object, ...steps: readonly Step[]): string =>
  violationOf(model, oneByOne(...steps)).message;

const write = (value: number): Step => [{ f: 'write', value }, null];
const read = (value: unknown): Step => [{ f: 'read' }, value];
const put = (value: unknown, version: number): Step => [{ f: 'put', key: 'a', value }, { version }];
const get = (value: unknown, version: number): Step => [
  { f: 'get', key: 'a' },
  { value, version },
];
const add = (value: number): Step => [{ f: 'add', value }, null];
const enqueue = (value: number): Step => [{ f: 'enqueue', value }, null];
const dequeue = (value?: number | null): Step => [{ f: 'dequeue' }, value];
const acquire = (client: number, answer: unknown): Step => [{ f: 'acquire', client }, answer];
const transaction = (...ops: readonly unknown[]): Step => [{ f: 'txn', ops }, ops];

test.each<[model: string, message: string, steps: Step[]]>([
  [
    'register',
    'Process 1’s “get a” returned null, though it began after process 0’s “put a = 1” had returned ok.',
    [put(1, 4), get(null, 0)],
  ],
  [
    'register',
    'Process 1’s “put a = 2” returned “version 3”, though it began after process 0’s “put a = 1” had returned “version 4”. At that point the state was 1 (version 4).',
    [put(1, 4), put(2, 3)],
  ],
  [
    'register',
    'Process 1’s “get a” returned 1 (version 3), though at that point the state was 1 (version 4).',
    [put(1, 4), get(1, 3)],
  ],
  [
    'cas-register',
    'Process 2’s “read” returned 1, though it began after process 1’s “write = 2” had returned ok. That write had overwritten the value of process 0’s “write = 1”.',
    [write(1), write(2), read(1)],
  ],
  [
    'cas-register',
    'Process 3’s “read” returned 1, though it began after process 2’s “read” had returned 2. So process 1’s “write = 2” had already overwritten the value of process 0’s “write = 1”.',
    [write(1), [{ f: 'write', value: 2 }], read(2), read(1)],
  ],
  ['cas-register', 'Process 1’s “read” returned 8, though no operation wrote 8.', [write(1), read(8)]],
  [
    'cas-register',
    'Process 1’s “read” returned 4, though it ended before process 2’s “write = 4” began.',
    [write(1), read(4), write(4)],
  ],
  [
    'transactions',
    'Process 2’s operation ended as “txn x → 1, y = 3”, though it began after process 1’s “txn x = 2” had returned ok. At that point the state was { x: 2, y: null }.',
    [transaction(['w', 'x', 1]), transaction(['w', 'x', 2]), transaction(['r', 'x', 1], ['w', 'y', 3])],
  ],
  [
    'fenced-mutex',
    'Process 2’s “acquire by 1” returned “token 3”, though it began after process 0’s “acquire by 0” had returned “token 5”. At that point the state was “free (last token at least 5)”. The model allows “token 6 or more”.',
    [acquire(0, 5), [{ f: 'release', client: 0 }, true], acquire(1, 3)],
  ],
  [
    'set',
    'Process 3’s “read” did not return 1, though it began after process 0’s “add 1” had returned ok. Also missing: 3.',
    [add(1), add(2), add(3), read([2])],
  ],
  [
    'set',
    'Process 1’s “read” returned {1, 2}, which is wrong: 2 had not been added, and the read has it.',
    [add(1), read([1, 2])],
  ],
  [
    'queue',
    'Process 1’s “dequeue” returned “empty”, though it began after process 0’s “enqueue 1” had returned ok. The element 1 had not been taken out.',
    [enqueue(1), dequeue(null)],
  ],
  [
    'queue',
    'Process 2’s “dequeue” returned 2, though process 0’s “enqueue 1” had returned ok before process 1’s “enqueue 2” began. The element 1 had not been taken out.',
    [enqueue(1), enqueue(2), dequeue(2)],
  ],
  [
    'queue',
    'Process 2’s “dequeue” returned 1, though process 1’s “dequeue” also returned 1, which only process 0’s “enqueue 1” added.',
    [enqueue(1), dequeue(1), dequeue(1)],
  ],
])('%s: %s', (model, message, steps) => {
  expect(messageOf(model, ...steps)).toBe(message);
});

test('with timestamps, the headline says how long after the write the read began', () => {
  const [first, second] = oneByOne(write(1), read(null));
  const history = [
    { ...first!, invokedUs: 0, completedUs: 1_000 },
    { ...second!, invokedUs: 9_116, completedUs: 9_500 },
  ];
  expect(violationOf('cas-register', history).headline).toBe(
    'Process 1’s “read” returned null, though it began 8.12 ms after process 0’s “write = 1” had returned ok',
  );
});

test('an operation that overlaps the wrong one is not said to precede it', () => {
  const history = [operation(0, 0, 5, { f: 'acquire' }, true), operation(1, 1, 6, { f: 'acquire' }, true)];
  expect(violationOf('mutex', history).headline).toBe(
    'Process 1’s “acquire” returned “done”, though process 0’s “acquire”, which overlapped it, returned “done”',
  );
});

test('in a history that is too long for the search, a lost element has the same headline', () => {
  const all = Array.from({ length: 300 }, (_, i) => i);
  expect(messageOf('set', ...all.map(add), read(all.toSpliced(7, 1)))).toBe(
    'Process 300’s “read” did not return 7, though it began after process 7’s “add 7” had returned ok.',
  );
  expect(messageOf('queue', ...all.map(enqueue), dequeue(0), dequeue(2))).toBe(
    'Process 301’s “dequeue” returned 2, though process 1’s “enqueue 1” had returned ok before process 2’s “enqueue 2” began. The element 1 had not been taken out.',
  );
});

test('a long response is counted, and not listed', () => {
  const all = Array.from({ length: 40 }, (_, i) => 100 + i);
  expect(messageOf('set', ...all.map(add), read([...all, 7]))).toMatch(
    /^Process 40’s “read” returned 41 elements, which is wrong: 7 /,
  );
});

describe('with a model of the user', () => {
  const tickets: Model<number, { readonly f: 'take'; readonly desk?: string }, number> = {
    name: 'tickets',
    init: () => 0,
    step: (last, _op, ticket) => (ticket === undefined || ticket === last + 1 ? last + 1 : null),
  };
  const take = (ticket?: number): Step => [{ f: 'take', desk: 'north' }, ticket];

  test.each<[string, Partial<typeof tickets>, string]>([
    ['no describe()', {}, '“take desk north” returned 1'],
    [
      'an arrow',
      { describe: (_, ticket) => (ticket === undefined ? 'take' : `take → ${ticket}`) },
      '“take” returned 1',
    ],
    ['a printed undefined', { describe: (_, ticket) => `take() -> ${ticket}` }, '“take()” returned 1'],
    ['no response in its text', { describe: () => 'take' }, '“take” returned 1'],
    [
      'a describe() that needs a response',
      { describe: (_, ticket) => `ticket ${ticket!.toFixed()} taken` },
      'operation ended as “ticket 1 taken”',
    ],
    [
      'no key in its text',
      { describe: () => 'take', key: ({ desk }) => desk! },
      '“take” on the key north returned 1',
    ],
  ])('that has %s, the headline names request and response', (_, fields, words) => {
    expect(messageOf({ ...tickets, ...fields }, take(1), take(1))).toContain(
      `Process 1’s ${words}, though it began after process 0’s `,
    );
  });

  test('a response that was never legal is set against the state, and against unknown outcomes', () => {
    expect(messageOf(tickets, take(1), take(), take(4))).toBe(
      'Process 2’s “take desk north” returned 4, though at that point the state was 1. ' +
        'Operations whose outcome was still unknown cannot explain the response either.',
    );
  });
});

test.each<[string, (draws: Draws) => Step]>([
  ['cas-register', (draws) => (draws.chance(50) ? write(draws.below(3)) : read(draws.below(3) || null))],
  ['counter', (draws) => (draws.chance(50) ? add(1) : read(draws.below(3)))],
  ['queue', (draws) => (draws.chance(50) ? enqueue(draws.below(9)) : dequeue(draws.below(4) || null))],
])('in 300 random histories of a %s, what the headline says of the order is true', (model, draw) => {
  let ordered = 0;
  for (let seed = 1; seed <= 300; seed += 1) {
    const draws = new Draws(seed);
    const history = Array.from({ length: 7 }, (_, id) => {
      const [op, value] = draw(draws);
      const end = 2 * id + 1 + 2 * draws.below(3) + id / 100;
      return draws.chance(85) ? operation(id, 2 * id, end, op, value) : operation(id, 2 * id, Infinity, op);
    });
    const result = checkLinearizable(modelNamed(model), history);
    if (result.verdict !== 'violation') continue;
    const { headline = '', operation: failed, details } = result;
    expect(headline).toMatch(`Process ${failed.process}’s `);
    for (const [, process] of result.message.matchAll(/process (\d)’s/g))
      expect(details.join('\n'), `seed ${seed}`).toContain(`process ${process} `);
    const earlier = /began after process (\d)/.exec(headline)?.[1];
    if (earlier === undefined) continue;
    ordered += 1;
    expect(history[Number(earlier)]!.completedAt, `seed ${seed}`).toBeLessThan(failed.invokedAt);
  }
  expect(ordered).toBeGreaterThan(15);
});
