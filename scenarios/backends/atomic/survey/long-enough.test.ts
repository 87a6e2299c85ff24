import { expect, test } from 'vitest';
import { calls, scenario, services } from '../../index.ts';
import { folderWith } from '../../init-app/project.test-support.ts';
import { planWalk } from '../world/walk.ts';
import { isLongEnough } from './long-enough.ts';

test.each([
  ['a', 1, 41],
  ['a', 2, 41],
  ['a', 6, 14],
  ['a', 100, 3],
  ['abcde', 2, 45],
  ['abcde', 4, 25],
  ['abcde', 100, 15],
])('the walk of the functions %s, with %i requests in a call, has %i calls', (names, requests, length) => {
  const from = folderWith({ 'api.mjs': '', 'client.mjs': 'export let a, b, c, d, e;' });
  const process = services({ api: './api.mjs' }, { from, client: './client.mjs' });
  const workload = calls(Object.fromEntries(names.split('').map((name) => [name, {}])));
  const walk = planWalk(workload, scenario({ name: 'shop', process, workload, properties: [] }).plan(1), 0);
  const end = walk.findIndex((_, made) => isLongEnough(walk, made, made * requests));
  expect(end === -1 ? walk.length : end).toBe(length);
});
