import { test } from 'vitest';
import { expectDecidingStep } from './found.test-support.ts';

// These two take longest.
test('mails', () => expectDecidingStep('mails', /^worker-\d crashed before it sent XACK orders mailers …$/));

test('points', () =>
  expectDecidingStep(
    'points',
    /^db answered points for request B: SELECT points FROM members WHERE id = \d →/,
  ));
