/** From the entries of a HAR file to journeys. `cli/backends/record.test.ts` also replays them. */
import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { fieldsOf, withFields } from '../../programs/services/journeys/fields.ts';
import { cleaned } from './clean.ts';
import { entry } from './entry.test-support.ts';
import { exchangesOf, harText, readHar } from './har.ts';
import { journeysOf } from './journeys.ts';
import { linksOf } from './links.ts';
import { stepNameOf } from './operations.ts';
import { scriptOf } from './script.ts';
import { selected } from './select.ts';
import { stepsOf } from './steps.ts';

const TOKEN = 'a8f3k2j9d7s6h5g4f3d2';
const bearer = { headers: { authorization: `Bearer ${TOKEN}` } };
const shop = [
  entry('POST /users', { email: 'ann@example.com', password: 'hunter2x' }),
  entry('POST /login', { email: 'ann@example.com', password: 'hunter2x' }, { token: TOKEN }),
  entry('POST /orders', { title: 'Tea' }, { id: 7 }, bearer),
  entry('GET /orders/7', undefined, { id: 7 }, bearer),
];

describe('a file', () => {
  function journeysIn(content: string | Buffer) {
    const file = join(folderWith({}), 'a.har');
    writeFileSync(file, content);
    const steps = stepsOf(selected(readHar(file).exchanges).kept);
    return journeysOf(scriptOf(steps)).map(({ own }) => own.map((at) => steps[at]));
  }
  const har = (entries: readonly unknown[]): string => JSON.stringify({ log: { entries } });
  const inBase64 = shop.map(({ request, response }) => ({
    request,
    response: {
      ...response,
      content: { ...response.content, text: btoa(response.content.text), encoding: 'base64' },
    },
  }));
  const noise = [
    entry('GET /slow', undefined, {}, { status: -1 }),
    entry('GET /broken', undefined, {}, { status: 502 }),
    entry('OPTIONS /orders'),
    entry('POST https://tracker.example.org/hit', {}),
    { request: { method: 'GET', url: 'data:image/png,x' }, response: {} },
    { ...entry('GET /logo.png'), response: { status: 200 } },
    null,
  ];

  test.each([
    ['a BOM', `\ufeff${har(shop)}`],
    ['UTF-16', Buffer.from(`\ufeff${har(shop)}`, 'utf16le')],
    ['bodies in base64', har(inBase64)],
    ['failed entries, static files, other origins and repeats', har([...shop, ...noise, shop[3]])],
    ['the form that record writes', harText(exchangesOf(shop), '1')],
  ])('with %s gives the same journeys', (_, content) => {
    expect(journeysIn(content)).toEqual(journeysIn(har(shop)));
    expect(journeysIn(content).map(({ length }) => length)).toEqual([4]);
  });

  test.each([
    [har(shop).slice(0, 99), 'not valid JSON'],
    ['{}', 'no HAR file'],
    ['PK\x03\x04', 'ZIP archive'],
  ])('%j is refused', (content, message) => {
    expect(() => journeysIn(content)).toThrow(message);
  });

  test('that is too large is refused unread', () => {
    const file = join(folderWith({ 'a.har': '' }), 'a.har');
    truncateSync(file, 251e6);
    expect(() => readHar(file)).toThrow('it has 251 MB, and the limit is 250');
  });
});

describe('a value is linked to the response that gave it', () => {
  const made = [
    entry('POST /users', {}, { id: 1 }),
    entry('POST /posts', { userId: 1 }, { id: 1, likes: 5 }),
  ];
  const sources = (...entries: readonly object[]) =>
    linksOf(exchangesOf(entries))
      .at(-1)!
      .links.map(({ from }) => from.step);

  test.each([
    [entry('GET /users/1/posts/1'), [0, 1]],
    [entry('GET /search?postId=1&page=1&limit=5'), [1]],
    [entry('POST /graphql', { query: 'mutation { removeUser(id: "1") }' }), [0]],
    [entry('POST /trpc/post.publish', { json: { id: 1 } }), [1]],
    [entry('GET /comments/1'), []],
    [entry('POST /teams', { users: [1], posts: { connect: [{ id: 1 }] }, size: 1 }), [0, 1]],
    [entry('POST /teams', { user: 1, posts: { set: [1] } }), [0, 1]],
    [entry('GET /search?posts=1,8'), [1]],
  ])('by the names around it: %#', (last, expected) => {
    expect(sources(...made, last)).toEqual(expected);
  });

  test('the write that made it counts, and not a later list', () => {
    expect(sources(...made, entry('GET /posts', undefined, [{ id: 1 }]), entry('DELETE /posts/1'))).toEqual([
      1,
    ]);
  });

  const graphQl = (query: string, variables: object, data: object = {}) =>
    entry('POST /graphql', { query, variables }, { data });
  test.each([
    ['mutation ($id: ID) { setOrderMethod(shippingMethodId: $id) }', 0],
    ['mutation ($id: ID) { addNoteToOrder(id: $id) }', 1],
    ['mutation ($id: ID) { moveParcelToState(id: $id) }', 2],
  ])('by the arguments and types of GraphQL: %s', (query, expected) => {
    const earlier = [
      graphQl('{ shippingMethods { id } }', {}, { shippingMethods: [{ id: 1 }] }),
      graphQl('mutation { addItem { ... on Order { id } } }', {}, { addItem: { id: 1 } }),
      graphQl('mutation { addParcelToOrder { id } }', {}, { addParcelToOrder: { id: 1 } }),
      graphQl('mutation { setParcelSize { id } }', {}, { setParcelSize: { id: 1, __typename: 'Size' } }),
    ];
    expect(sources(...earlier, graphQl(query, { id: 1 }))).toEqual([expected]);
  });

  test('a long id counts inside a text, and as a key', () => {
    const id = '0b5f8a7e-3c1d-4e2f-9a6b-7c8d9e0f1a2b';
    for (const body of [{ filter: `item eq '${id}'` }, { amounts: { [id]: 2 } }])
      expect(sources(entry('POST /items', {}, { id }), entry('POST /carts', body))).toEqual([0]);
  });

  test('a location counts', () => {
    const created = entry('POST /carts', {}, {}, { given: { location: '/carts/31' } });
    expect(sources(created, entry('GET /carts/31'))).toEqual([0]);
  });

  test('but not one that the client knew first', () => {
    const listed = entry('GET /teams', undefined, [{ slug: 'a-team' }]);
    expect(sources(entry('PUT /teams/a-team', {}), listed, entry('GET /teams/a-team'))).toEqual([]);
  });
});

test('an address is new in each call if a write chose it, and not if a login names it', () => {
  const chosen = (entries: readonly object[]) =>
    [...scriptOf(stepsOf(exchangesOf(entries))).fresh].map(({ value }) => value);
  expect(chosen(shop)).toEqual(['ann@example.com', 'Tea']);
  expect(chosen(shop.slice(1))).toEqual(['Tea']);
});

describe('a clean recording', () => {
  const SECRET = 'q7w8e9r0t1y2u3i4o5p6';
  test.each([
    [entry('GET /a', undefined, {}, { headers: { 'x-api-key': SECRET } }), ['X_API_KEY']],
    [entry('GET /a', undefined, {}, { headers: { cookie: `theme=dark; who=${SECRET}` } }), ['WHO']],
    [
      entry('GET /a', undefined, {}, { headers: { authorization: `Basic ${btoa(`ann:${SECRET}`)}` } }),
      ['PASSWORD'],
    ],
    [entry('POST /a', {}, {}, { headers: { 'x-shop-hmac': SECRET }, status: 401 }), []],
    [entry(`GET /a?access_token=${SECRET}`), ['ACCESS_TOKEN']],
    [entry('POST /graphql', { query: `mutation { login(password: "${SECRET}") }` }), ['PASSWORD']],
    [entry('POST /login', { password: SECRET }, {}, { status: 401 }), []],
    [entry('GET /a', undefined, { apiKey: SECRET, text: `Your key is ${SECRET}.` }), []],
    [entry('GET /a', undefined, {}, { given: { 'set-cookie': `a=1\nsid=${SECRET}; Secure` } }), []],
    [entry('POST /login', { password: `[${SECRET}` }), ['PASSWORD']],
    [entry('POST /api/auth/callback/credentials', { password: SECRET }), ['PASSWORD']],
    [entry('POST /auth/user/emailpass', { password: SECRET }, { token: TOKEN }), ['PASSWORD']],
    [entry('POST /auth/user/emailpass/register', { password: SECRET }, { token: TOKEN }), []],
    [entry('PUT /me', { currentPassword: SECRET }), ['CURRENT_PASSWORD']],
    [entry('POST /api/auth/users', { password: SECRET }), []],
    [
      entry('GET /a', undefined, {}, { headers: { authorization: `Basic ${btoa(`${SECRET}:`)}` } }),
      ['API_KEY'],
    ],
    [entry('GET /a', undefined, {}, { headers: { 'x-access': `Bearer ${SECRET}` } }), ['AUTHORIZATION']],
    [entry('GET /a', undefined, {}, { headers: { referer: `https://a.example/?q=${SECRET}` } }), []],
    [entry('POST /join', { lobbyKey: 'open-sesame', sortKey: 'name' }), ['LOBBY_KEY']],
    [entry('PUT /user/info', { password: SECRET }), []],
    [entry(`GET /callback?code=${SECRET}`), ['CODE']],
    [entry('GET /a', undefined, {}, { given: { location: `done#access_token=${SECRET}` } }), []],
    [entry('GET /a', undefined, {}, { given: { link: `</a?access_token=${SECRET}>; rel=next` } }), []],
    [entry('GET /a', undefined, { tokens: { access: SECRET } }), []],
    [entry('GET /a', undefined, { page: `<script>start({ token: '${SECRET}' })</script>` }), []],
    [entry('GET /a', undefined, { url: `amqp://me:${SECRET}@queue` }), []],
  ])('has no credential: %#', (one, names) => {
    const { exchanges, variables } = cleaned(exchangesOf([one]));
    const values = exchanges.flatMap(({ request }) => fieldsOf(request));
    expect(JSON.stringify([exchanges, values])).not.toContain(SECRET);
    expect([...variables.keys()]).toEqual(names);
  });

  test('keeps the date of a token', () => {
    const listed = entry('GET /tokens', undefined, { tokens: [{ createdAt: '2031-12-29T06:35:18.402Z' }] });
    expect(cleaned(exchangesOf([listed])).secrets).toEqual([]);
  });

  test('keeps an ordinary word that is also a password', () => {
    const { exchanges } = cleaned(
      exchangesOf([entry('POST /users', { password: 'password' }), entry('PUT /me/password')]),
    );
    expect(exchanges.map(({ request }) => request.body + request.target)).toEqual([
      expect.stringContaining('"Made-Up'),
      '/me/password',
    ]);
  });

  test('keeps its links, and has one password for the sign-up and the login', () => {
    const { exchanges, variables } = cleaned(exchangesOf(shop));
    const sources = (all: typeof exchanges) => linksOf(all).map(({ links }) => links.map(({ from }) => from));
    expect(sources(exchanges)).toEqual(sources(exchangesOf(shop)));
    expect(exchanges[0]!.request.body).toBe(exchanges[1]!.request.body);
    expect([JSON.stringify(exchanges).includes('hunter2x'), variables.size]).toEqual([false, 0]);
  });
});

test.each([
  ['application/json', '{ "a": [7, "7"], "b": 1.0 }', '{"a":["x y&","x y&"],"b":1}'],
  ['application/json', '{ "b": 1.0 }', '{ "b": 1.0 }'],
  ['application/x-www-form-urlencoded', 'a[b]=7&c=d+e', 'a[b]=x%20y%26&c=d+e'],
  [
    'multipart/form-data; boundary=B',
    '--B\r\nContent-Disposition: form-data; name="a"\r\n\r\n7\r\n--B--',
    '--B\r\nContent-Disposition: form-data; name="a"\r\n\r\nx y&\r\n--B--',
  ],
])('a value in %s is replaced in its own encoding: %j', (type, body, expected) => {
  const message = { target: '/', headers: [['content-type', type] as const], body };
  expect(withFields(message, ({ value }) => (value === '7' ? 'x y&' : value)).body).toBe(expected);
});

test.each([
  ['GET /orders/abc?full=1', 'GET /orders/{id}'],
  ['POST /orders', 'POST /orders'],
])('the live request %s is named after its step', (line, name) => {
  const call = { $journey: stepsOf(exchangesOf(shop)), to: 'api', fresh: [] };
  expect(stepNameOf(exchangesOf([entry(line)])[0]!, call)).toBe(name);
});
