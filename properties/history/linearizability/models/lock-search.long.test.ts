import { describe } from 'vitest';
import { testAgainstBruteForce } from './lock-search.test-support.ts';

describe('the search with locks', () => testAgainstBruteForce(201, 2_000));
