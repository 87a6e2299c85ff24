/** A cleaned recording has no secret, and its replay sends the live ones. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { streamOf } from '../../../sim/random/random.ts';
import type { Message } from '../../programs/services/journeys/fields.ts';
import { cleaned, withoutChosenVariables } from './clean.ts';
import { DryRun } from './dry-run.ts';
import { entry } from './entry.test-support.ts';
import { exchangesOf, harText, type Exchange } from './har.ts';
import { leftoversOf } from './leftovers.ts';
import { scriptOf } from './script.ts';
import { stepsOf } from './steps.ts';

const escaped = (text: string): string =>
  text.replace(/[&<>"']/g, (one) => `&#x${one.charCodeAt(0).toString(16)};`);
const unescaped = (text: string): string =>
  text.replace(/&#(x?)(\w+);/g, (_, x: string, code: string) =>
    String.fromCharCode(parseInt(code, x ? 16 : 10)),
  );
const inBytes = (encoding: BufferEncoding): Encoding => [
  (text) => Buffer.from(text).toString(encoding),
  (text) => Buffer.from(text, encoding).toString(),
];
const inUnicode = (one: string): string => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`;

type Encoding = readonly [encode: (text: string) => string, decode: (text: string) => string];
const encodings: Record<string, Encoding> = {
  url: [encodeURIComponent, decodeURIComponent],
  'url in lower case': [
    (text) => encodeURIComponent(text).replace(/%../g, (one) => one.toLowerCase()),
    decodeURIComponent,
  ],
  form: [(a) => String(new URLSearchParams({ a })), (text) => new URLSearchParams(text).get('a')!],
  json: [(a) => JSON.stringify({ a }), (text) => JSON.parse(text).a],
  'json of PHP': [
    (a) =>
      JSON.stringify({ a })
        .replaceAll('/', '\\/')
        .replace(/[^ -~]|[<>&']/g, inUnicode),
    (text) => JSON.parse(text).a,
  ],
  html: [escaped, unescaped],
  base64: inBytes('base64'),
  base64url: inBytes('base64url'),
  hex: inBytes('hex'),
};

/** Writes a value under a name, and reads it again. `token`: it takes only the characters of a token. */
type Place = readonly [
  write: (value: string) => Partial<Message>,
  read: (message: Message) => unknown,
  only?: 'token',
];
const headerOf = ({ headers }: Message, wanted: string): string =>
  headers.find(([name]) => name === wanted)![1];
const body = (type: string, text: string): Partial<Message> => ({
  headers: [['content-type', type]],
  body: text,
});
const json = (data: unknown): Partial<Message> => body('application/json', JSON.stringify(data));
const between = (before: string, after: string) => (message: Message) =>
  message.body.slice(message.body.indexOf(before) + before.length, message.body.lastIndexOf(after));

const inBoth = (name: string): Record<string, Place> => ({
  json: [(value) => json({ a: [{ [name]: value }] }), (one) => JSON.parse(one.body).a[0][name]],
  'json in json': [
    (value) => json({ a: JSON.stringify({ [name]: value }) }),
    (one) => JSON.parse(JSON.parse(one.body).a)[name],
  ],
  'name and value': [(value) => json([{ name, value }]), (one) => JSON.parse(one.body)[0].value],
  form: [
    (value) =>
      body('application/x-www-form-urlencoded', String(new URLSearchParams({ [`a[${name}]`]: value }))),
    (one) => new URLSearchParams(one.body).get(`a[${name}]`),
  ],
  xml: [
    (value) => body('text/xml', `<a><x:${name}>${escaped(value)}</x:${name}></a>`),
    (one) => unescaped(between(`<x:${name}>`, '</x:')(one)),
  ],
  header: [
    (value) => ({ headers: [[`x-${name}`.toLowerCase(), value]] }),
    (one) => headerOf(one, `x-${name}`.toLowerCase()),
    'token',
  ],
  'json in base64': [
    (value) => json({ state: btoa(JSON.stringify({ [name]: value })) }),
    (one) => JSON.parse(atob(JSON.parse(one.body).state))[name],
    'token',
  ],
});
const inRequests = (name: string): Record<string, Place> => ({
  ...inBoth(name),
  query: [
    (value) => ({ target: `/use?${name}=${encodeURIComponent(value)}` }),
    (one) => new URL(one.target, 'http://a').searchParams.get(name),
  ],
  bearer: [
    (value) => ({ headers: [['authorization', `Bearer ${value}`]] }),
    (one) => headerOf(one, 'authorization').slice(7),
    'token',
  ],
  basic: [
    (value) => ({ headers: [['authorization', `Basic ${encodings['base64']![0](`ann:${value}`)}`]] }),
    (one) => encodings['base64']![1](headerOf(one, 'authorization').slice(6)).slice(4),
  ],
  cookie: [
    (value) => ({ headers: [['cookie', `a=1; ${name}=${encodeURIComponent(value)}`]] }),
    (one) => decodeURIComponent(headerOf(one, 'cookie').split(`${name}=`)[1]!),
  ],
  'a variable of GraphQL': [
    (p) => json({ query: `query($p: String) { me(${name}: $p) }`, variables: { p } }),
    (one) => JSON.parse(one.body).variables.p,
  ],
  'a literal of GraphQL': [
    (value) => json({ query: `{ me(${name}: ${JSON.stringify(value)}) }` }),
    (one) => JSON.parse(JSON.parse(one.body).query.slice(`{ me(${name}: `.length, -3)),
  ],
  multipart: [
    (value) =>
      body(
        'multipart/form-data; boundary=B',
        `--B\r\nContent-Disposition: form-data; name=${name}\r\n\r\n${value}\r\n--B--`,
      ),
    between('\r\n\r\n', '\r\n--B--'),
  ],
});
const inResponses = (name: string): Record<string, Place[0]> => ({
  ...Object.fromEntries(Object.entries(inBoth(name)).map(([place, [write]]) => [place, write])),
  cookie: (value) => ({ headers: [['set-cookie', `${name}=${encodeURIComponent(value)}; Path=/`]] }),
  location: (value) => ({ headers: [['location', `/done#${name}=${encodeURIComponent(value)}`]] }),
  input: (value) => body('text/html', `<input name="${name}" value="${escaped(value)}">`),
  script: (value) =>
    body('text/html', `<script>push(${JSON.stringify(JSON.stringify({ [name]: value }))})</script>`),
  attribute: (value) => body('text/html', `<div data-page="${escaped(JSON.stringify({ [name]: value }))}">`),
});

const secretName = fc.constantFrom('password', 'accessToken', 'client_secret', 'apiKey');
const marked = (start: fc.Arbitrary<string>, unit: fc.Arbitrary<string>) =>
  fc
    .tuple(start, fc.string({ unit, minLength: 4, maxLength: 40 }))
    .map(([first, rest]) => `${first}q7Lm${rest}`);
const tokenCharacter = fc.constantFrom(...'abcxyzABCXYZ0189+/=_-.~');
const token = fc.oneof(
  marked(fc.constantFrom('', '/', '//', '/ab/', 'sk_live_', 'eyJ'), tokenCharacter),
  fc.uuid(),
  fc.stringMatching(/^[1-9]\d{11,20}$/),
);
const anyForm = fc.oneof(
  token,
  marked(
    fc.constantFrom('', '{', '[', '"', '${', '<', 'https://', '2031-01-01', '\\'),
    fc.oneof(
      tokenCharacter,
      fc.constantFrom(...'!"#$%&\'(),:;<>?@[\\]^`{|}ßé😀', ' x', '%41', '&amp;', '\\n'),
    ),
  ),
);
const layers = fc.array(fc.constantFrom(...Object.keys(encodings)), { maxLength: 2 });

function exchange(line: string, request: Partial<Message>, response: Partial<Message>): Exchange {
  const [method, target] = line.split(' ') as [string, string];
  const empty = { target: '', headers: [], body: '' };
  return {
    origin: 'http://a',
    source: '',
    method,
    status: 200,
    request: { ...empty, target, ...request },
    response: { ...empty, ...response },
  };
}

/** Cleans and writes a recording whose last text repeats the secret, and reads that file again. */
function stored(exchanges: readonly Exchange[], secret: string, names: readonly string[]) {
  const echo = names.reduce((text, name) => encodings[name]![0](text), `It was ${secret} then`);
  const { exchanges: clean, variables } = cleaned([
    ...exchanges,
    exchange('GET /log', {}, body('text/plain', echo)),
  ]);
  const file = harText(clean, '1');
  const read = exchangesOf(JSON.parse(file).log.entries);
  const shown = names.reduceRight((text, name) => encodings[name]![1](text), read.at(-1)!.response.body);
  expect(shown).toMatch(/^It was .+ then$/);
  expect([shown, file].filter((text) => text.includes(secret) || text.includes('q7Lm'))).toEqual([]);
  return { read, variables };
}

/** The requests that the dry run sends. */
function replayed(
  read: readonly Exchange[],
  variables: Map<string, string>,
  respond: (target: string) => Partial<Message>,
) {
  const asking = new DryRun(scriptOf(stepsOf(read)), variables, streamOf(1, 'test'), []).verdicts();
  const sent: Message[] = [];
  for (let next = asking.next(); next.done !== true;) {
    sent.push(next.value.request);
    next = asking.next({
      status: 200,
      target: '',
      headers: [],
      body: '',
      ...respond(next.value.request.target),
    });
  }
  return sent;
}

describe('a secret of any form, in any place and encoding', () => {
  const settings = { numRuns: Number(process.env['PROPERTY_RUNS'] ?? 25), seed: 1 };

  test.each(Object.keys(inRequests('')))('comes from a variable, in a request: %s', async (place) => {
    const form = inRequests('')[place]![2] === 'token' ? token : anyForm;
    const property = fc.property(secretName, form, form, layers, (name, secret, supplied, names) => {
      const [write, read] = inRequests(name)[place]!;
      const file = stored([exchange('POST /login', write(secret), {})], secret, names);
      expect([...file.variables.values()]).toEqual([secret]);
      const variables = new Map([...file.variables.keys()].map((one) => [`\${${one}}`, supplied]));
      expect(read(replayed(file.read, variables, () => ({}))[0]!)).toBe(supplied);
    });
    await fc.assert(property, settings);
  });

  test.each(Object.keys(inResponses('')))(
    'comes from the live response, which has it in: %s',
    async (place) => {
      const uses = fc.constantFrom(...Object.keys(inRequests('')));
      const property = fc.property(
        secretName,
        token,
        token,
        layers,
        uses,
        (name, secret, live, names, use) => {
          const give = inResponses(name)[place]!;
          const [write, read] = inRequests(name)[use]!;
          const file = stored(
            [exchange('POST /login', {}, give(secret)), exchange('PUT /use', write(secret), {})],
            secret,
            names,
          );
          const sent = replayed(file.read, new Map(), (target) => (target === '/login' ? give(live) : {}));
          expect([file.variables.size, read(sent[1]!)]).toEqual([0, live]);
        },
      );
      await fc.assert(property, settings);
    },
  );
});

describe('a value that a write sets and a response repeats', () => {
  const valuesAfter = (name: string, value: string) => {
    const { exchanges, variables } = cleaned(
      exchangesOf([entry('POST /a', { [name]: value }, { [name]: value }), entry(`GET /a/${value}`)]),
    );
    const [made, read] = exchanges as [Exchange, Exchange];
    expect([variables.size, made.response.body]).toEqual([0, made.request.body]);
    const own = JSON.parse(made.request.body)[name];
    expect(read.request.target).toBe(`/a/${own}`);
    return { own, isNew: scriptOf(stepsOf(exchanges)).fresh.size > 0 };
  };

  test('stays if it is a slug, and is new in each call', () => {
    expect(valuesAfter('url_key', 'books')).toEqual({ own: 'books', isNew: true });
  });

  test.each([
    ['lobbyKey', 'Open-42', /^(?!Open)[A-Z][a-z]{3}-\d\d$/],
    ['pin', '4821', /^(?!4821)\d{4}$/],
    ['secret', '0123456789abcdef0123', /^(?!0123)[\da-f]{20}$/],
    ['note', 'whsec_a8f3k2j9d7s6h5g4f3d2', /^whsec_(?!a8f3)[a-z\d]{20}$/],
  ])('keeps only its form if it looks secret: %s', (name, value, form) => {
    expect(valuesAfter(name, value).own).toMatch(form);
  });

  test('is no variable in a file of 0.5.0 either', () => {
    const old = exchangesOf([entry('POST /a', { url_key: '${URL_KEY}' }, { url_key: '${URL_KEY}' })]);
    const { fresh } = scriptOf(stepsOf(withoutChosenVariables(old, new Map([['URL_KEY', 'books']]))));
    expect([...fresh].map(({ value }) => value)).toEqual(['books']);
  });
});

test('a file that is cleaned again keeps its made-up values and its variables apart from the new ones', () => {
  const first = cleaned(
    exchangesOf([entry('POST /login', { password: 'old-1234' }, { token: 'a8f3k2j9d7s6h5g4' })]),
  );
  const missed = exchangesOf([entry('POST /login', { password: 'new-1234' }, { token: 'z3Nw81YbR6tC0mPq' })]);
  const { exchanges, variableNames } = cleaned([...missed, ...first.exchanges]);
  expect([exchanges[1], variableNames]).toEqual([first.exchanges[0], ['PASSWORD', 'PASSWORD_2']]);
  expect(exchanges[0]!.response.body).not.toBe(exchanges[1]!.response.body);
});

test.each([
  json({ token: '/kqpzlmvnrtywb' }),
  json({ query: '{ me(password: """kqpzlmvnrtywb""") }' }),
  body('text/html', '<input type="password" id="a" value="kqpzlmvnrtywb">'),
  body('text/html', '<textarea name="secret">kqpzlmvnrtywb</textarea>'),
  body('text/html', '<input name=csrf_token value=kqpzlmvnrtywb>'),
  body('text/html', '<a href="/a;jsessionid=kqpzlmvnrtywb1A2B3C4D5E6F">'),
  body(
    'multipart/form-data',
    '--B\r\nContent-Disposition: form-data; name="a"; filename="a"\r\n\r\n{"password":"kqpzlmvnrtywb"}\r\n--B--',
  ),
])('nothing stays of %j', (message) => {
  expect(harText(cleaned([exchange('POST /login', message, {})]).exchanges, '1')).not.toContain('kqpz');
});

test('the symbol of a coin, a long id and a large file stay as they are', () => {
  const rest = `"token":"USDC","id":820982911946154508,"file":"${'QUJD'.repeat(1_500_000)}"}`;
  const [one] = cleaned([
    exchange('POST /a', body('application/json', `{"password":"hunter2x",${rest}`), {}),
  ]).exchanges;
  expect(one!.request.body.endsWith(`pw!",${rest}`)).toBe(true);
});

test('the search of the cleaned file names places, and no values', () => {
  const [id, nonce] = ['0b5f8a7e-3c1d-4e2f-9a6b-7c8d9e0f1a2b', 'z3Nw81YbR6tC0mPq5Vd7Hk2J'];
  const raw = exchangesOf([
    entry(
      'POST /login',
      { username: 'postgres', password: 'postgres' },
      { id, token: `${nonce}x`.toUpperCase() },
    ),
    entry(`GET /users/${id}`, undefined, { invite: nonce }),
  ]);
  expect(leftoversOf(cleaned(raw), raw)).toEqual({
    secrets: ['the value of password in the request of POST /login (entry 1)'],
    random: ['invite in the response of GET /users/{id} (entry 2)'],
  });
});
