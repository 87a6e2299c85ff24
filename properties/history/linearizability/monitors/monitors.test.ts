/** Tests the result of `checkLinearizable` for histories that a monitor decides. */
import { expect, test } from 'vitest';
import type { Operation } from '../../history.ts';
import { checkLinearizable, type CheckResult } from '../check.ts';
import { modelNamed } from '../models-by-name.ts';
import { oneByOne, operation, type Step } from '../models/collections/sequence.test-support.ts';
import { orderToShow } from '../explain/order-to-show.ts';

const each = (f: string, ...values: readonly number[]): Step[] => values.map((value) => [{ f, value }, null]);
const read = (...elements: readonly number[]): Step => [{ f: 'read' }, elements];
const dequeue = (value?: number | null): Step => [{ f: 'dequeue' }, value];
const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i);
const put = (f: string, value: number, from: number, by: number): Operation =>
  operation(value, from, by, { f, value }, null);

/** The budget is too small for any search, so only a monitor can decide. */
const monitored = (model: string, history: readonly Operation[]): CheckResult =>
  checkLinearizable(modelNamed(model), history, { maxStates: 1 });

test.each<[string, string, readonly Operation[]]>([
  [
    'queue',
    '1 was enqueued and not taken out, but the dequeue returns the later 3. Also missing: 2',
    oneByOne(...each('enqueue', 1, 2, 3), dequeue(3)),
  ],
  [
    'queue',
    '1 was enqueued and not taken out, but the dequeue returns the later 2. The dequeue that returns 1 was invoked only later',
    oneByOne(...each('enqueue', 1, 2), dequeue(), dequeue(2), dequeue(1)),
  ],
  [
    'unordered-queue',
    '2 was enqueued and no dequeue returns it, but the dequeue finds nothing. The dequeue of unknown outcome cannot have taken both 2 and 1 older missing value (1)',
    oneByOne(...each('enqueue', 1), dequeue(), ...each('enqueue', 2), dequeue(null)),
  ],
  [
    'queue',
    'The dequeue finds nothing, but at each moment of it the queue held one of 1, 2',
    [
      put('enqueue', 1, 0, 1),
      operation(3, 2, 7, { f: 'dequeue' }, null),
      put('enqueue', 2, 3, 4),
      operation(4, 5, 6, { f: 'dequeue' }, 1),
    ],
  ],
  [
    'queue',
    '1 was enqueued once, but two dequeues return it',
    oneByOne(...each('enqueue', 1), dequeue(1), dequeue(1)),
  ],
  [
    'queue',
    '9 had not been enqueued, but the dequeue returns it',
    oneByOne(...each('enqueue', 1, 2), dequeue(9)),
  ],
  [
    'queue',
    '2 had not been enqueued, but the dequeue returns it. Its enqueue is recorded as failed',
    oneByOne(...each('enqueue', 0, 1, 2), dequeue(2)).map((o) =>
      o.id === 2 ? { ...o, outcome: 'fail' } : o,
    ),
  ],
  ['set', '1 was added, and the read lacks it. Also missing: 3', oneByOne(...each('add', 1, 2, 3), read(2))],
  ['set', '3 had not been added, and the read has it', oneByOne(...each('add', 1, 2), read(1, 2, 3))],
  ['set', '1 is in the read 2 times', oneByOne(...each('add', 1, 2), read(1, 1, 2))],
  [
    'set',
    '1 was read before, and the read lacks it',
    oneByOne(...each('add', 2), [{ f: 'add', value: 1 }], read(1, 2), read(2)),
  ],
  [
    'set',
    '1 was added before 2, but the read has 2 and lacks 1',
    [operation(0, 0, 9, { f: 'read' }, [2]), put('add', 1, 1, 2), put('add', 2, 3, 4)],
  ],
  [
    'set',
    'The read has 2 and lacks 1, but a concurrent read has 1 and lacks 2',
    [
      put('add', 1, 0, 9),
      put('add', 2, 0, 9),
      operation(3, 1, 5, { f: 'read' }, [1]),
      operation(4, 2, 6, { f: 'read' }, [2]),
    ],
  ],
])('%s: %s', (model, reason, history) => {
  expect(monitored(model, history)).toMatchObject({ verdict: 'violation', reason });
});

test.each(['queue', 'unordered-queue'])('a long %s needs no search, and has an order to show', (model) => {
  const all = upTo(1_500);
  const history = oneByOne(
    ...each('enqueue', ...all),
    dequeue(),
    ...all.slice(1).map(dequeue),
    dequeue(null),
  );
  expect(monitored(model, history)).toEqual({ verdict: 'ok', operations: 3_001, searched: 0, states: 0 });
  const shown = orderToShow(modelNamed(model), history.slice(0, 1_502), { stepsMax: 1, lengthMax: 10 });
  expect(shown?.map((step) => step.operation.id)).toEqual(upTo(10));
});

test('the order to show has a dequeue of unknown outcome as it was recorded, and the state that it leaves', () => {
  const history = oneByOne(...each('enqueue', 1, 2), dequeue(), dequeue(2));
  const step = orderToShow(modelNamed('unordered-queue'), history)?.[2];
  expect(step?.operation).toBe(history[2]);
  expect(step?.state).toMatchObject([{ values: ['2'] }]);
});

test('the history that proves a lost element of a long set has only that element', () => {
  const all = upTo(1_500);
  const result = checkLinearizable(
    modelNamed('set'),
    oneByOne(...each('add', ...all), read(...all.toSpliced(77, 1))),
  );
  expect(result).toMatchObject({
    reason: '77 was added, and the read lacks it',
    history: [{ op: { f: 'add', value: 77 } }, { op: { f: 'read' }, value: [] }],
    prefix: { operations: { length: 1_500 } },
  });
});

test('of several queues, the one that fails first is reported', () => {
  const on = (key: string, [op, value]: Step): Step => [{ ...op, key }, value];
  const steps = [...each('enqueue', 1, 2), dequeue(2)];
  const history = oneByOne(
    on('a', dequeue(null)),
    ...['b', 'a'].flatMap((key) => steps.map((step) => on(key, step))),
  );
  expect(monitored('queue', history)).toMatchObject({ verdict: 'violation', key: 'b' });
});

test('a value that a client enqueues again after a timeout needs no search', () => {
  const retried: Step[] = [[{ f: 'enqueue', value: 1 }], ...each('enqueue', 1, 2), dequeue(1), dequeue(2)];
  expect(monitored('queue', oneByOne(...retried, dequeue(null))).verdict).toBe('ok');
  expect(monitored('queue', oneByOne(...retried, dequeue(2))).verdict).toBe('violation');
});

test('a copy of a model with another step is searched', () => {
  const lenient = { ...modelNamed('queue'), step: (state: unknown) => state, hindsight: undefined as never };
  expect(checkLinearizable(lenient, oneByOne(dequeue(1))).verdict).toBe('ok');
});
