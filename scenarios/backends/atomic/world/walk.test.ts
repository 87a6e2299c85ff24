import { expect, test } from 'vitest';
import { calls, scenario, services } from '../../index.ts';
import { folderWith } from '../../init-app/project.test-support.ts';
import { planWalk } from './walk.ts';

const workload = calls({ a: {}, b: {}, c: {}, d: {}, e: {} });

test.each([
  ['functions', undefined, 45],
  ['journeys of one request', 5, 45],
  ['journeys of six requests', 30, 15],
  ['journeys of a hundred requests', 500, 10],
])('the number of calls in the walk of five %s', (_, requestsPerRound, length) => {
  const from = folderWith({ 'api.mjs': '', 'client.mjs': 'export let a, b, c, d, e;' });
  const process = services({ api: './api.mjs' }, { from, client: './client.mjs' });
  const plan = scenario({ name: 'shop', process, workload, properties: [] }).plan(1);
  expect(planWalk({ ...workload, requestsPerRound }, plan, 0)).toHaveLength(length);
});
