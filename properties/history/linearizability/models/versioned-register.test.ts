import { describe, expect, test } from 'vitest';
import { verdict } from './collections/sequence.test-support.ts';
import { versionedRegister } from './versioned-register.ts';

const read = { f: 'read' };
const write = (value: unknown) => ({ f: 'write', value });
const cas = (from: unknown, to: unknown) => ({ f: 'cas', from, to });

describe('a versioned register', () => {
  test('adds 1 to its version with each change', () => {
    const changes = [
      [write('a'), { version: 1 }] as const,
      [cas('a', 'b'), { version: 2 }] as const,
      [cas('a', 'c'), false] as const,
    ];
    expect(verdict(versionedRegister, ...changes, [read, { version: 2, value: 'b' }])).toBe('ok');
    expect(verdict(versionedRegister, ...changes, [read, { version: 3, value: 'b' }])).toBe('violation');
    expect(verdict(versionedRegister, ...changes, [read, { version: 2, value: 'a' }])).toBe('violation');
    expect(verdict(versionedRegister, [write('a'), { version: 2 }])).toBe('violation');
    expect(verdict(versionedRegister, [read, { version: 0, value: null }])).toBe('ok');
  });

  test('accepts any version if an answer does not show it', () => {
    const written = [write('a'), null] as const;
    expect(verdict(versionedRegister, written, [read, { version: null, value: 'a' }])).toBe('ok');
    expect(verdict(versionedRegister, written, [read, { version: 1 }])).toBe('ok');
    expect(verdict(versionedRegister, written, [read, { version: null, value: 'b' }])).toBe('violation');
    expect(verdict(versionedRegister, written, [read, { version: 2 }])).toBe('violation');
  });

  test('infers from a version that a write of unknown result took effect', () => {
    const history = [[write('a'), { version: 1 }] as const, [write('b')] as const];
    expect(verdict(versionedRegister, ...history, [write('c'), { version: 3 }])).toBe('ok');
    expect(verdict(versionedRegister, ...history, [write('c'), { version: 4 }])).toBe('violation');
  });
});
