/** The search makes each kind of request work that a document can describe. */
import { expect, test } from 'vitest';
import { functionOf } from '../../../properties/programs/services/calls.ts';
import { projectWith } from '../../../sim/programs/harness.test-support.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { atomicCalls, openApi, scenario, services } from '../index.ts';
import { taskOf } from '../atomic/plan/task.ts';

const text = { type: 'string' };
const body = (schema?: object, type = 'application/json') => ({
  requestBody: { content: { [type]: { schema } } },
});
const object = (properties: object) => ({ required: Object.keys(properties), properties });
const optional = (place: string) => ({ parameters: [{ name: 'key', in: place, schema: text }] });
const openRange = { type: 'number', minimum: 0, maximum: 1, exclusiveMinimum: true, exclusiveMaximum: true };

/** By the path: its operation, and the status that the program gives. */
const cases: Record<string, [object, string]> = {
  list: [body({ type: 'array', items: object({ a: text }) }), 'ok(json[0].a)'],
  number: [body({ type: 'integer' }), 'ok(Number.isInteger(json))'],
  text: [body(undefined, 'text/plain'), 'ok(raw)'],
  file: [body(undefined, 'application/octet-stream'), "ok(raw.includes('PNG'))"],
  ratio: [body(object({ v: openRange })), 'ok(json.v > 0 && json.v < 1)'],
  step: [body(object({ v: { type: 'integer', multipleOf: 50 } })), 'ok(json.v % 50 === 0)'],
  six: [body(object({ v: { type: 'array', minItems: 6, items: text } })), 'ok(json.v.length === 6)'],
  branch: [
    body({ oneOf: [object({ card: text }), object({ iban: text })] }),
    'json.card ? 402 : ok(json.iban)',
  ],
  choice: [body(object({ v: { enum: ['a', 'b'] } })), "json.v === 'b' ? 201 : 409"],
  query: [optional('query'), "ok(url.searchParams.has('key'))"],
  header: [optional('header'), 'ok(headers.key)'],
  'wallets/{walletId}': [{}, "url.pathname === '/wallets/7' ? 201 : 403"],
};
const api = `import { createServer } from 'node:http';
  import { text } from 'node:stream/consumers';
  const ok = (isRight) => (isRight ? 201 : 400);
  createServer(async (request, response) => {
    const [url, { headers }, raw] = [new URL(request.url, 'http://api'), request, await text(request)];
    const json = headers['content-type'] === 'application/json' ? JSON.parse(raw) : {};
    const statusOf = {
      ${Object.entries(cases).map(([path, [, status]]) => `${path.replace(/\/.*/, '')}: () => ${status}`)},
      broken: () => 500,
    };
    response.writeHead(statusOf[url.pathname.split('/')[1]]()).end();
  }).listen(80);`;

test('each route works, and a warning names the one that answers with 500', async () => {
  const paths = Object.fromEntries(Object.entries(cases).map(([path, [post]]) => [`/${path}`, { post }]));
  const from = projectWith({
    'api.mjs': api,
    'client.mjs': 'export const login = () => ({ userId: 7, walletId: 7 });',
    'openapi.json': JSON.stringify({ openapi: '3.0.0', paths: { ...paths, '/broken': { post: {} } } }),
  });
  const world = scenario({
    name: 'shapes',
    clients: 1,
    process: services({ api: './api.mjs' }, { from, client: './client.mjs', login: 'login' }),
    workload: openApi(`${from}/openapi.json`, { url: 'http://api' }),
    properties: [atomicCalls()],
  });
  const plan = await inMacrotask(() => world.plan(1));
  const walked = taskOf(plan).walk.map(({ op }) => functionOf(op));
  expect(Object.keys(paths).filter((path) => !walked.includes(`POST ${path}`))).toEqual([]);
  expect(Object.keys(plan.counters!['document-warnings']!)).toEqual([
    expect.stringMatching(/That fails no run: POST \/broken: 500/),
  ]);
});
