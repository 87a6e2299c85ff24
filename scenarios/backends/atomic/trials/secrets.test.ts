import { expect, test } from 'vitest';
import { placesOfSecrets, withoutSecrets } from './secrets.ts';

const body = JSON.stringify({ name: 'partner-one', clientSecret: 'Cs7dF2gH9jK4lZ1x' });
const headers = [['content-type', 'application/json'] as const];
const http = {
  version: 1,
  method: 'POST',
  target: '/partners',
  headers,
  body,
  host: 1,
  port: 80,
  isTls: false,
} as const;
const request = { client: 0, route: 'POST /partners', call: 'connect', http };

test('a report masks the secret of a request, also in the statement that stores it', () =>
  expect(withoutSecrets({ steps: ["INSERT ('partner-one', 'Cs7dF2gH9jK4lZ1x')"] }, [request])).toEqual({
    steps: ["INSERT ('partner-one', '${CLIENT_SECRET}')"],
  }));

test('a test names the place of its secret', () =>
  expect(placesOfSecrets([request, request])).toEqual(['clientSecret in POST /partners']));

test('a password that is a plain word leaves the names of routes alone', () => {
  const weak = { ...request, http: { ...http, body: '{"password":"password"}' } };
  expect(withoutSecrets('POST /reset-password', [weak])).toBe('POST /reset-password');
});
