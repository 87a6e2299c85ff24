import { describe, expect, test } from 'vitest';
import { SecretFinder } from './finder.ts';
import { formsIn } from './forms.ts';
import { maskedBeforeRun, secretsInField, withMasks } from './mask.ts';

const key = 'sk9Zq4LmX27vTb8Rw3Yc';
const password = 'p@ss "w/rd" & <9>';
const hook = 'https://hooks.chat.com/services/T0AB12CD/Xk29fLq8Zp31?team=7&token=u81Hs72k';
const content = `PORT=3000
DEBUG=true
POSTGRES_USER=orders
POSTGRES_PASSWORD=orders
DATABASE_URL=postgres://postgres:postgres@localhost:5432/app
CACHE_URL=redis://me:${encodeURIComponent('c4che/word')}@cache.example.com:6379
PUBLIC_URL=https://shop.example.com/api/v1
USE_TOKEN=true
SESSION_SECRET=secret
JWT_SECRET=my-development-secret-password
SHORT_PASSWORD=monkey
SMTP_PASS=Zx81#kq7Lm2pQ # of the relay
OLD_TOKEN=f1rstLine77
OLD_TOKEN=s3condLine88
API_KEY=${key}
ADMIN_PASSWORD='${password}'
ALERT_WEBHOOK=${hook}
BILLING=sk_live_4eC39HqLyjWDarjt
SETTINGS={"user":"me","password":"hunter2"}
SIGNER="-----BEGIN PRIVATE KEY-----\nMIIEvQIBADANBgkqhkiG9w0BAQEFAASC\nq81Lm0Zx72Kd9Fh3Tt5Ww6Yy\n-----END PRIVATE KEY-----"`;
const finder = new SecretFinder(formsIn('.env', content));
const mask = (text: string): string => withMasks(text, finder.findIn(text));
const base64 = (text: string): string => Buffer.from(text).toString('base64');

test.each([
  [`Bearer ${key}`, 'Bearer ${API_KEY}'],
  ['pay with sk_live_4eC39HqLyjWDarjt.', 'pay with ${BILLING}.'],
  ['login hunter2, monkey', 'login ${SETTINGS}, ${SHORT_PASSWORD}'],
  ['Zx81, Zx81#kq7Lm2pQ, Zx81#kq7Lm2pQ # of the relay', '${SMTP_PASS}, ${SMTP_PASS}, ${SMTP_PASS}'],
  ['f1rstLine77 of the relay', '${OLD_TOKEN} of the relay'],
  ['sign my-development-secret-password', 'sign ${JWT_SECRET}'],
  ['line q81Lm0Zx72Kd9Fh3Tt5Ww6Yy', 'line ${SIGNER}'],
  [`fetch ${hook}`, 'fetch ${ALERT_WEBHOOK}'],
  ['ENOTFOUND hooks.chat.com', 'ENOTFOUND ${ALERT_WEBHOOK}'],
  ['POST /services/T0AB12CD/Xk29fLq8Zp31?team=7&token=u81Hs72k', 'POST ${ALERT_WEBHOOK}?${ALERT_WEBHOOK}'],
  ['POST /services/*/Xk29fLq8Zp31 u81Hs72k', 'POST /services/*/${ALERT_WEBHOOK} ${ALERT_WEBHOOK}'],
  ['AUTH me c4che/word', 'AUTH me ${CACHE_URL}'],
  ['to postgres://postgres:postgres@localhost:5432/app', 'to ${DATABASE_URL}'],
  [`SET a ${key.slice(0, 5)}… 1`, 'SET a ${API_KEY}… 1'],
  [`${key.slice(0, 6)} … ${key.slice(-4)})`, '${API_KEY} … ${API_KEY})'],
  [`(${key.slice(5, 15)})`, '(${API_KEY})'],
  [`a ${key.slice(0, 15)}\n${key.slice(15)} b`, 'a ${API_KEY}\n${API_KEY} b'],
  [`a…${key.slice(6, 11)}… b`, 'a…${API_KEY}… b'],
  ['my-dev…', '${JWT_SECRET}…'],
  [JSON.stringify({ password }), '{"password":"${ADMIN_PASSWORD}"}'],
  [`?p=${encodeURIComponent(password)}`, '?p=${ADMIN_PASSWORD}'],
  [String(new URLSearchParams({ password })), 'password=${ADMIN_PASSWORD}'],
  ['<b>p@ss &quot;w/rd&quot; &amp; &lt;9&gt;</b>', '<b>${ADMIN_PASSWORD}</b>'],
  [base64(key), '${API_KEY}'],
  ['a secret, pw%3Dmonkey', 'a ${SESSION_SECRET}, pw%3D${SHORT_PASSWORD}'],
  [Buffer.from(key).toString('hex'), '${API_KEY}'],
  [`[${Buffer.from(key).join(' ')}]`, '[${API_KEY}]'],
  [`getaddrinfo ${key.toLowerCase()}.example.com`, 'getaddrinfo ${API_KEY}.example.com'],
])('masks %s', (text, expected) => {
  expect(mask(text)).toBe(expected);
  expect(mask(expected)).toBe(expected);
});

describe.each(['a:', 'ab:', 'abc:'])('base64 after %s', (user) => {
  test.each(['', '!', '!!!'])('and before "%s"', (rest) => {
    expect(mask(`Basic ${base64(user + key + rest)}`)).toMatch(/^Basic \w{3,6}\$\{API_KEY\}[\w=]{0,8}$/);
  });
});

test.each([
  'listen on 3000: true',
  'postgres at localhost:5432 refused the password of orders; postgres://app@db/app',
  'secrets for development; monkeys, a monk…',
  'GET https://shop.example.com/api/v1/services/7',
  '-----BEGIN PRIVATE KEY-----',
])('leaves alone: %s', (text) => {
  expect(mask(text)).toBe(text);
});

test('a reference to another variable is no secret, and the URL with its value is one', () => {
  const text =
    'DB_PASSWORD=Zq4LmX27\nA_URL=sql://me:${DB_PASSWORD}@db/a\nB_URL=sql://me:${SHELL_PASSWORD}@db/b';
  const withReferences = new SecretFinder(formsIn('.env', text));
  const masked = (one: string) => withMasks(one, withReferences.findIn(one));
  const harmless = 'DB_PASSWORD and SHELL_PASSWORD are not set: ${DB_PASSWORD}';
  expect(masked(harmless)).toBe(harmless);
  expect(masked('Zq4LmX27 at sql://me:Zq4LmX27@db/a')).toBe('${DB_PASSWORD} at ${A_URL}');
});

test('a field with one of our names keeps a weak password, but no random key', () => {
  const own = new SecretFinder(formsIn('.env', 'A_PASSWORD=violated\nA_KEY=9f86d081884c7d65'));
  expect(secretsInField(own, 'outcome', 'violated')).toEqual([]);
  expect(secretsInField(own, 'text', 'violated')).toHaveLength(1);
  expect(secretsInField(own, 'hash', '9f86d081884c7d65')).toHaveLength(1);
});

test('an error that quotes a command has none of its secrets', () => {
  expect(maskedBeforeRun('A_TOKEN=Hn55RtYq ruby x --password bluebird /kv?key=first')).toBe(
    'A_TOKEN=${A_TOKEN} ruby x --password ${PASSWORD} /kv?key=first',
  );
});
