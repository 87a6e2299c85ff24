import { expect, test } from 'vitest';
import { expected, tried } from './parties.test-support.ts';

test.each([
  'seed',
  'cache',
  'branches',
  'results',
  'job',
  'purge',
  'schedule',
  'sync',
  'report',
  'migrate',
  'migrate-in-set-up',
  'routes',
  'rights',
  'pool',
  'limiter',
  'transfer',
  'transfer-503',
  'admins',
  'middleware',
  'ledger',
  'duration',
  'budget',
  'padded',
] as const)('%s: the mistake is the only finding, and the mended program passes', (program) =>
  expect(tried(program)).toEqual({
    mistaken: [expect.stringMatching(expected[program])],
    mended: [],
    left: [],
  }),
);
