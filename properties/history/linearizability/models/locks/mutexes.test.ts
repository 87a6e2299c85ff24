/** Locks and semaphores: what they allow and what they do not. */
import { describe, expect, test } from 'vitest';
import { fencedMutex } from './fenced-mutex.ts';
import { mutex } from './mutex.ts';
import { ownedMutex } from './owned-mutex.ts';
import { reentrantMutex, reentrantMutexOf } from './reentrant-mutex.ts';
import { semaphore, semaphoreOf } from './semaphore.ts';
import { verdictOf, operation, verdict } from '../collections/sequence.test-support.ts';

const acquire = { f: 'acquire' };
const release = { f: 'release' };
const by = (client: string | number, op: object) => ({ ...op, client });

describe('a mutex', () => {
  test('has one holder at a time, and anyone may release it', () => {
    expect(verdict(mutex, [acquire, true], [acquire, false], [release, true], [acquire, true])).toBe('ok');
    expect(verdict(mutex, [acquire, true], [acquire, true])).toBe('violation');
    expect(verdict(mutex, [release, true])).toBe('violation');
    expect(verdict(mutex, [acquire, false])).toBe('violation');
  });

  test('may have been released by a client that never got an answer', () => {
    expect(verdict(mutex, [acquire, true], [release], [acquire, true])).toBe('ok');
    expect(verdict(mutex, [acquire, true], [release], [acquire, true], [acquire, true])).toBe('violation');
  });
});

describe('a mutex with an owner', () => {
  test('is released only by its owner, and cannot be acquired twice', () => {
    const held = [by('a', acquire), true] as const;
    expect(verdict(ownedMutex, held, [by('a', release), true], [by('b', acquire), true])).toBe('ok');
    expect(verdict(ownedMutex, held, [by('b', release), true])).toBe('violation');
    expect(verdict(ownedMutex, held, [by('b', release), false], [by('a', acquire), false])).toBe('ok');
    expect(verdict(ownedMutex, held, [by('a', acquire), true])).toBe('violation');
    expect(verdict(ownedMutex, held, [by('b', acquire), true])).toBe('violation');
  });
});

describe('a reentrant mutex', () => {
  test('can be acquired by its owner up to the limit, and is free after as many releases', () => {
    const twice = [[by('a', acquire), true] as const, [by('a', acquire), true] as const];
    expect(verdict(reentrantMutex, ...twice, [by('a', acquire), false], [by('b', acquire), false])).toBe(
      'ok',
    );
    expect(verdict(reentrantMutex, ...twice, [by('a', acquire), true])).toBe('violation');
    expect(verdict(reentrantMutexOf(3), ...twice, [by('a', acquire), true])).toBe('ok');
    expect(verdict(reentrantMutex, ...twice, [by('a', release), true], [by('b', acquire), true])).toBe(
      'violation',
    );
    expect(
      verdict(
        reentrantMutex,
        ...twice,
        [by('a', release), true],
        [by('a', release), true],
        [by('b', acquire), true],
      ),
    ).toBe('ok');
  });

  test('belongs to the process if no client is named; 1 is not "1"', () => {
    const history = [operation(0, 1, 2, acquire, true), operation(1, 3, 4, release, true)];
    expect(verdictOf(reentrantMutex, history).verdict).toBe('violation');
    expect(
      verdictOf(
        reentrantMutex,
        history.map((o) => ({ ...o, process: 7 })),
      ).verdict,
    ).toBe('ok');
    expect(verdict(reentrantMutex, [by(1, acquire), true], [by('1', release), true])).toBe('violation');
  });

  test('needs a limit of at least 1', () => {
    expect(() => reentrantMutexOf(0)).toThrow('holdsMax must be a whole number of at least 1; got 0.');
  });
});

describe('a fenced mutex', () => {
  test('gives each grant a greater token than all before', () => {
    const grant = (client: string, token: number) => [
      [by(client, acquire), token] as const,
      [by(client, release), true] as const,
    ];
    expect(verdict(fencedMutex, ...grant('a', 3), ...grant('b', 7))).toBe('ok');
    expect(verdict(fencedMutex, ...grant('a', 3), ...grant('b', 3))).toBe('violation');
    expect(verdict(fencedMutex, ...grant('a', 3), ...grant('b', 2))).toBe('violation');
  });

  test('uses a token for a grant without an answer', () => {
    const unheard = [
      [by('a', acquire)] as const,
      [by('a', release), true] as const,
      [by('b', acquire), 1] as const,
    ];
    expect(verdict(fencedMutex, ...unheard)).toBe('violation');
    expect(verdict(fencedMutex, ...unheard.slice(0, 2), [by('b', acquire), 2])).toBe('ok');
  });

  test('covers a state that may only grant greater tokens, but not the other way round', () => {
    const [less, more] = [
      { owner: 'a', last: 1 },
      { owner: 'a', last: 2 },
    ];
    expect([fencedMutex.covers!(less, more), fencedMutex.covers!(more, less)]).toEqual([true, false]);
    expect(fencedMutex.covers!(less, { owner: 'b', last: 2 })).toBe(false);
  });

  test('can neither be acquired again by its owner nor released by others', () => {
    expect(verdict(fencedMutex, [by('a', acquire), 1], [by('a', acquire), 2])).toBe('violation');
    expect(verdict(fencedMutex, [by('a', acquire), 1], [by('b', release), true])).toBe('violation');
    expect(verdict(fencedMutex, [by('a', acquire), 1], [by('b', release), false])).toBe('ok');
  });
});

describe('a semaphore', () => {
  test('grants as many permits as it has, and takes them back only from their holder', () => {
    const both = [by('a', { ...acquire, permits: 2 }), true] as const;
    expect(
      verdict(semaphore, both, [by('b', acquire), false], [by('a', release), true], [by('b', acquire), true]),
    ).toBe('ok');
    expect(verdict(semaphore, both, [by('b', acquire), true])).toBe('violation');
    expect(verdict(semaphoreOf(3), both, [by('b', acquire), true])).toBe('ok');
    expect(verdict(semaphore, both, [by('b', release), true])).toBe('violation');
  });

  test('accepts only integers from 1 as numbers of permits', () => {
    expect(() => semaphoreOf(1.5)).toThrow('permits must be a whole number of at least 1; got 1.5.');
    expect(() => verdict(semaphore, [by('a', { ...acquire, permits: 0 }), true])).toThrow(
      expect.objectContaining({ code: 'BAD_OPERATION', operation: 0 }) as Error,
    );
  });

  test('names the holders of its permits', () => {
    const wrong = [
      operation(0, 1, 2, by('a', acquire), true),
      operation(1, 3, 4, by('b', { ...acquire, permits: 2 }), true),
    ];
    expect(verdictOf(semaphore, wrong)).toMatchObject({
      message: expect.stringContaining('“acquire 2 by b” returned “done”') as string,
      possible: ['1 of 2 free, a holds 1'],
    });
  });
});
