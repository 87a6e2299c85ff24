import { describe, expect, test } from 'vitest';
import { counter } from './counter.ts';
import { kv } from './kv.ts';
import { verdictOf, oneByOne, verdict } from './collections/sequence.test-support.ts';

describe('an operation without the fields that a model needs', () => {
  test('is refused, with the fields to add', () => {
    expect(() => verdict(kv, [{ f: 'put', key: 'a', value: 1 }, null])).toThrow(
      expect.objectContaining({
        code: 'BAD_OPERATION',
        operation: 0,
        message:
          'operation 0 of the kv asks {"f":"put","key":"a","value":1}. The written `value` must be a string.',
        next: 'The written `value` must be a string.',
      }) as Error,
    );
    expect(() => verdict(counter, [{ f: 'read', key: [1] }, 0])).toThrow('A key is a string or a number.');
  });

  test('is ignored if it is of another kind, or not an operation', () => {
    const mixed = oneByOne([{ f: 'put', value: 1 }, null], [{ f: 'read' }, 0]).map((o, i) =>
      i === 0 ? { ...o, op: null } : o,
    );
    expect(verdictOf(counter, mixed)).toMatchObject({ verdict: 'ok', operations: 1 });
  });
});
