import { describe, test } from 'vitest';
import { definitions } from './index.ts';
import { expectToSurvive } from './unruly-clients.test-support.ts';

const seeds = Array.from({ length: 3 }, (_, at) => 2 + at);

describe.each(definitions)('no client can crash $name', ({ name }) => {
  test.each(seeds)('seed %i', (seed) => expectToSurvive(name, seed, 300));
});
