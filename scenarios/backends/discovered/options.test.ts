import { expect, test } from 'vitest';
import { discovered } from './discovered.ts';
import { checkPatterns, fieldsGivenFor, isWanted } from './options.ts';
import type { Route } from './play/recipe.ts';

const order: Route = { name: 'POST /orders/{id}', method: 'POST', path: '/orders/{id}' };

test.each<[unknown, string]>([
  ['http://api', 'it takes options'],
  [{ exept: [] }, 'exept'],
  [{ url: 'api:3000' }, 'url must be the address of a service'],
  [{ url: 'http://api:3000/v1' }, 'without a path'],
  [{ only: 'POST /orders' }, 'only and except take lists of routes'],
  [{ except: [/orders/] }, 'only and except take lists of routes'],
  [{ accounts: [{}] }, 'accounts takes a list of objects'],
  [{ values: [] }, 'values takes an object'],
  [{ values: { 'POST /orders': 'x' } }, 'the values of POST /orders must be an object'],
  [{ values: { 'POST /orders': { coupon: 'x' } } }, 'coupon'],
  [{ values: { 'POST /orders': { body: 'x' } } }, 'the body of POST /orders must be an object'],
  [{ searchRequests: 0 }, 'searchRequests must be a positive integer'],
  [{ searchRequests: 1.5 }, 'searchRequests must be a positive integer'],
])('%o is refused at once, with a next step', (options, message) => {
  expect(() => discovered(options as never)).toThrow(
    expect.objectContaining({
      code: 'BAD_SCENARIO',
      message: expect.stringContaining(message),
      next: expect.stringMatching(/\w/),
    }),
  );
});

test.each([
  { accounts: { password: 'swordfish' } },
  { accounts: ['ada:swordfish'] },
  { values: 'swordfish' },
  { values: { 'POST /orders': { headers: 'swordfish' } } },
])('the error for %j does not show the secret', (options) => {
  expect(() => discovered(options as never)).toThrow(
    expect.objectContaining({ message: expect.not.stringContaining('swordfish') }),
  );
});

test.each([{ only: ['GET *'] }, { except: ['GET *'] }, { values: { 'GET *': {} } }])(
  'each pattern of %j must fit a route',
  (choices) => {
    expect(() => checkPatterns([order], choices)).toThrow('the program has no route "GET *"');
  },
);

test('`except` goes before `only`', () => {
  expect(isWanted(order, { only: ['POST *'] })).toBe(true);
  expect(isWanted(order, { only: ['POST *'], except: ['* /orders/{id}'] })).toBe(false);
});

test('given headers are in lower case, and the body of an operation of GraphQL holds its variables', () => {
  const values = { '*': { headers: { 'X-Key': 'a' }, body: { size: 2 } } };
  const placesFor = (route: Route) => fieldsGivenFor(route, { values }).map(({ at }) => at.join('.'));
  expect(placesFor(order)).toEqual(['headers.x-key', 'body.size']);
  expect(placesFor({ ...order, operation: 'order' })).toEqual(['headers.x-key', 'body.variables.size']);
});
