import { test } from 'vitest';
import { expectSameAgain, expectSameAsOnNode, slow } from './packages.test-support.ts';
import { names } from './worlds.ts';

test.each(slow)('%s does the same as on Node, deterministically', expectSameAsOnNode);

test('no program leaves anything that changes a later one: all do the same again, in both orders', async () => {
  await expectSameAgain(names.toReversed());
  await expectSameAgain(names);
});
