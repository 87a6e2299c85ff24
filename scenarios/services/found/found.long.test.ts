import { test } from 'vitest';
import { expectDecidingStep } from './found.test-support.ts';

// It runs PostgreSQL, which takes longest.
test('points', () =>
  expectDecidingStep(
    'points',
    /^db answered points for request B: SELECT points FROM members WHERE id = \d →/,
  ));
