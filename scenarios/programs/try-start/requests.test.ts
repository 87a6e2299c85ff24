import { expect, test } from 'vitest';
import { requestsFor } from './requests.ts';

const routes = (method: string, ...paths: readonly string[]) => paths.map((path) => ({ method, path }));

test('requests with a made-up id come last, and only GET and POST are sent', () => {
  const all = [...routes('GET', '/a/{id}', '/a', '/'), ...routes('POST', '/a'), ...routes('DELETE', '/a')];
  const sent = requestsFor(['/'], all).map(({ method, path }) => `${method} ${path}`);
  expect(sent).toEqual(['GET /', 'GET /a', 'POST /a', 'GET /a/1']);
});

test('of many routes it takes ten of each method, and the login first', () => {
  const paths = Array.from({ length: 35 }, (_, at) => `/r${at}`);
  const sent = requestsFor([], [...routes('GET', ...paths), ...routes('POST', ...paths, '/auth/login')]);
  expect(sent).toHaveLength(20);
  expect([sent[9]!.path, sent[10]!.path]).toEqual(['/r31', '/auth/login']);
});
