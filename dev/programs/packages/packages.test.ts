import { test } from 'vitest';
import { expectSameAgain, expectSameAsOnNode, slow } from './packages.test-support.ts';
import { names } from './worlds.ts';

test.each(names.filter((name) => !slow.includes(name)))(
  '%s does the same as on Node, deterministically',
  expectSameAsOnNode,
);

test('no program leaves anything that changes a later one: some do the same again, in the other order', () =>
  expectSameAgain(['ws', 'pino', 'ioredis', 'express', 'async-hooks']));
