import { expect, test } from 'vitest';
import type { Operation } from '../requests/operations.ts';
import { countersOfWrites } from './writes.ts';

function operationOf(route: string, body = ''): Operation {
  const request = { route, http: { method: route.split(' ')[0], body } };
  return { name: route, instances: [{ request, fields: new Map() }] } as unknown as Operation;
}

const survey = {
  operations: [
    ...['POST /a', 'PUT /a', 'GET /a'].map((route) => operationOf(route)),
    operationOf('POST /graphql', '{"query":"{ books }"}'),
  ],
  failing: new Map(['PUT /a', 'DELETE /b', 'GET /b', 'POST /graphql'].map((name) => [name, 'status 403'])),
};
const reads = { 'refused-reads': { 'GET /b': 0, 'POST /graphql': 0 } };

test('the writes of the walk count, and those that the search has given up', () =>
  expect(countersOfWrites(survey)).toEqual({
    writes: { 'works POST /a': 0, 'refused PUT /a': 0, 'refused DELETE /b': 0 },
    ...reads,
  }));

test('a workload may bring its own list of writes', () =>
  expect(countersOfWrites(survey, { writes: { 'login POST /a': 0 } })).toEqual(reads));

test('a recorded write counts as refused if no journey has kept it', () => {
  const { writes } = countersOfWrites(survey, { 'recorded-dropped': { 'POST /a': 0, 'POST /c': 0 } });
  expect(writes).toMatchObject({ 'works POST /a': 0, 'refused POST /c': 0 });
});
