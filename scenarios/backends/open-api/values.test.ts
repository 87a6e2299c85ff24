/** Drawn requests fit their schemas. */
import { expect, test } from 'vitest';
import { streamOf } from '../../../sim/random/random.ts';
import { FILE } from '../../programs/services/clients/uploads.ts';
import { ApiDocument } from './document.ts';
import { drawRequest } from './requests.ts';
import { basePathOf, routesOf } from './routes.ts';

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- each test knows its own shape
type Drawn = any;

function requestsOf(root: object, count = 100) {
  const document = ApiDocument.inText(JSON.stringify(root), 'test');
  return Array.from({ length: count }, (_, i) => {
    const context = { random: streamOf(i + 1, 'test'), unique: () => `c1x${i}` };
    return drawRequest(document, routesOf(document)[0]!, basePathOf(document.root), context);
  });
}

function valuesOf(schema: object, schemas = {}, count = 100): Drawn[] {
  const content = { 'application/json': { schema: { required: ['v'], properties: { v: schema } } } };
  const paths = { '/a': { post: { requestBody: { content } } } };
  return requestsOf({ openapi: '3.1.0', paths, components: { schemas } }, count).map(
    ({ body }) => (body as Drawn).v,
  );
}

const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` });

test.each([
  ['^[0-9]+$', 16, 16],
  ['^[A-Z]+-\\d+$', 30, 32],
  ['^[a-f]+\\.json$', 20, 20],
  ['^[A-Z]{1,200}$', 0, 3],
  ['^(?=.*[A-Z])(?=.*\\d)[A-Za-z\\d]+$', 8, 64],
  ['^[\\p{L} ]+$', 1, 50],
  ['^\\p{Lu}\\p{Ll}+\\P{L}$', 0, 50],
  ['^\\p{Script=Greek}{3}$', 0, 50],
])('a text fits %s with a length from %i to %i', (pattern, minLength, maxLength) => {
  for (const text of valuesOf({ type: 'string', pattern, minLength, maxLength })) {
    expect(text).toMatch(new RegExp(pattern, 'u'));
    expect(text.length >= minLength && text.length <= maxLength, text).toBe(true);
  }
});

test('a pattern that asks for a billion characters gets a short text', () => {
  expect(valuesOf({ type: 'string', pattern: '^((a{1000}){1000}){1000}$' }, {}, 1)[0].length).toBeLessThan(
    20,
  );
});

test('each schema is merged once, however often allOf names it', () => {
  const level = (i: number) => [`S${i}`, { allOf: Array(50).fill(ref(`S${i + 1}`)) }];
  const schemas = { ...Object.fromEntries([0, 1, 2, 3, 4, 5, 6].map(level)), S7: { const: 7 } };
  expect(valuesOf(ref('S0'), schemas, 1)).toEqual([7]);
});

const integer = { type: 'integer' };
const keysOf = (value: object) => Object.keys(value).sort().join('');

test.each([
  [
    'minProperties',
    { additionalProperties: integer, minProperties: 2 },
    (v: Drawn) => Object.values(v).filter(Number.isInteger).length === 2,
  ],
  [
    'minProperties, of the described fields',
    { properties: { a: {}, b: {} }, minProperties: 2 },
    (v: Drawn) => keysOf(v) === 'ab',
  ],
  [
    'maxProperties',
    { properties: { a: {}, b: {}, c: {} }, required: ['a'], maxProperties: 1 },
    (v: Drawn) => keysOf(v) === 'a',
  ],
  [
    'dependentRequired',
    { properties: { a: {}, b: {} }, dependentRequired: { a: ['b'] } },
    (v: Drawn) => keysOf(v) !== 'a',
  ],
  [
    'a reference without its first slash',
    {
      $ref: '#paths/~1a/post/requestBody/content/application~1json/schema/properties/v/$defs/q',
      $defs: { q: integer },
    },
    Number.isInteger,
  ],
  ['$anchor', { $defs: { q: { $anchor: 'q', ...integer } }, $ref: '#q' }, Number.isInteger],
  [
    'a field in two parts of allOf',
    { allOf: [{ properties: { n: { minimum: 50 } } }, { required: ['n'], properties: { n: integer } }] },
    (v: Drawn) => v.n >= 50,
  ],
  ['a file of OpenAPI 3.1', { type: 'string', contentMediaType: 'image/png' }, (v: Drawn) => v === FILE],
  [
    'base64',
    { contentMediaType: 'image/png', contentEncoding: 'base64' },
    (v: Drawn) => atob(v).startsWith('c1x'),
  ],
])('%s', (_, schema, isValid) => {
  expect(valuesOf(schema).filter((value) => !isValid(value))).toEqual([]);
});

test('a discriminator names the chosen alternative', () => {
  const pet = (field: string) => ({ required: [field], properties: { kind: { type: 'string' } } });
  const discriminator = { propertyName: 'kind', mapping: { dog: ref('Dog').$ref } };
  const pets = valuesOf(
    { oneOf: [ref('Cat'), ref('Dog')], discriminator },
    { Cat: pet('purr'), Dog: pet('bark') },
  );
  expect(new Set(pets.map((one) => `${one.kind} ${'purr' in one}`))).toEqual(
    new Set(['Cat true', 'dog false']),
  );
});

test('version 2 sends a form as its operation consumes it', () => {
  const post = {
    consumes: ['multipart/form-data'],
    parameters: [{ name: 'a', in: 'formData', type: 'string' }],
  };
  expect(requestsOf({ swagger: '2.0', paths: { '/a': { post } } }, 1)[0]!.type).toBe('multipart/form-data');
});

test.each([
  ['api/v1', '/api/v1'],
  ['./api/', '/api'],
  ['localhost:3000/v1', '/v1'],
  ['example.com/v1', '/v1'],
  ['https://example.com', ''],
])('the server %s has the base path "%s"', (url, path) => {
  expect(basePathOf({ servers: [{ url }] })).toBe(path);
});

test('ids in a list, and in a nested object, are those of their thing', () => {
  const connect = { type: 'array', items: { required: ['id'], properties: { id: integer } } };
  const properties = {
    roles: { type: 'array', items: integer },
    tags: { required: ['connect'], properties: { connect } },
  };
  const [{ roles, tags }] = valuesOf({ required: ['roles', 'tags'], properties }, {}, 1);
  expect([roles[0].$known[0], tags.connect[0].id.$known[0]]).toEqual(['roleid', 'tagid']);
});
