import { expect, test } from 'vitest';
import { credentialsInCode } from './headers.ts';
import { withoutSecrets } from './mask.ts';

test.each([
  [
    'GET / [authorization: Bearer alice, x-tenant: acme]',
    'GET / [authorization: Bearer ${AUTHORIZATION}, x-tenant: acme]',
  ],
  ['GET / [x-tenant: a, authorization: opensesame]', 'GET / [x-tenant: a, authorization: ${AUTHORIZATION}]'],
  ['[authorization: SharedKey ab12cd34ef]', '[authorization: SharedKey ${AUTHORIZATION}]'],
  ['[x-api-key: abc, token: Zq81mWx02]', '[x-api-key: ${X_API_KEY}, token: ${TOKEN}]'],
  ['[cookie: theme=dark; sid=abc; who=Zq81mWx02]', '[cookie: theme=dark; sid=${SID}; who=${WHO}]'],
  [
    '200 [set-cookie: session=abc; Path=/; HttpOnly]',
    '200 [set-cookie: session=${SESSION}; Path=/; HttpOnly]',
  ],
  [
    'Host: a\\r\\nAuthorization: Basic bWU6cHc=\\r\\n',
    'Host: a\\r\\nAuthorization: Basic ${AUTHORIZATION}\\r\\n',
  ],
  ['{\\"x-shop-token\\":\\"Zq81mWx02\\"}', '{\\"x-shop-token\\":\\"${X_SHOP_TOKEN}\\"}'],
  ["{ authorization: 'Bearer abc', a: 1 }", "{ authorization: 'Bearer ${AUTHORIZATION}', a: 1 }"],
  ['Set("X-Api-Key", "abc")', 'Set("X-Api-Key", "${X_API_KEY}")'],
  ['map[Authorization:[Bearer abc]]', 'map[Authorization:[Bearer ${AUTHORIZATION}]]'],
  ['[authorization: Bearer abcd…', '[authorization: Bearer ${AUTHORIZATION}…'],
])('masks %s', (text, expected) => {
  expect(withoutSecrets(text)).toBe(expected);
  expect(withoutSecrets(expected)).toBe(expected);
});

test.each([
  '[x-fencing-token: 33, idempotency-key: Zq81mWx02, x-lock-key: order-12]',
  '[authorization: Bearer undefined]',
  "{ authorization: `Bearer ${token}`, 'x-api-key': apiKey, cookie: request.headers.cookie }",
  "{ authorization: 'Bearer ' + token }",
  "for (const name of ['x-api-key', 'cookie'])",
  '{"authorization":"approved","key":"Zq81mWx02","token":"Zq81mWx02"}',
])('leaves alone: %s', (text) => {
  expect(withoutSecrets(text)).toBe(text);
});

test('masks a header that is a field or a pair', () => {
  expect(withoutSecrets({ Authorization: 'Bearer a', list: [['cookie', 'sid=b']] })).toEqual({
    Authorization: 'Bearer ${AUTHORIZATION}',
    list: [['cookie', 'sid=${SID}']],
  });
});

test('finds the constant that another file puts into a header', () => {
  const code = [
    "export const TOKEN = 'Zq81mWx02', ID = 'Hn55RtYq9';",
    'get({ authorization: `Bearer ${TOKEN}` }, ID)',
  ];
  expect(credentialsInCode(code)).toMatchObject([{ name: 'AUTHORIZATION', text: 'Zq81mWx02' }]);
});
