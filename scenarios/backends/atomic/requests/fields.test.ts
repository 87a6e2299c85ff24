import { expect, test } from 'vitest';
import {
  areNamedAlike,
  asksAgain,
  customHeadersOf,
  fieldsOf,
  labelOf,
  routeOf,
  withFields,
} from './fields.ts';
import type { HttpRequest, Request } from '../plan/trial.ts';

function http(target: string, body = '', headers: Record<string, string> = {}): HttpRequest {
  return {
    version: 1,
    method: 'POST',
    target,
    headers: Object.entries(headers),
    body,
    host: 1,
    port: 80,
    isTls: false,
  };
}

const requestOf = (sent: HttpRequest, op = {}): Request => ({
  client: 0,
  call: 'send',
  route: routeOf(sent, op),
  http: sent,
});

test.each([
  ['/v2/orders/17/pay?at=1', {}, 'POST /v2/orders/*/pay'],
  ['/teams/red/members', { f: 'join', team: 'red' }, 'POST /teams/*/members'],
  ['/users/ann%40example.com', {}, 'POST /users/*'],
  ['/billing.v1.Invoices/Issue', {}, 'POST /billing.v1.Invoices/Issue'],
])('the route of %s', (target, op, route) => expect(routeOf(http(target), op)).toBe(route));

test('each operation of GraphQL is a route, and its text is no argument', () => {
  const body = JSON.stringify({
    query: 'mutation ($id: ID!) {\n review(id: $id) { id } }',
    variables: { id: 4 },
  });
  const request = requestOf(http('/graphql', body));
  expect(request.route).toBe('POST /graphql review');
  expect([...fieldsOf(request)]).toEqual([['body variables id', 4]]);
});

test('fields are read from path, query, headers and body, and written back', () => {
  const headers = { authorization: 'Bearer a', 'idempotency-key': 'k1', 'user-agent': 'node' };
  const request = requestOf(http('/orders/7/items?note=a%20b', '{"items":[{"id":3,"name":"tea"}]}', headers));
  expect(Object.fromEntries(fieldsOf(request))).toEqual({
    'path 2': '7',
    'query note': 'a b',
    user: '[["authorization","Bearer a"]]',
    'header idempotency-key': 'k1',
    'body items 0 id': 3,
    'body items 0 name': 'tea',
  });
  const values = { 'path 2': 8, 'query note': 'c&d', user: '[["cookie","s=b"]]', 'body items 0 id': '4' };
  expect(withFields(request, new Map(Object.entries(values))).http).toMatchObject({
    target: '/orders/8/items?note=c%26d',
    headers: Object.entries({ 'idempotency-key': 'k1', 'user-agent': 'node', cookie: 's=b' }),
    body: '{"items":[{"id":4,"name":"tea"}]}',
  });
  expect([labelOf('path 2', request), labelOf('body order_id', request)]).toEqual(['orderid', 'orderid']);
});

test.each([
  ['application/x-www-form-urlencoded', 'seat=4&name=ann', 'body name', 'seat=4&name=bobby'],
  [
    'application/grpc',
    '\0\0\0\0\x08\x08\xac\x02\x12\x03ann',
    'body #2',
    '\0\0\0\0\x0a\x08\xac\x02\x12\x05bobby',
  ],
  ['multipart/form-data', '{"name":"ann"}', 'body name', '{"name":"ann"}'],
])('a body of the type %s', (type, body, field, changed) => {
  const request = requestOf(http('/seats', body, { 'content-type': type }));
  expect(withFields(request, new Map([[field, 'bobby']])).http!.body).toBe(changed);
});

test('a word that a response has given as an id is no part of a route', () =>
  expect(routeOf(http('/links/WiJTqJzW/stats'), {}, new Set(['WiJTqJzW']))).toBe('POST /links/*/stats'));

test.each([
  ['body segments 0', true],
  ['body segmentIds 0', true],
  ['body segmentName', false],
  ['body userId', false],
])('%s is named like the id in /segments/7: %s', (field, isAlike) =>
  expect(areNamedAlike('path 2', requestOf(http('/segments/7')), field, requestOf(http('/flags')))).toBe(
    isAlike,
  ),
);

test.each([
  ['PUT', '/seats/1', 'ann', true],
  ['PUT', '/seats/1', 'bob', false],
  ['DELETE', '/seats/1', 'bob', true],
  ['POST', '/logout', 'ann', true],
  ['POST', '/coupons/1/redeem', 'ann', false],
  ['PATCH', '/products/1/take', 'ann', false],
  ['POST', '/stock/remove', 'ann', false],
])('%s %s by ann, and then by %s, is a repeat: %s', (method, target, user, expected) => {
  const by = (authorization: string) => requestOf({ ...http(target, '', { authorization }), method });
  expect(asksAgain(by('ann'), by(user))).toBe(expected);
});

test.each([
  ['/orders/7/cancel', 'POST /orders/*/cancel'],
  ['/orders/blue/cancel', 'POST /orders/*/cancel'],
  ['/blue', 'POST /*'],
])('if responses have named orders, cancel and blue, %s is %s', (target, route) =>
  expect(routeOf(http(target), {}, new Set(['orders', 'cancel', 'blue']))).toBe(route),
);

test('a proxy may name the user in a header, but the address of a client is no user', () => {
  const sent = http('/orders', '', { 'x-forwarded-for': '10.0.0.1', 'x-forwarded-email': 'ann@example.com' });
  expect(customHeadersOf(requestOf(sent))).toEqual([['x-forwarded-email', 'ann@example.com']]);
});
