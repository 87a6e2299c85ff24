import { describe } from 'vitest';
import { otherSteps, testTroubleAt } from './journal-trouble.test-support.ts';

describe('no acknowledged write is lost', () => testTroubleAt(otherSteps));
