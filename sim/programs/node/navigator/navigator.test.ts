/** A world has `navigator` only from Node 22 on, so this test needs no world. */
import { expect, test } from 'vitest';
import { namedNode } from '../../program/seen-node.ts';
import { navigatorGlobals } from './navigator.ts';

test('navigator names the version that programs see, and has locks from Node 24 on', () => {
  const of = (version: string) =>
    (navigatorGlobals(namedNode(version)) as { navigator: { userAgent: string } }).navigator;
  expect([of('22').userAgent, 'locks' in of('22'), 'locks' in of('24')]).toEqual(['Node.js/22', false, true]);
});
