import { test } from 'vitest';
import { expectJudgedRightly } from './correct.test-support.ts';

test('the right service holds, and its mistake is found: seats', () => expectJudgedRightly('seats'));
