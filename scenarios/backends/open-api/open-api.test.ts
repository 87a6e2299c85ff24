import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { healthy, openApi, scenario, services } from '../index.ts';
import type { ServicesOptions, Workload } from '../index.ts';
import type { Ran } from '../../programs/services/tests/application.test-support.ts';
import { reliableNetwork, ranOf } from '../../programs/services/tests/application.test-support.ts';

const json = (schema: object) => ({ content: { 'application/json': { schema } } });
const document = {
  openapi: '3.1.0',
  servers: [
    {
      url: 'https://{region}.example.com/{base}',
      variables: { base: { default: 'v1' }, region: { default: 'eu' } },
    },
  ],
  paths: {
    '/categories': { post: { requestBody: json({ $ref: '#/components/schemas/Category' }) } },
    '/categories/{id}': { delete: {} },
    '/books': {
      post: {
        requestBody: json({
          required: ['categoryId', 'isbn'],
          properties: {
            categoryId: { type: ['string', 'null'] },
            isbn: { type: 'string', pattern: '^\\d{3}-[A-C]$' },
          },
        }),
      },
      get: {
        parameters: [
          {
            name: 'limit',
            in: 'query',
            required: true,
            schema: { type: 'integer', exclusiveMinimum: 20, maximum: 22 },
          },
        ],
      },
    },
    '/books/:slug/cover': {
      put: {
        requestBody: {
          content: {
            'multipart/form-data': {
              schema: { required: ['file'], properties: { file: { type: 'string', format: 'binary' } } },
            },
          },
        },
      },
    },
    '/sessions': {
      post: {
        requestBody: json({ required: ['refreshToken'], properties: { refreshToken: { type: 'string' } } }),
      },
    },
  },
  components: {
    schemas: {
      Category: {
        allOf: [
          { required: ['ownerEmail'], properties: { ownerEmail: { type: 'string' } } },
          { properties: { id: { readOnly: true }, parent: { $ref: '#/components/schemas/Category' } } },
        ],
      },
    },
  },
};
const files = {
  'api.json': JSON.stringify(document),
  'api.mjs': `
    import { randomUUID } from 'node:crypto';
    import { readFileSync } from 'node:fs';
    import { createServer } from 'node:http';
    import { text } from 'node:stream/consumers';
    const [categories, books] = [new Set(), new Set()];
    const add = (to) => { const id = randomUUID(); to.add(id); return id; };
    const swaggerDoc = JSON.parse(readFileSync(new URL('api.json', import.meta.url)));
    function answer({ method, url, headers }, sent) {
      const [, base, thing, id] = url.split(/[/?]/);
      const body = headers['content-type'] === 'application/json' ? JSON.parse(sent) : {};
      if (base !== 'v1' || headers.authorization !== 'Bearer me') return null;
      if (thing === 'sessions') return body.refreshToken === 'again' && {};
      if (thing === 'categories' && method === 'POST') return /@/.test(body.ownerEmail) && !('id' in body) && { data: { id: add(categories) } };
      if (thing === 'categories') return categories.delete(id) && {};
      if (method === 'POST') return categories.has(body.categoryId) && /^\\d{3}-[A-C]$/.test(body.isbn) && { book: { slug: add(books) } };
      return (method === 'GET' ? /^limit=2[12]$/.test(id) : books.has(id) && sent.includes('PNG')) && [];
    }
    setTimeout(() => createServer(async (request, response) => {
      if (request.url === '/docs') return response.end('<html></html>');
      if (request.url === '/docs/swagger-ui-init.js') return response.end('var options = ' + JSON.stringify({ swaggerDoc }, null, 2) + ';\\nurl = 1;');
      const value = answer(request, await text(request));
      response.writeHead(value ? 200 : 400).end(JSON.stringify(value));
    }).listen(3000), 1200);`,
  'client.mjs': `export const login = () => ({ headers: { Authorization: 'Bearer me' }, refreshToken: 'again' });`,
};
const url = 'http://api:3000';

function worldOf(
  from: string,
  workload: Workload,
  options: ServicesOptions = { client: 'client.mjs', login: 'login' },
) {
  const process = services({ api: { run: 'api.mjs', ready: true } }, { from, ...options });
  return scenario({
    name: 'books',
    clients: 2,
    durationMs: 5_000,
    network: reliableNetwork,
    process,
    workload,
    properties: [],
  });
}
const reached = ({ calls }: Ran) =>
  [...new Set(calls.filter(({ outcome }) => outcome === 'ok').map(({ name }) => name))].sort();

function planOf(name: string, content: string | Buffer, more = {}, options = {}) {
  const from = folderWith({ ...files, [name]: content as string, ...more });
  return worldOf(from, openApi(join(from, name), { url, ...options })).plan(1).clients;
}

test('one warning names all references that lead nowhere', () => {
  const schema = { properties: { a: { $ref: '#/gone' }, b: { $ref: 'more.json#/b' }, c: { $ref: '#any' } } };
  const paths = { '/a': { post: { requestBody: json(schema), responses: { 200: { $ref: 'none.json' } } } } };
  const from = folderWith({
    ...files,
    'a.json': JSON.stringify({ paths, any: true }),
    'more.json': JSON.stringify({ b: { $ref: '#nothing' } }),
  });
  const { counters } = worldOf(from, openApi(join(from, 'a.json'), { url })).plan(1);
  expect(Object.keys(counters?.['document-warnings'] ?? {})).toEqual([
    expect.stringMatching(/a\.json: 3 references lead nowhere, .*: #\/gone, #nothing, none\.json$/),
  ]);
});

test('generated calls reach all routes, with the ids of earlier answers; a page gives the same document', async () => {
  const from = folderWith(files);
  const ran = await ranOf(worldOf(from, openApi(join(from, 'api.json'), { url })));
  expect(reached(ran)).toEqual([
    'DELETE /categories/{id}',
    'GET /books',
    'POST /books',
    'POST /categories',
    'POST /sessions',
    'PUT /books/{slug}/cover',
  ]);
  expect((await ranOf(worldOf(from, openApi(`${url}/docs`)))).hash).toBe(ran.hash);
  await expect(ranOf(worldOf(from, openApi(`${url}/nothing`)))).rejects.toThrow(
    'there is no OpenAPI document at this address: the status was 400',
  );
});

test('it needs no module of the user, and a 4xx is a call that failed', async () => {
  const from = folderWith(files);
  const { calls } = await ranOf(worldOf(from, openApi(join(from, 'api.json'), { url }), {}));
  expect([...new Set(calls.map(({ outcome }) => outcome))]).toEqual(['fail']);
});

test('a 500 for a thing that is gone does not count as a route that never works again', async () => {
  const from = folderWith({
    'api.json': JSON.stringify({ paths: { '/offers': { post: {} }, '/offers/{id}': { get: {} } } }),
    'api.mjs': `
      import { createServer } from 'node:http';
      // All offers end with the load.
      createServer(({ method, url }, response) => {
        const isOn = process.uptime() < 5;
        if (method === 'POST') response.end(isOn ? '{ "id": "a1" }' : '{}');
        else response.writeHead(isOn && url === '/offers/a1' ? 200 : 500).end();
      }).listen(3000);`,
  });
  const process = services({ api: { run: 'api.mjs', ready: true } }, { from });
  const workload = openApi(join(from, 'api.json'), { url });
  const properties = healthy({ errors: false });
  const ran = await ranOf(
    scenario({ name: 'offers', clients: 1, durationMs: 5_000, process, workload, properties }),
    2,
  );
  expect([reached(ran), ran.messages]).toEqual([['GET /offers/{id}', 'POST /offers'], []]);
});

test('a document gives the same calls however it is saved', () => {
  const clean = planOf('api.json', files['api.json']);
  const yaml = stringify(document);
  expect(planOf('api.yaml', `\uFEFF${yaml.replaceAll('\n', '\r\n')}`)).toEqual(clean);
  expect(planOf('api.json', Buffer.from(`\uFEFF${files['api.json']}`, 'utf16le'))).toEqual(clean);
  expect(planOf('api.cjs', `module.exports = ${files['api.json']}`)).toEqual(clean);
  expect(planOf('api.yml', yaml.replace('  /sessions:\n', '  /sessions:\n    <<: &none {}\n'))).toEqual(
    clean,
  );
  const split = JSON.stringify({ ...document, components: {} }).replace(
    '#/components',
    'parts/all.yaml#/components',
  );
  expect(
    planOf('api.json', split, { 'parts/all.yaml': stringify({ components: document.components }) }),
  ).toEqual(clean);
});

test('version 2 has its base path, bodies and forms', () => {
  const paths = {
    '/pets': {
      post: {
        parameters: [
          {
            in: 'body',
            name: 'pet',
            schema: { required: ['kind'], properties: { kind: { enum: ['cat'] } } },
          },
        ],
      },
    },
    '/notes': {
      post: {
        parameters: [
          { in: 'formData', name: 'stars', type: 'integer', minimum: 5, maximum: 5, required: true },
        ],
      },
    },
  };
  const { operations } = planOf('api.json', JSON.stringify({ swagger: '2.0', basePath: '/api/', paths }))[0]!;
  expect(
    [...new Set(operations.map(({ op }) => JSON.stringify(op)))].sort().map((op) => JSON.parse(op)),
  ).toEqual([
    {
      f: 'POST /notes',
      base: `${url}/api`,
      kinds: {},
      limits: { stars: { minimum: 5, maximum: 5 } },
      type: 'application/x-www-form-urlencoded',
      body: { stars: 5 },
    },
    {
      f: 'POST /pets',
      base: `${url}/api`,
      body: { kind: 'cat' },
      kinds: { kind: 'cat' },
      limits: { kind: { enum: ['cat'] } },
    },
  ]);
});

test('a request has the styles, cookies, unique items and servers that its route asks for', async () => {
  const pair = { type: 'array', minItems: 2, uniqueItems: true, items: { enum: [1, 2] } };
  const range = { required: ['from'], properties: { from: { const: 3 } } };
  const parameters = [
    { name: 'a', schema: pair, explode: false },
    { name: 'b', schema: range, style: 'deepObject' },
    { name: 'c', schema: range },
    { name: 'd', ...json(range) },
    { name: 'theme', in: 'cookie', schema: { const: 'dark blue' } },
    { name: 'session', in: 'cookie', schema: { const: 'drawn' } },
  ].map((one) => ({ in: 'query', required: true, ...one }));
  const tags = { type: 'array', minItems: 3, uniqueItems: true, items: { type: 'string' } };
  const post = { parameters, requestBody: json({ required: ['tags', 'note'], properties: { tags } }) };
  const from = folderWith({
    'api.json': JSON.stringify({
      servers: [{ url: '/v1' }],
      paths: { '/x': { servers: [{ url: '/v2' }], post } },
    }),
    'client.mjs': `export const login = () => ({ headers: { cookie: 'session=mine' } });`,
    'api.mjs': `
      import assert from 'node:assert';
      import { createServer } from 'node:http';
      import { json } from 'node:stream/consumers';
      createServer(async (request, response) => {
        const { tags, note } = await json(request);
        assert.match(decodeURIComponent(request.url), /^.v2.x.a=(1,2|2,1)&b\\[from]=3&from=3&d={"from":3}$/);
        assert.deepEqual([request.headers.cookie, new Set(tags).size, typeof note], ['session=mine; theme=dark%20blue', 3, 'string']);
        response.end();
      }).listen(3000);`,
  });
  const ran = await ranOf(worldOf(from, openApi(join(from, 'api.json'), { url })));
  expect([reached(ran), ran.messages]).toEqual([['POST /x'], []]);
});

test('only and except choose routes, and a path in url replaces the base path', () => {
  const options = { url: `${url}/v2`, only: ['* /books*'], except: ['POST *', 'PUT *'] };
  const { operations } = planOf('api.json', files['api.json'], {}, options)[0]!;
  expect(
    new Set(
      operations.map(({ op }) =>
        Object.values(op as object)
          .slice(0, 2)
          .join(' '),
      ),
    ),
  ).toEqual(new Set([`GET /books ${url}/v2`]));
  expect(() => planOf('api.json', files['api.json'], {}, { except: ['GET /book'] })).toThrow(
    'it has no route "GET /book"',
  );
  expect(() => openApi('api.json')).toThrow('url must be the address of the service');
});

const aliases = Array.from({ length: 30 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}, *a${i}]`).join(
  '\n',
);

test.each([
  ['paths:\n  /a: {}\n /b: {}', /api\.yaml, line 3: /],
  ['{\n"paths": {\n"/a" {}}}', /api\.yaml, line 3: /],
  ['name: shop', /it has no "paths"/],
  ['paths: {}', /it has no route/],
  ['openapi: 4.0.0\npaths: {}', /OpenAPI 4\.0\.0 is not supported/],
  ['paths: { /a: { $ref: "#/paths/~1a" } }', /leads to itself/],
  ['paths: { /a: { $ref: "https://example.com/a" } }', /leads to another address/],
  ['paths: { /a: { $ref: "gone.yaml" } }', /leads to no file/],
  [`{"paths": {}, "deep": ${'['.repeat(500)}${']'.repeat(500)}}`, /more than 100 levels/],
  [`paths: {}\na0: &a0 [x]\n${aliases}`, /alias|parts/i],
  [' '.repeat(11 << 20), /the limit is 10 MB/],
])('a bad document is refused with its cause (%#)', (content, message) => {
  expect(() => planOf('api.yaml', content)).toThrow(message);
});
