import { describe, expect, test } from 'vitest';
import { casRegister } from './cas-register.ts';
import { verdictOf, oneByOne, operation, verdict } from './collections/sequence.test-support.ts';

const read = { f: 'read' };
const write = (value: unknown) => ({ f: 'write', value });
const cas = (from: unknown, to: unknown) => ({ f: 'cas', from, to });

describe('a compare-and-set register', () => {
  test('holds null until the first write', () => {
    expect(verdict(casRegister, [read, null], [write(1), null], [read, 1])).toBe('ok');
    expect(verdict(casRegister, [read, 1])).toBe('violation');
    expect(verdict(casRegister, [write(1), null], [read, null])).toBe('violation');
  });

  test('writes on a cas only if it holds the expected value', () => {
    expect(verdict(casRegister, [cas(null, 1), true], [cas(1, 2), true], [read, 2])).toBe('ok');
    expect(verdict(casRegister, [write(1), null], [cas(2, 3), true])).toBe('violation');
    expect(verdict(casRegister, [write(1), null], [cas(1, 3), false])).toBe('violation');
    expect(verdict(casRegister, [write(1), null], [cas(2, 3), false], [read, 1])).toBe('ok');
  });

  test('compares objects by value, and tells 1 from "1"', () => {
    expect(verdict(casRegister, [write({ a: 1, b: 2 }), null], [read, { b: 2, a: 1 }])).toBe('ok');
    expect(verdict(casRegister, [write(1), null], [read, '1'])).toBe('violation');
  });

  test('may or may not have applied an operation without an answer', () => {
    expect(verdict(casRegister, [write(1), null], [write(2)], [read, 1], [read, 2])).toBe('ok');
    expect(verdict(casRegister, [write(1), null], [write(2)], [read, 2], [read, 1])).toBe('violation');
  });

  test('may have written the same value again after another write', () => {
    const history = [
      operation(0, 1, 2, write(1), null),
      operation(1, 3, Infinity, write(1)),
      operation(2, 4, 7, cas(1, 2), true),
      operation(3, 5, 8, write(3), null),
      operation(4, 9, 10, read, 2),
    ];
    // 1, 3, 1 again, and 2 in its place.
    expect(verdictOf(casRegister, history).verdict).toBe('ok');
    expect(verdictOf(casRegister, history.toSpliced(1, 1)).verdict).toBe('violation');
  });

  test('checks keys separately, whatever their names', () => {
    const at = (key: string, op: object) => ({ ...op, key });
    const history = ['__proto__', 'constructor', '1'].map((key) => [at(key, write(key)), null] as const);
    expect(verdict(casRegister, ...history, [at('__proto__', read), '__proto__'], [read, null])).toBe('ok');
    expect(verdict(casRegister, ...history, [at('__proto__', read), '1'])).toBe('violation');
  });

  test('describes requests, answers and possible answers in words', () => {
    const events = [
      operation(0, 1, 2, { ...write(1), key: 'k7' }, null),
      operation(1, 3, 4, { ...read, key: 'k7' }, 2),
    ];
    expect(verdictOf(casRegister, events)).toMatchObject({
      message: expect.stringContaining('Process 1’s “read k7” returned 2') as string,
      possible: ['1'],
    });
    const wrong = oneByOne([write(1), null], [cas(2, 3), true]);
    expect(verdictOf(casRegister, wrong)).toMatchObject({
      message: expect.stringContaining('“cas 2 to 3” returned “done”') as string,
    });
  });
});
