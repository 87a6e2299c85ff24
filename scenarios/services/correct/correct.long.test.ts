import { test } from 'vitest';
import { expectJudgedRightly } from './correct.test-support.ts';

test.each(['parcels', 'reservations'])(
  'the right service holds, and its mistake is found: %s',
  expectJudgedRightly,
);
