import { describe, expect, test } from 'vitest';
import { checkLinearizable } from '../../../properties/history/linearizability/check.ts';
import { cell } from './cell.test-support.ts';
import type { CellOp } from './cell.test-support.ts';
import { recordHistory } from './record-history.ts';

const read: CellOp = { f: 'read', key: 'x' };
const write = (value: number): CellOp => ({ f: 'write', key: 'x', value });

/** A call that the test answers. */
function pending<T>(): {
  call: () => Promise<T>;
  answer: (value: T) => void;
  refuse: (error: Error) => void;
} {
  let answer!: (value: T) => void;
  let refuse!: (error: Error) => void;
  const promise = new Promise<T>((resolve, reject) => {
    answer = resolve;
    refuse = reject;
  });
  return { call: () => promise, answer, refuse };
}

/** A clock that advances by 1.5 ms with each reading. */
function ticking(): () => number {
  let ms = 5_000;
  return () => (ms += 1.5);
}

describe('a recorded operation', () => {
  test('has its request, its answer and its times in microseconds, in the order of events', async () => {
    const history = recordHistory({ model: cell, nowMs: ticking() });
    const [a, b] = [history.client(), history.client()];
    const slow = pending<null>();
    const writing = a.do(write(1), slow.call);
    expect(await b.do(read, () => Promise.resolve(1))).toBe(1);
    slow.answer(null);
    expect(await writing).toBe(null);
    expect(history.operations()).toEqual([
      {
        id: 0,
        process: 0,
        op: write(1),
        invokedAt: 1,
        completedAt: 4,
        outcome: 'ok',
        value: null,
        place: 0,
        invokedUs: 1_500,
        completedUs: 6_000,
      },
      {
        id: 1,
        process: 1,
        op: read,
        invokedAt: 2,
        completedAt: 3,
        outcome: 'ok',
        value: 1,
        place: 0,
        invokedUs: 3_000,
        completedUs: 4_500,
      },
    ]);
  });

  test('has its exact place even if the clock stands still', async () => {
    const history = recordHistory({ model: cell, nowMs: () => 7 });
    const client = history.client();
    for (let n = 0; n < 3; n += 1) await client.do(write(n), () => null);
    const spans = history.operations().map((o) => [o.invokedAt, o.completedAt, o.invokedUs, o.completedUs]);
    expect(spans).toEqual([
      [1, 2, 0, 0],
      [3, 4, 0, 0],
      [5, 6, 0, 0],
    ]);
  });

  test('may be a synchronous call', async () => {
    const history = recordHistory({ model: cell });
    expect(await history.client().do(read, () => null)).toBe(null);
    expect(history.operations()[0]).toMatchObject({ outcome: 'ok', value: null });
  });

  test('returns the original result to the program, and records the mapped one', async () => {
    const history = recordHistory({ model: cell });
    const reply = await history.client().do(
      read,
      () => Promise.resolve('41'),
      (text) => Number(text),
    );
    expect(reply).toBe('41');
    expect(history.operations()[0]!.value).toBe(41);
  });

  test('has the types of the model', async () => {
    const history = recordHistory({ model: cell });
    const client = history.client();
    // @ts-expect-error: cells have no such operation
    await client.do({ f: 'increment', key: 'x' }, () => null);
    // @ts-expect-error: the answer of a Redis client to SET is not an answer of a cell
    await client.do(write(1), () => 'OK');
    await client.do(
      write(1),
      () => 'OK',
      () => null,
    );
    expect(history.operations().map((o) => o.value)).toEqual([null, 'OK', null]);
  });

  test('has the types of a built-in model that is given by name', async () => {
    const history = recordHistory({ model: 'queue', timeoutMs: 1_000 });
    const client = history.client();
    await client.do({ f: 'enqueue', value: 1 }, () => null);
    // @ts-expect-error: queues have no such operation
    await client.do({ f: 'push', value: 1 }, () => null);
    const reader = recordHistory({ model: 'cas-register' });
    const broken = reader.client().do({ f: 'read' }, () => Promise.reject(new Error('reset')));
    await expect(broken).rejects.toThrow('reset');
    // The model says that a read has no effect.
    expect(reader.operations()).toMatchObject([{ outcome: 'fail' }]);
    // @ts-expect-error: there is no such model
    expect(() => recordHistory({ model: 'queues' })).toThrow('Nearest: queue');
  });

  test('records undefined as null, because undefined would match every answer', async () => {
    const history = recordHistory();
    const store = new Map<string, number>();
    await history.client().do(read, () => store.get('x'));
    expect(history.operations()[0]).toMatchObject({ outcome: 'ok', value: null });
  });

  test('does not change when the caller changes its objects later', async () => {
    const history = recordHistory();
    const [op, answer] = [{ f: 'read', keys: ['x'] }, [1, 2]];
    await history.client().do(op, () => answer);
    op.keys.push('y');
    answer.pop();
    expect(history.operations()[0]).toMatchObject({ op: { f: 'read', keys: ['x'] }, value: [1, 2] });
  });

  test('is unknown while it runs, and does not change in a history that was taken before', async () => {
    const history = recordHistory({ model: cell });
    const slow = pending<null>();
    const writing = history.client().do(write(1), slow.call);
    const before = history.operations();
    slow.answer(null);
    await writing;
    expect(before[0]).toMatchObject({ outcome: 'info', completedAt: Infinity, completedUs: Infinity });
    expect(history.operations()[0]).toMatchObject({ outcome: 'ok', completedAt: 2 });
  });
});

describe('an error', () => {
  test('leaves the operation unknown, and its client continues as another process', async () => {
    const history = recordHistory({ model: cell });
    const client = history.client();
    const broken = new Error('connection reset');
    await expect(client.do(write(1), () => Promise.reject(broken))).rejects.toBe(broken);
    await client.do(read, () => 1);
    expect(history.operations()).toMatchObject([
      { process: 0, outcome: 'info', completedAt: Infinity, value: undefined },
      { process: 1, outcome: 'ok', value: 1 },
    ]);
  });

  test('is a failure if the caller declares it as certain, and the process continues', async () => {
    const refused = (error: unknown): boolean => error instanceof Error && error.message === 'READONLY';
    const history = recordHistory({ model: cell, failed: refused });
    const client = history.client();
    const ask = (why: string) => () => Promise.reject(new Error(why));
    await expect(client.do(write(1), ask('READONLY'))).rejects.toThrow('READONLY');
    await expect(client.do(write(2), ask('reset'))).rejects.toThrow('reset');
    expect(history.operations()).toMatchObject([
      { process: 0, outcome: 'fail', completedAt: 2 },
      { process: 0, outcome: 'info', completedAt: Infinity },
    ]);
    expect(client.process).toBe(1);
  });

  test('is a failure if the operation has no effect, by the model or by declaration', async () => {
    const broken = (): never => {
      throw new Error('reset');
    };
    const byModel = recordHistory({ model: cell });
    await expect(byModel.client().do(read, broken)).rejects.toThrow('reset');
    // The outcome of a cas is unknown, although a refused one has no effect.
    await expect(byModel.client().do({ f: 'cas', key: 'x', from: 1, to: 2 }, broken)).rejects.toThrow();
    const declared = recordHistory({ readOnly: (op) => op === 'peek' });
    await expect(declared.client().do('peek', broken)).rejects.toThrow('reset');
    const silent = recordHistory();
    await expect(silent.client().do(read, broken)).rejects.toThrow('reset');
    const outcomes = [byModel, declared, silent].map((h) => h.operations().map((o) => o.outcome));
    expect(outcomes).toEqual([['fail', 'info'], ['fail'], ['info']]);
  });
});

describe('a call that takes longer than timeoutMs', () => {
  test('becomes unknown, and its late answer is ignored', async () => {
    const history = recordHistory({ model: cell, timeoutMs: 10, failed: () => true });
    const client = history.client();
    const slow = pending<null>();
    await expect(client.do(write(1), slow.call)).rejects.toMatchObject({
      code: 'TIMED_OUT',
      message:
        'Process 0 got no response to {"f":"write","key":"x","value":1} within 10 ms. ' +
        'The operation is recorded. Catch this error to continue with the client.',
    });
    await client.do(read, () => 1);
    slow.answer(null);
    await new Promise((resolve) => setImmediate(resolve));
    expect(history.operations()).toMatchObject([
      { process: 0, outcome: 'info', completedAt: Infinity, value: undefined },
      { process: 1, outcome: 'ok', value: 1 },
    ]);
    expect(checkLinearizable(cell, history.operations()).verdict).toBe('ok');
  });

  test('may reject later', async () => {
    const history = recordHistory({ model: cell, timeoutMs: 5 });
    const slow = pending<null>();
    await expect(history.client().do(write(1), slow.call)).rejects.toThrow('within 5 ms');
    // An unhandled rejection would fail the test run.
    slow.refuse(new Error('reset, much later'));
    await new Promise((resolve) => setImmediate(resolve));
    expect(history.operations()[0]).toMatchObject({ outcome: 'info' });
  });

  test('is a failure if it has no effect', async () => {
    const history = recordHistory({ model: cell, timeoutMs: 5 });
    const client = history.client();
    await expect(client.do(read, pending<number>().call)).rejects.toThrow('within 5 ms');
    expect(history.operations()[0]).toMatchObject({ outcome: 'fail' });
    expect(client.process).toBe(0);
  });
});

describe('a mistake of the caller has an error code', () => {
  test('two operations of one client at the same time: the second call is not made', async () => {
    const history = recordHistory({ model: cell });
    const client = history.client();
    const slow = pending<null>();
    const first = client.do(write(1), slow.call);
    let called = false;
    await expect(client.do(read, () => ((called = true), 1))).rejects.toMatchObject({
      code: 'CLIENT_BUSY',
      message:
        'Process 0 cannot start {"f":"read","key":"x"} while its {"f":"write","key":"x","value":1} is open. ' +
        'Await the open operation first, or use another client of the recorder. It may share the connection.',
    });
    slow.answer(null);
    await first;
    expect(called).toBe(false);
    expect(history.operations()).toHaveLength(1);
  });

  test('more operations than a history may hold', async () => {
    const history = recordHistory({ model: cell, operationsMax: 2 });
    const client = history.client();
    for (let n = 0; n < 2; n += 1) await client.do(write(n), () => null);
    await expect(client.do(read, () => 1)).rejects.toMatchObject({ code: 'HISTORY_FULL' });
    expect(history.operations()).toHaveLength(2);
  });

  test('values that are not data: an operation is not sent, an answer leaves it unknown', async () => {
    const history = recordHistory();
    const client = history.client();
    await expect(client.do({ f: () => 1 }, () => 1)).rejects.toMatchObject({ code: 'NOT_DATA' });
    expect(history.operations()).toHaveLength(0);
    await expect(client.do({ f: 'read' }, () => ({ close() {} }))).rejects.toMatchObject({
      code: 'NOT_DATA',
    });
    expect(history.operations()).toMatchObject([{ outcome: 'info', value: undefined }]);
    expect(client.process).toBe(1);
  });

  test('an answer that the mapping refuses leaves the operation unknown', async () => {
    const history = recordHistory({ model: cell });
    const client = history.client();
    const mapping = (text: string): number => {
      throw new Error(`no number: ${text}`);
    };
    await expect(client.do(read, () => 'x', mapping)).rejects.toThrow('no number: x');
    await client.do(read, () => null);
    expect(history.operations()).toMatchObject([{ outcome: 'info' }, { outcome: 'ok' }]);
  });

  test('a clock that goes back, or returns no number', async () => {
    const readings = [10, 11, 9];
    const history = recordHistory({ model: cell, nowMs: () => readings.shift() ?? NaN });
    const client = history.client();
    await expect(client.do(write(1), () => null)).rejects.toMatchObject({
      code: 'CLOCK_WENT_BACK',
      message: 'nowMs returned 9 after 11. Use a monotonic clock, such as performance.now.',
    });
    expect(history.operations()).toMatchObject([{ outcome: 'info' }]);
    await expect(client.do(write(1), () => null)).rejects.toThrow('nowMs returned NaN after 11.');
    expect(history.operations()).toHaveLength(1);
  });

  test('options out of range', () => {
    for (const timeoutMs of [0, -1, NaN, Infinity, 2 ** 31]) {
      expect(() => recordHistory({ timeoutMs })).toThrow(`timeoutMs is ${timeoutMs}. Pass milliseconds`);
    }
    for (const operationsMax of [0, 1.5, NaN]) {
      expect(() => recordHistory({ operationsMax })).toThrow(`operationsMax is ${operationsMax}.`);
    }
  });
});
