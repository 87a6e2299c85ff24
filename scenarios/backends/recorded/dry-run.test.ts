/** The dry run against small applications that are plain functions. */
import { expect, test } from 'vitest';
import { streamOf } from '../../../sim/random/random.ts';
import { mismatchOf } from '../../programs/services/journeys/replay-step.ts';
import { exchangesOf } from './har.ts';
import { entry } from './entry.test-support.ts';
import { scriptOf, withNeeds, type Script } from './script.ts';
import { stepsOf } from './steps.ts';
import { lossesOf } from './summary.ts';
import { DryRun, type Failure } from './dry-run.ts';
import { bestVerdicts } from './once.ts';

type Body = { readonly [name: string]: string };
type App = (line: string, body: Body, nowUs: number) => number | object;

function dryRun(script: Script, known: readonly Failure[], app: App) {
  const asking = new DryRun(script, new Map(), streamOf(1, 'test'), known).verdicts();
  const sent: string[] = [];
  let [next, nowUs] = [asking.next(), 0];
  while (next.done !== true) {
    const { method, request, afterUs } = next.value;
    sent.push(`${method} ${request.target}`);
    const result = app(sent.at(-1)!, JSON.parse(request.body || '{}') as Body, (nowUs += afterUs));
    const [status, data] = typeof result === 'number' ? [result, {}] : [200, result];
    next = asking.next({ status, target: '', headers: [], body: JSON.stringify(data) });
  }
  return { sent, verdicts: next.value };
}

function tried(entries: readonly object[], app: App) {
  const steps = stepsOf(exchangesOf(entries));
  const { sent, verdicts } = dryRun(scriptOf(steps), [], app);
  const forms = verdicts.flatMap(({ form }) => form ?? []);
  return {
    sent,
    forms,
    journeys: forms.map((form) => form.steps.map(({ name }) => name)),
    fresh: forms.flatMap(({ chosen }) => chosen.map(({ value }) => value)),
    losses: lossesOf(verdicts, steps, new Map()),
  };
}

/** Refuses a value that it has seen before. */
function onlyOnce(): (value: unknown) => number {
  const seen = new Set();
  return (value) => (seen.has(value) ? 409 : (seen.add(value), 200));
}

/** So many writes fill a journey. */
const filling = (prefix: string, more?: object) =>
  [...'abcde'].map((one) => entry(`POST ${prefix}/${one}`, {}, {}, more));

test('a journey that works is sent twice', () => {
  expect(tried([entry('POST /teams', { name: 'Red' })], () => 200).sent).toEqual([
    'POST /teams',
    'POST /teams',
  ]);
});

test('a name that the application has built in stays, beside one that must be new', () => {
  const once = onlyOnce();
  const app: App = (_, { name, code }) => (code === 'flat-rate' ? once(name) : 400);
  expect(tried([entry('POST /fees', { name: 'Post', code: 'flat-rate' })], app)).toMatchObject({
    fresh: ['Post'],
    losses: [],
  });
});

test.each([
  [entry('POST /links', { kind: 'short', customurl: 'sale' }), 'customurl'],
  [entry('PUT /buckets/sale', {}), ''],
])('a value that must be new is found under any name: %#', (one, name) => {
  const once = onlyOnce();
  expect(tried([one], (line, body) => once(body[name] ?? line))).toMatchObject({
    fresh: ['sale'],
    losses: [],
  });
});

test('the values that an error names get new ones: in each item of a list, and if a response had shown them', () => {
  const taken = new Set<string>();
  const app = (
    _: string,
    { name, items = [] }: { name?: string; items?: { sku: string; name: string }[] },
  ) => {
    const values = [name ?? [], ...items.map(({ sku }) => sku)].flat();
    const old = values.find((one) => taken.has(one));
    if (old !== undefined || items.some((one) => one.name !== 'plain'))
      return { ok: false, error: `${old} exists` };
    for (const one of values) taken.add(one);
    return 200;
  };
  const entries = [
    entry('GET /countries', undefined, [{ label: 'Germany' }]),
    entry('POST /zones', { name: 'Germany' }),
    entry('POST /goods', { name: 'Shirt', items: ['S-1', 'S-2'].map((sku) => ({ sku, name: 'plain' })) }),
  ];
  expect(tried(entries, app as App)).toMatchObject({ losses: [], fresh: ['Germany', 'Shirt', 'S-1', 'S-2'] });
});

test('a slug that is a path is new in both places', () => {
  const pages = new Set<string>();
  const app: App = (line, { slug }) =>
    slug === undefined ? (pages.has(line.slice(4)) ? 200 : 404) : (pages.add(slug), 200);
  expect(tried([entry('POST /pages', { slug: '/news' }), entry('GET /news')], app)).toMatchObject({
    fresh: ['/news'],
    losses: [],
  });
});

test('a number that must be new keeps its form', () => {
  const once = onlyOnce();
  const app: App = (_, { phone }) => (/^\+49\d{7}$/.test(phone!) ? once(phone) : 400);
  expect(tried([entry('POST /users', { phone: '+495550100' })], app).losses).toEqual([]);
});

test('a request gets the earlier writes that it needs without showing it', () => {
  let [carts, filled] = [0, ''];
  const app: App = (line) => {
    if (line === 'POST /carts') return { id: (carts += 1) };
    if (line.endsWith('/c')) filled = line.replace(/c$/, 'pay');
    return !line.endsWith('pay') || line === filled ? 200 : 422;
  };
  const { journeys, losses } = tried(
    [entry('POST /carts', {}, { id: 9 }), ...filling('/carts/9'), entry('POST /carts/9/pay')],
    app,
  );
  expect([losses, journeys[1]]).toEqual([[], [...journeys[0]!, 'POST /carts/{id}/pay']]);
});

test('an id is taken from another response if the likeliest one does not work', () => {
  const entries = [
    entry('POST /orders', {}, { id: 1 }),
    entry('POST /notes', {}, { id: 1 }),
    entry('POST /addNoteToOrder', { id: 1 }),
  ];
  const app: App = (line, { id }) =>
    ({ 'POST /orders': { id: 70 }, 'POST /notes': { id: 5 } })[line] ?? (Number(id) === 70 ? 200 : 404);
  expect(tried(entries, app).forms.at(-1)!.steps.at(-1)!.links).toMatchObject([{ from: { step: 0 } }]);
});

test('numbers become ids if the request fails without that, whatever their names', () => {
  const entries = [
    entry('POST /accounts', {}, { id: 1 }),
    entry('POST /accounts', {}, { id: 2 }),
    entry('POST /transfers', { from: 1, to: 2, amount: 1 }),
  ];
  let last = 70;
  const app: App = (line, { from, to, amount }) =>
    line === 'POST /accounts'
      ? { id: (last += 1) }
      : `${from} ${to} ${amount}` === `${last - 1} ${last} 1`
        ? 200
        : 404;
  expect(tried(entries, app).losses).toEqual([]);
});

test('a number that is no id after all keeps its value', () => {
  const entries = [entry('POST /ratings', {}, { id: 5 }), entry('PUT /me', { rating: 5 })];
  const app: App = (_, { rating = 5 }) => (rating === 5 ? { id: 70 } : 400);
  expect(tried(entries, app).losses).toEqual([]);
});

test('a request gets a write of another session that it needs', () => {
  let stock = 0;
  const app: App = (line) => {
    if (line === 'POST /receipts') stock = 1;
    return line.endsWith('/pay') && (stock -= 1) < 0 ? 409 : { id: 1 };
  };
  const entries = [entry('POST /receipts'), entry('POST /carts', {}, { id: 9 }), entry('POST /carts/9/pay')];
  expect(tried(entries, app).journeys.at(-1)).toEqual([
    'POST /receipts',
    'POST /carts',
    'POST /carts/{id}/pay',
  ]);
});

test('a request that fails takes only those with it that need it', () => {
  const entries = [
    entry('POST /teams', {}, { id: 4 }),
    entry('POST /teams/4/files', {}, { id: 8 }),
    entry('GET /files/8'),
    entry('DELETE /teams/4'),
  ];
  expect(tried(entries, (line) => (line.endsWith('files') ? 404 : { id: 1 }))).toMatchObject({
    journeys: [['POST /teams', 'DELETE /teams/{id}']],
    losses: [
      'POST /teams/{id}/files was dropped, with a later request: it got status 404, and the recording has 200: {}',
    ],
  });
});

test('the first account is made once, and before any other, if only it has the rights', () => {
  const token = 'a8f3k2j9d7s6h5g4f3d2';
  const entries = [
    entry('POST /users', { email: 'ann@example.com', password: 'x' }, { token }),
    entry('POST /users/guests', { email: 'bob@example.com', password: 'y' }),
    entry('POST /bans', { token }),
  ];
  const newApp = (): App => {
    let users = 0;
    return (line, body) =>
      line === 'POST /bans' ? (body['token'] === 'of-1' ? 200 : 403) : { token: `of-${(users += 1)}` };
  };
  const verdicts = bestVerdicts(
    scriptOf(stepsOf(exchangesOf(entries))),
    (script, known) => dryRun(script, known, newApp()).verdicts,
  );
  expect(verdicts.flatMap(({ dropped }) => dropped)).toEqual([]);
  expect(verdicts.map(({ form }) => form!.steps[0]!.once)).toEqual(verdicts.map(() => 0));
});

test('a refusal that GraphQL returns as data is a failure', () => {
  const pay = entry('POST /graphql', { query: 'mutation { pay }' }, { data: { pay: {} } });
  expect(tried([pay], () => ({ data: { pay: { errorCode: 'EMPTY', message: 'No items' } } })).losses).toEqual(
    ['POST /graphql pay was dropped: it got errors: No items'],
  );
});

test('so is one in the body of a response with status 200, unless the recorded one had it', () => {
  const losses = (recorded: object) =>
    tried([entry('POST /a', {}, recorded)], () => ({ errno: 1000 })).losses;
  expect([losses({ errno: 0 }), losses({ errno: 7 })]).toEqual([
    ['POST /a was dropped: it got a refusal with status 200: {"errno":1000}'],
    [],
  ]);
});

test('the dry run waits for the end of a rate limit', () => {
  let freeAtUs = 0;
  const app: App = (_, _body, nowUs) => (nowUs < freeAtUs ? 429 : ((freeAtUs = nowUs + 60e6), 200));
  expect(tried([entry('POST /mails')], app).losses).toEqual([]);
});

test.each([
  ['POST /posts', 0],
  ['POST /logout', undefined],
])('a later journey shares the login, unless it ends the session: %s', (last, session) => {
  const token = 'a8f3k2j9d7s6h5g4f3d2';
  const bearer = { headers: { authorization: `Bearer ${token}` } };
  const entries = [
    entry('POST /login', { password: 'x' }, { token }),
    ...filling('', bearer),
    entry(last, {}, {}, bearer),
  ];
  expect(tried(entries, () => ({ token })).forms.at(-1)!.steps[0]!.session).toBe(session);
});

test('it ends also if the application responds at random', () => {
  const random = streamOf(1, 'app');
  const entries = [...'abcdefghij'].map((one) =>
    entry(`POST /${one}`, { name: `of-${one}`, kind: `is-${one}` }),
  );
  expect(tried(entries, () => (random.below(2) === 0 ? 200 : 500)).sent.length).toBeLessThan(500);
});

test('tests that create the same user again and again each get their own', () => {
  const once = onlyOnce();
  const users = new Set();
  const app: App = (line, { app: id, username }) => {
    if (id !== 'test') return 403;
    if (line === 'POST /users') return (users.add(username), once(username));
    return users.delete(username) ? 200 : 404;
  };
  const body = { app: 'test', username: 'test' };
  const entries = [...'abcd'].flatMap((one) => [
    entry('POST /users', body),
    entry(`POST /leave/${one}`, body),
  ]);
  expect(tried(entries, app)).toMatchObject({ losses: [], fresh: ['test', 'test', 'test', 'test'] });
});

test('a short id of letters is linked, and a request is named by the method that it means', () => {
  const entries = [
    entry('POST /1/batch', {}, [{ objectId: 'UOyxhdiFlo' }]),
    entry('POST /1/cars/UOyxhdiFlo', { _method: 'PUT' }),
  ];
  expect(tried(entries, () => [{ objectId: 'live' }])).toMatchObject({
    journeys: [['POST /1/batch', 'PUT /1/cars/{id}']],
    sent: expect.arrayContaining(['POST /1/cars/live']),
  });
});

test('a journey that cannot use a login twice gets its own', () => {
  const token = 'a8f3k2j9d7s6h5g4f3d2';
  const bearer = { headers: { authorization: `Bearer ${token}` } };
  const entries = [
    entry('POST /login', { password: 'x' }, { token }),
    ...filling('', bearer),
    entry('POST /cart', {}, {}, bearer),
  ];
  let logins = 0;
  const once = onlyOnce();
  const { forms, losses } = tried(entries, (line) => {
    if (line === 'POST /login') logins += 1;
    return line === 'POST /cart' ? once(logins) : { token };
  });
  expect([losses, forms.at(-1)!.steps.map(({ session }) => session)]).toEqual([[], [undefined, undefined]]);
});

test('a login that keeps its cookie stays in each journey', () => {
  const [given, more] = [{ 'set-cookie': 'sid=abc' }, { headers: { cookie: 'sid=abc' } }];
  const entries = [
    entry('GET /login', undefined, {}, { given }),
    entry('POST /login', {}, {}, more),
    entry('POST /a', {}, {}, more),
  ];
  expect(withNeeds(scriptOf(stepsOf(exchangesOf(entries))), [2])).toEqual([0, 1, 2]);
});

test('a redirect to the login is a failure', () => {
  const [step] = stepsOf(
    exchangesOf([entry('POST /a', {}, {}, { status: 302, given: { location: '/done' } })]),
  );
  const to = (location: string) =>
    mismatchOf(step!, { status: 302, target: '', headers: [['location', location]], body: '' })?.why;
  expect([to('/login?next=a'), to('/other')]).toEqual(['got a redirect to the login', undefined]);
});

test.each([
  [(one: string) => ({ status: one })],
  [(one: string) => ({ operationName: one, extensions: {} })],
  [(one: string) => ({ jsonrpc: '2.0', method: one })],
])('requests that ask one route for different things are all tested: %#', (body) => {
  const entries = ['pay', 'ship', 'pay'].map((one) => entry('POST /do', body(one)));
  expect(tried(entries, () => 200).journeys.flat()).toHaveLength(2);
});

test.each<[string, object[], App]>([
  [
    'a user with the name of a role',
    [entry('POST /users', { username: 'editor' }), entry('POST /grants', { role: 'editor' })],
    (_, { role = 'editor' }) => (role === 'editor' ? 200 : 400),
  ],
  ['a row with an errorCode', [entry('GET /payments')], () => ({ data: [{ errorCode: 'declined' }] })],
  [
    'an application that is not ready at first',
    [entry('GET /a')],
    (_, _body, nowUs) => (nowUs < 1e6 ? 503 : 200),
  ],
])('nothing is dropped for %s', (_, entries, app) => {
  expect(tried(entries, app).losses).toEqual([]);
});

test('names further inside get new values together', () => {
  const taken = new Set<string>();
  const body = { name: 'Acme', plan: 'free', owner: { username: 'ann' }, project: { slug: 'web' } };
  const app: App = (_, { plan, owner, project }) => {
    const names = [owner, project].map((one) => JSON.stringify(one));
    if (plan !== 'free' || names.some((one) => taken.has(one))) return 400;
    for (const one of names) taken.add(one);
    return 200;
  };
  expect(tried([entry('POST /firms', body)], app).fresh).toEqual(['Acme', 'ann', 'web']);
});
