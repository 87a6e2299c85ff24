/** The search finds logins and roles. It changes only accounts behind the program's back, and says so. */
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { learningOf, shared } from './learn.test-support.ts';
import { serverWith, signUp, storing, tokenLogin } from './programs.test-support.ts';

const roleGuard = `
  const only = (role) => (req, res, next) => (req.user.role === role ? next() : refuse(res, 403, 'No'));`;

describe('a login with a token', () => {
  const learning = shared({
    server: serverWith(`${tokenLogin}${signUp}${roleGuard}
      ${storing('/notes', 'member')}
      ${storing('/boats', 'member', "only('warden')")}
      app.post('/moorings', member, async (req, res) => {
        if (!(await table('harbours').findOne({ name: req.body.harbour })))
          return refuse(res, 404, 'No such harbour');
        await table('moorings').insertOne({ harbour: req.body.harbour });
        res.sendStatus(201);
      });`),
  });

  test('two users sign up, and each sends the token of its own login', async () => {
    const { callsOf, walk, entrances } = await learning();
    const logins = callsOf('POST /notes').map(({ headers }) => {
      const [, from] = /"\$from":(\d+)/.exec(JSON.stringify(headers))!;
      return walk[Number(from)];
    });
    expect([...new Set(logins)].map(({ f }) => f)).toEqual(['POST /login', 'POST /login']);
    expect(entrances.toSorted()).toEqual(['POST /login', 'POST /register']);
  });

  test('a role that no request gives comes from an edit, and the summary says so', async () => {
    const { working, edits, summary, counted } = await learning();
    expect(working).toContain('POST /boats');
    expect(edits).toEqual(['users.role = "warden"']);
    expect(summary).toContain('in the simulated database: users.role = "warden".');
    expect(counted('discovered-edits')).toEqual([expect.stringContaining('users.role = "warden"')]);
  });

  test('a row that is no account is not made up', async () => {
    const { causes, walk } = await learning();
    expect(causes).toEqual({ 'POST /moorings': 'row' });
    expect(JSON.stringify(walk)).not.toContain('harbours');
  });
});

describe('a login with a cookie', () => {
  const learning = shared({
    sendsMail: true,
    server: serverWith(`${roleGuard}
      const mailer = require('nodemailer').createTransport('smtp://mail:1025');
      app.post('/join', async (req, res) => {
        const { email, password, role = 'guest' } = req.body;
        const code = String(require('node:crypto').randomInt(100_000, 1_000_000));
        await table('users').insertOne({ email, password, role, code, isConfirmed: false });
        await mailer.sendMail({ from: 'club@example.com', to: email, text: 'Your code is ' + code });
        res.sendStatus(201);
      });
      app.post('/confirm', async (req, res) => {
        const user = await table('users').findOne({ email: req.body.email });
        if (!user || user.code !== req.body.code) return refuse(res, 400, 'Wrong code');
        await table('users').updateOne({ _id: user._id }, { $set: { isConfirmed: true } });
        res.json({});
      });
      app.post('/enter', async (req, res) => {
        const user = await table('users').findOne({ email: req.body.email });
        if (!user || user.password !== req.body.password) return refuse(res, 401, 'Wrong password');
        if (!user.isConfirmed) return refuse(res, 403, 'Confirm your address');
        const sid = crypto.randomUUID();
        await table('sessions').insertOne({ sid, role: user.role });
        res.cookie('sid', sid).json({});
      });
      async function member(req, res, next) {
        req.user = await table('sessions').findOne({ sid: /sid=([^;]+)/.exec(req.get('cookie'))?.[1] ?? '' });
        req.user ? next() : refuse(res, 401, 'Log in first');
      }
      ${storing('/notes', 'member')}
      ${storing('/boats', 'member', "only('skipper')")}`),
  });

  test('the cookie opens the routes', async () => {
    expect((await learning()).working).toEqual(expect.arrayContaining(['POST /enter', 'POST /notes']));
  });

  test('the code that confirms an account comes from its mail', async () => {
    const { callsOf, walk } = await learning();
    const sources = callsOf('POST /confirm').map(({ body }) => walk[body.code.$from].f);
    expect(new Set(sources)).toEqual(new Set(['read a mail']));
  });

  test('a role that the sign-up gives needs no edit', async () => {
    const { callsOf, working, edits } = await learning();
    expect(working).toContain('POST /boats');
    expect(callsOf('POST /join').map(({ body }) => body.role)).toContain('skipper');
    expect(edits).toEqual([]);
  });
});

describe('a program without a sign-up', () => {
  test('the first account comes from an edit', async () => {
    const server = serverWith(`db.createCollection('users'); ${tokenLogin}${storing('/notes', 'member')}`);
    const { working, edits, summary } = await learningOf({ server });
    expect(working).toContain('POST /notes');
    expect(edits).toEqual(['a new row in users']);
    expect(summary).toContain('in the simulated database: a new row in users.');
  });

  /** Only the founder may write. The program has the hash of her password, and not the password. */
  const email = 'ada@example.com';
  const password = 'Tide7-table';
  const hash = createHash('sha256').update(password).digest('hex');
  const closed = {
    server: serverWith(`${tokenLogin}
      async function founder(req, res, next) {
        (await table('clubs').findOne({ founder: req.user._id })) ? next() : refuse(res, 403, 'No');
      }
      ${storing('/notes', 'member', 'founder')}
      table('users').insertOne({ email: '${email}', password: '${hash}' })
        .then((user) => table('clubs').insertOne({ founder: user.insertedId }));`),
  };

  test('an account of the option `accounts` logs in, and needs no edit', async () => {
    const { working, edits, callsOf } = await learningOf(closed, { accounts: [{ email, password }] });
    expect(working).toContain('POST /notes');
    expect(callsOf('POST /login')[0].body).toEqual({ email, password });
    expect(edits).toEqual([]);
  });

  test('a wrong password stays wrong', async () => {
    const { causes, walk, summary } = await learningOf(closed, { accounts: [{ email, password: 'Ebb7' }] });
    expect(Object.keys(causes)).toContain('POST /notes');
    expect(JSON.stringify(walk)).not.toContain(email);
    expect(summary).toContain('discovered({ accounts: [');
  });
});

test('a guard that refuses with 400 gets each known user, also after one that it does not take', async () => {
  const { working } = await learningOf({
    server: serverWith(`
      const staff = new Set();
      const guests = new Set();
      const entrance = (users) => (req, res) => {
        const token = crypto.randomUUID();
        users.add(token);
        res.json({ token });
      };
      const only = (users) => (req, res, next) => {
        const token = req.get('authorization')?.slice(7);
        if (token === undefined) return refuse(res, 400, 'Log in first');
        if (!staff.has(token) && !guests.has(token)) return refuse(res, 400, 'Unknown token');
        if (!users.has(token)) return refuse(res, 400, 'Wrong door');
        next();
      };
      app.post('/guests', entrance(guests));
      app.post('/staff', entrance(staff));
      ${storing('/notes', 'only(guests)')}
      ${storing('/boats', 'only(staff)')}`),
  });
  expect(working).toEqual(expect.arrayContaining(['POST /notes', 'POST /boats']));
});

test("a logout in the program's memory does not keep the later routes from working", async () => {
  const { working } = await learningOf({
    server: serverWith(`${tokenLogin}${signUp}
      const ended = new Set();
      const isOn = (req, res, next) => (ended.has(req.get('authorization')) ? refuse(res, 400, 'Over') : next());
      app.post('/leave', member, (req, res) => res.json({ all: ended.add(req.get('authorization')).size }));
      ${storing('/notes', 'member', 'isOn')}`),
  });
  expect(working).toContain('POST /notes');
});
