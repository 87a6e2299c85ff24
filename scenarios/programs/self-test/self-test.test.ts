import { expect, test } from 'vitest';
import { selfTest } from './self-test.ts';

test('the self-test passes on this Node, with the known hash', async () => {
  expect(await selfTest()).toBeNull();
});
