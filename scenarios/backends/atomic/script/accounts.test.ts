import { expect, test } from 'vitest';
import type { Json } from '../../../../core/observe-requests.ts';
import type { Case, Link } from '../plan/trial.ts';
import { opsOf } from '../requests/walk-ops.ts';
import { editsNeeded } from '../trials/needed-edits.ts';
import { AccountValues, withoutOldCookies } from './account-values.ts';
import { accountsIn } from './accounts.ts';
import { NO_RESPONSE, type Exchange } from './exchanges.ts';
import { guess } from './fit.ts';
import { Secrets } from './secrets.ts';
import { Templates } from './templates.ts';

const from = ($from: number, ...at: string[]) => ({ $from, at });
const after = (place: number) => ({ after: [from(place, 'none')] });
const signUp = (who: string) => ({ f: 'POST /register', body: { who, word: 'Secret9!' } });
const edit = (title: string, maker: number) => ({ f: 'edit', title, $edit: {}, ...after(maker) });
const logIn = (maker: number, last = maker) => ({
  f: 'POST /login',
  body: { who: from(maker, 'sent', 'body', 'who'), word: 'Secret9!', grant: 'plain' },
  ...after(last),
});
const asUser = (f: string, login: number) => ({
  f,
  headers: { authorization: from(login, 'body', 'token') },
});
const walkOf = (ops: readonly object[]) => ops.map((op) => ({ client: 0, op }));

const names = new Map([
  [0, 'user1@example.com'],
  [3, 'user2@example.com'],
  [6, 'user3@example.com'],
]);
const walk = walkOf([
  signUp('user1@example.com'),
  edit('users.role = "warden"', 0),
  logIn(0, 1),
  signUp('user2@example.com'),
  edit('users.role = "skipper"', 3),
  logIn(3, 4),
  signUp('user3@example.com'),
  logIn(6),
  asUser('POST /boats', 2),
  asUser('POST /trips', 5),
  asUser('POST /notes', 7),
]);
const ops = opsOf(walk);
const resultsWith = (firstId: number): Json[] =>
  walk.map((_, place) => ({
    body: names.has(place) ? { userId: firstId + place } : {},
    cookies: { old: `c${place}` },
    sent: { body: { who: names.get(place) ?? '' } },
  }));

function exchangeOf(target: string, body: object, cookie = ''): Exchange {
  const headers = cookie === '' ? [] : [['cookie', cookie] as const];
  const http = {
    method: 'POST',
    target,
    headers,
    body: JSON.stringify(body),
    host: 0,
    port: 0,
    isTls: false,
  };
  const request = { client: 0, route: `POST ${target}`, call: '', http: { ...http, version: 1 as const } };
  return { request, response: NO_RESPONSE, commits: [] };
}

test('each edited user is an account, and a user who has only signed up is none', () => {
  expect(accountsIn(ops)).toEqual([
    { maker: 0, steps: [0, 1], login: 2, about: 'an account with users.role = "warden"' },
    { maker: 3, steps: [3, 4], login: 5, about: 'an account with users.role = "skipper"' },
  ]);
});

test('a mail before the login confirms an account, and one after it does not', () => {
  const mail = { f: 'mail', $mail: {}, ...after(0) };
  const confirm = (giver: number) => ({
    f: 'POST /confirm',
    body: { who: from(0, 'sent', 'body', 'who'), code: from(giver, 'codes', '0') },
  });
  expect(accountsIn(opsOf(walkOf([signUp('a'), mail, confirm(1), logIn(0)])))).toEqual([
    { maker: 0, steps: [0, 1, 2], login: 3, about: 'an account with a confirmed address' },
  ]);
  expect(accountsIn(opsOf(walkOf([signUp('a'), logIn(0), mail, confirm(2)])))).toEqual([]);
});

test('an inserted account is asked for by its fields', () => {
  const aboutOf = (title: string) => accountsIn(opsOf(walkOf([{ title, $edit: {} }, logIn(0)])))[0]?.about;
  expect(aboutOf('a new row in users')).toBe('an account');
  expect(aboutOf('a new row in users with users.isAdmin = true')).toBe(
    'an account with users.isAdmin = true',
  );
});

test('each account has its own variables, although all have one password', () => {
  const templates = new Templates(
    new Secrets([]),
    new AccountValues(accountsIn(ops), ops, resultsWith(1), resultsWith(500)),
  );
  const bodyOf = (who: string) =>
    guess(templates, exchangeOf('/login', { who, word: 'Secret9!', grant: 'plain' })).texts[1];
  for (const n of [1, 2])
    expect(bodyOf(`user${n}@example.com`)).toBe(
      `{"who":"{{RACE_ACCOUNT_${n}_WHO|json}}","word":"{{RACE_ACCOUNT_${n}_WORD|json}}","grant":"plain"}`,
    );
  expect(bodyOf('user3@example.com')).not.toContain('RACE_ACCOUNT');
  // Only the sign-up has given this id. The rehearsal has made the account again, with another one.
  expect(guess(templates, exchangeOf('/users/4', {})).variables).toMatchObject([
    { name: 'RACE_ACCOUNT_2_USER_ID', value: '503' },
  ]);
});

test('a form and an upload have the variables of an account, and keep their other bytes', () => {
  const templates = new Templates(
    new Secrets([]),
    new AccountValues(accountsIn(ops), ops, resultsWith(1), resultsWith(500)),
  );
  const templateOf = (type: string, body: string) => {
    const { request, ...rest } = exchangeOf('/any', {});
    const http = { ...request.http, headers: [['content-type', type] as const], body };
    return guess(templates, { ...rest, request: { ...request, http } });
  };
  expect(
    templateOf('application/x-www-form-urlencoded', 'who=user1%40example.com&word=Secret9%21').texts[1],
  ).toBe('who={{RACE_ACCOUNT_1_WHO|url}}&word={{RACE_ACCOUNT_1_WORD|url}}');
  const upload = (who: string) =>
    `--b\r\nname="to"\r\n\r\n${who}\r\n--b\r\nname="f"; filename="p.png"\r\nx\r\n\r\n\x89PNG\r\n--b--`;
  expect(templateOf('multipart/form-data; boundary=b', upload('user2@example.com'))).toMatchObject({
    encoding: 'latin1',
    texts: ['/any', upload('{{RACE_ACCOUNT_2_WHO}}'), 'multipart/form-data; boundary=b'],
  });
});

test('a further step of an account is named', () => {
  const join = { f: 'POST /join', body: { code: from(1, 'body', 'code') } };
  const own = [signUp('a'), edit('users.level = 2', 0), join, logIn(0, 2), asUser('POST /boats', 3)];
  expect(accountsIn(opsOf(walkOf(own)))).toMatchObject([
    { steps: [0, 1, 2], about: 'an account with users.level = 2 that has been through POST /join' },
  ]);
});

test('a login loses the cookies of its sign-up', () => {
  const headersOf = (cookie: string) =>
    withoutOldCookies(exchangeOf('/login', {}, cookie), accountsIn(ops)[0]!, resultsWith(1)).request.http
      .headers;
  expect(headersOf('old=c0; lang=en')).toEqual([['cookie', 'lang=en']]);
  expect(headersOf('old=c0')).toEqual([]);
});

test('a trial needs only the edits of its own requests', () => {
  const editsOf = (calls: string[], links: Link[] = []) => {
    const parties = calls.map((call) => ({ request: { route: call, call, client: 0 } }));
    return editsNeeded(walk, {
      start: { call: 10, request: 0, then: [] },
      parties,
      links,
    } as unknown as Case);
  };
  expect(editsOf(['POST /notes', 'POST /login'])).toEqual([]);
  expect(editsOf(['POST /boats', 'POST /boats'])).toEqual(['users.role = "warden"']);
  expect(editsOf(['POST /notes'], [['token', 5, 'token 1']])).toEqual(['users.role = "skipper"']);
});
