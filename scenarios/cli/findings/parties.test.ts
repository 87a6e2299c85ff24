import { expect, test } from 'vitest';
import { expected, tried } from './parties.test-support.ts';

test.each(['callback', 'billing', 'users'] as const)(
  '%s: the mistake is the only finding, and the mended program passes',
  (program) =>
    expect(tried(program)).toEqual({
      mistaken: [expect.stringMatching(expected[program])],
      mended: [],
      left: [],
    }),
);
