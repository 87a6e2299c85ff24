import { describe, expect, test } from 'vitest';
import { NO_RESPONSE, type Exchange } from './exchanges.ts';
import { guess } from './fit.ts';
import { Secrets } from './secrets.ts';
import { CONSTANT, Templates } from './templates.ts';
import { fill, responseOf, valuesAt } from './parts/values.mjs';

type Headers = Record<string, string>;

function exchange(
  line: string,
  body: unknown,
  answer: unknown = '',
  headers: Headers = {},
  got: Headers = {},
): Exchange {
  const [method = '', target = ''] = line.split(' ');
  const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
  const bytes = Buffer.from(textOf(body)).toString('latin1');
  const http = {
    version: 1,
    method,
    target,
    headers: Object.entries(headers),
    body: bytes,
    host: 0,
    port: 80,
    isTls: false,
  } as const;
  const route = line.replace(/\d+/g, '*');
  const response = responseOf(200, Object.entries(got), textOf(answer));
  return { request: { client: 0, route, call: route, http }, response, commits: [] };
}

/** The texts of the last request, with the likely choices, and with new names in the others. */
function textsOfLast(...all: Exchange[]) {
  const templates = new Templates(new Secrets(all));
  for (const source of all.slice(0, -1)) {
    const slots = templates.slotsOf(source);
    const choices = slots.map((slot) => (slot.isNumber ? null : slot.renamed) ?? slot.choices[0] ?? CONSTANT);
    templates.settle(source, slots, choices, true);
  }
  const { texts, live, variables } = guess(templates, all.at(-1)!);
  const sources = live.map(({ giver, place }) => `${giver.request.route} ${valuesAt(giver.response, place)}`);
  return { texts, sources, variables: variables.map(({ name }) => name) };
}

describe('live values', () => {
  test('a number comes from the route of its thing, and an amount stays', () => {
    const { texts, sources } = textsOfLast(
      exchange('POST /teams', {}, { data: { id: 1 } }),
      exchange('POST /users', {}, { id: 1 }),
      exchange('POST /teams/1/members', { userIds: [1], amount: 1 }),
    );
    expect(texts).toEqual(['/teams/{{id}}/members', '{"userIds":[{{id2}}],"amount":1}']);
    expect(sources).toEqual(['POST /teams 1', 'POST /users 1']);
  });

  test('tokens come from JSON, a cookie, a page and a Location', () => {
    const { texts, sources, variables } = textsOfLast(
      exchange(
        'POST /login',
        '',
        { token: 'eyJh.b1c2d3e4f5.g' },
        {},
        { 'set-cookie': 'a.sid=s%3A7x; Path=/' },
      ),
      exchange('GET /form', '', '<input name="csrf" value="k9j8h7g6f5d4s3">'),
      exchange('POST /carts', '', '', {}, { location: '/carts/7' }),
      exchange('POST /carts/7', 'csrf=k9j8h7g6f5d4s3', '', {
        'content-type': 'application/x-www-form-urlencoded',
        authorization: 'Bearer eyJh.b1c2d3e4f5.g',
        cookie: 'a.sid=s%3A7x; theme=dark',
      }),
    );
    expect(texts.join(' ')).toBe(
      '/carts/{{carts}} csrf={{csrf}} application/x-www-form-urlencoded Bearer {{token}} a.sid={{asid}}; theme=dark',
    );
    expect([sources.length, variables]).toEqual([4, []]);
  });

  test('an id inside a query of GraphQL is live', () => {
    const { texts } = textsOfLast(
      exchange(
        'POST /graphql',
        { query: 'mutation { addPost { id } }' },
        { data: { addPost: { id: 'ckx91a7bq0001' } } },
      ),
      exchange('POST /graphql', { query: 'mutation { like(post: "ckx91a7bq0001") }' }),
    );
    expect(texts[1]).toBe(String.raw`{"query":"mutation { like(post: \"{{id}}\") }"}`);
  });
});

test('a new name keeps its form, and is the same wherever it is used', () => {
  const key = '0b9f6c1e-8a52-4c1b-9d3e-5f7a2b4c6d8e';
  const account = { email: 'ann@example.com', password: 'Correct-horse-1' };
  const { texts, variables } = textsOfLast(
    exchange('POST /users', { ...account, key, plan: 'free' }, { ...account, key }),
    exchange(`POST /keys/${key}?by=ann%40example.com`, { ...account, plan: 'free' }),
  );
  expect(texts).toEqual([
    '/keys/{{new}}a-8a44-4a4a-8a4a-4a4a4a4a4a84?by=ann{{new}}%40example.com',
    '{"email":"ann{{new}}@example.com","password":"{{secret}}","plan":"free"}',
  ]);
  expect(variables).toEqual([]);
});

test('credentials that no request has made become variables', () => {
  const login = { email: 'admin@example.com', password: 'Admin-pass-1' };
  const { texts, variables } = textsOfLast(exchange('POST /login', login, '', { 'x-api-key': 'abc' }));
  expect(texts.join(' ')).not.toMatch(/admin|abc/i);
  expect(variables.sort()).toEqual(['RACE_EMAIL', 'RACE_PASSWORD', 'RACE_X_API_KEY']);
  const values = { RACE_EMAIL: 'a@b.c', RACE_PASSWORD: 'a "\\ one' };
  expect(JSON.parse(fill(texts[1]!, values))).toEqual({ email: 'a@b.c', password: 'a "\\ one' });
});

test('a password inside a query of GraphQL becomes a variable', () => {
  const { texts } = textsOfLast(
    exchange('POST /graphql', { query: 'mutation { login(password: "S3cret! pw") }' }),
  );
  expect(texts[1]).toBe(String.raw`{"query":"mutation { login(password: \"{{RACE_PASSWORD|json}}\") }"}`);
});

test.each(['{{new}} {{RACE_URL}} {{}} {{{x}}} é', '{{{{'])('the text %s of a user stays as it is', (text) => {
  const { texts } = textsOfLast(exchange('POST /notes', { text }));
  expect(JSON.parse(fill(texts[1]!, { new: '1', RACE_URL: '2' }))).toEqual({ text });
});

test('nothing of a secret stays in a template, whether it is made up or a variable', () => {
  const body = { name: 'c1x1', clientSecret: 'Cs7dF2gH9jK4lZ1x', apiKey: '9f3c1a7be04d52c86a1f7d30b9e4c258' };
  const source = {
    request: {
      client: 0,
      route: 'POST /p',
      call: 'p',
      http: {
        version: 1,
        method: 'POST',
        target: '/p',
        body: JSON.stringify(body),
        host: 1,
        port: 80,
        isTls: false,
        headers: [
          ['content-type', 'application/json'],
          ['x-internal', 'Hj4kL9pQ2wE7rT5yU8iO3aS6'],
        ],
      },
    },
    response: NO_RESPONSE,
    commits: [],
  } as const;
  const templates = new Templates(new Secrets([source]));
  const slots = templates.slotsOf(source);
  for (const choices of [slots.map((slot) => slot.renamed ?? CONSTANT), slots.map(() => CONSTANT)])
    expect(templates.templateOf(source, slots, choices).texts.join()).not.toMatch(/Cs7d|d30b|Hj4k/);
});
