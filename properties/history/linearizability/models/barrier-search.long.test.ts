import { describe } from 'vitest';
import { testAgainstBruteForce } from './barrier-search.test-support.ts';

describe('the search with barriers', () => testAgainstBruteForce(201, 2_000));
