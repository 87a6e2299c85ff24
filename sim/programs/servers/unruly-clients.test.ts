import { test } from 'vitest';
import { definitions } from './index.ts';
import { expectToSurvive } from './unruly-clients.test-support.ts';

test.each(definitions)('no client can crash $name', ({ name }) => expectToSurvive(name, 1, 150));
