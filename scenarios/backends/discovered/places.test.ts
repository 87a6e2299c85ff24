/** A value goes where the program reads it. */
import { describe, expect, test } from 'vitest';
import { learningOf, shared } from './learn.test-support.ts';
import { serverWith, signUp, storing, tokenLogin } from './programs.test-support.ts';

describe('parts of a request', () => {
  const learning = shared({
    server: serverWith(`
      const copyOf = (part) => JSON.parse(JSON.stringify(part ?? {}));
      const sanitized = (req, res, next) => {
        req.body = copyOf(req.body);
        Object.defineProperty(req, 'query', { value: copyOf(req.query) });
        next();
      };
      const store = async (res, row) => res.json(await table('things').insertOne(row));
      app.post('/keys', sanitized, (req, res) =>
        req.query.by === 'room' ? store(res, {}) : refuse(res, 400, 'Say by=room'));
      app.post('/spread', (req, res) => {
        const options = { ...req.query };
        options.berth ? store(res, options) : refuse(res, 400, 'No');
      });
      app.delete('/moorings', (req, res) => {
        const given = { ...req.body };
        given.reason ? store(res, given) : refuse(res, 400, 'No');
      });
      app.post('/cargo', require('multer')().single('manifest'), (req, res) => {
        const [crate] = JSON.parse(req.body.crates).map(({ tons }) => tons);
        req.file && crate > 0 ? store(res, { crate }) : refuse(res, 400, 'No');
      });
      app.post('/flags', require('multer')().any(), (req, res) =>
        req.files?.some((file) => file.fieldname === 'ensign') ? store(res, {}) : refuse(res, 400, 'No'));
      app.post('/routes', (req, res) => (req.body.stops[0].harbour ? store(res, {}) : refuse(res, 400, 'No')));
      app.put('/files/*path', (req, res) => store(res, { path: req.params.path }));
      app.post(/^\\/v\\d+$/, (req, res) => store(res, {}));`),
  });

  test.each([
    ['a query behind a sanitizer', 'POST /keys', { query: { by: 'room' } }],
    ['a copy of the query', 'POST /spread', { query: { berth: expect.any(String) } }],
    ['a copy of the body of a DELETE', 'DELETE /moorings', { body: { reason: expect.any(String) } }],
    [
      'JSON in a field of a form',
      'POST /cargo',
      { body: { manifest: '$file', crates: [{ tons: 1 }] }, jsonTexts: ['crates'] },
    ],
    ['the name that a handler wants for its upload', 'POST /flags', { body: { ensign: '$file' } }],
    ['the first item of a list', 'POST /routes', { body: { stops: [{ harbour: expect.any(String) }] } }],
    ['a wildcard', 'PUT /files/{path}', { path: { path: expect.anything() } }],
  ])('%s', async (_, route, call) => {
    expect((await learning()).callsOf(route)[0]).toMatchObject(call);
  });

  test('a route whose path is a pattern is counted and named', async () => {
    const { counted, summary } = await learning();
    expect(counted('discovered')[0]).toMatch(/^7 of 8 writes work\. Express has 8 routes/);
    expect(summary).toContain(
      'These routes were left out, because their path is a pattern (1):\n  · POST /^\\/v\\d+$/',
    );
  });
});

test('a field that fails a cast to ObjectId gets the id of a row, whatever its name', async () => {
  const { working, callsOf } = await learningOf({
    hasRealDriver: true,
    server: `const mongoose = require('mongoose');
      const express = require('express');
      const Depot = mongoose.model('Depot', { town: String });
      const Order = mongoose.model('Order', { town: String });
      const app = express().use(express.json());
      app.post('/depots', async (req, res) => res.json(await Depot.create({ town: req.body.town })));
      app.post('/orders', async (req, res) => {
        const depot = await Depot.findById(req.body.origin).catch(() => null);
        depot ? res.json(await Order.create({ town: depot.town })) : res.sendStatus(404);
      });
      mongoose.connect('mongodb://mongo/club').then(() => app.listen(3000));`,
  });
  expect(working).toContain('POST /orders');
  expect(callsOf('POST /orders')[0].body.origin.at).toEqual(['body', '_id']);
});

const cookies = `app.use((req, res, next) => {
  req.cookies = Object.fromEntries((req.get('cookie') ?? '').split('; ').map((pair) => pair.split('=')));
  next();
});`;

describe('a CSRF token', () => {
  /** As in csrf-csrf, the check looks for the token only when it has found the cookie. */
  const checking = (give: string, sent: string): string =>
    serverWith(`${cookies}
      app.get('/form', (req, res) => {
        const token = crypto.randomUUID();
        res.cookie('check', [...token].reverse().join(''))${give};
      });
      app.use((req, res, next) =>
        req.cookies.check && [...req.cookies.check].reverse().join('') === ${sent} ? next() : refuse(res, 403, 'Forged'));
      ${tokenLogin}${signUp}${storing('/seats', 'member')}`);

  test.each([
    ['in a header', '.json({ token })', "req.get('x-check')"],
    [
      'from a page, in the body',
      `.send('<form><input type="hidden" value="' + token + '"></form>')`,
      'req.body.proof',
    ],
  ])('goes along with its cookie, also before a login: %s', async (_, give, sent) => {
    const { working, entrances } = await learningOf({ server: checking(give, sent) });
    expect(working.toSorted()).toEqual(['POST /login', 'POST /register', 'POST /seats']);
    expect(entrances).toEqual(expect.arrayContaining(['POST /login', 'POST /register']));
  });
});

describe('sessions in cookies', () => {
  const sessions = `${cookies}
    const sessions = new Map();
    const sessionOf = (req, res) => {
      if (sessions.has(req.cookies.sid)) return sessions.get(req.cookies.sid);
      const sid = crypto.randomUUID();
      res.cookie('sid', sid);
      return sessions.set(sid, {}).get(sid);
    };
    const guard = (isLetIn) => (req, res, next) => {
      const session = sessions.get(req.cookies.sid);
      session && isLetIn(session) ? next() : res.redirect('/');
    };
    const accountOf = async ({ body }) => {
      const user = await table('users').findOne({ email: body.email });
      return user?.password === body.password && user;
    };
    app.post('/register', async (req, res) => {
      await table('users').insertOne({ email: req.body.email, password: req.body.password, role: 'guest' });
      sessionOf(req, res).isMember = true;
      res.sendStatus(201);
    });
    ${storing('/notes', 'guard((session) => session.isMember)')}`;
  const login = (path: string, first: string, remembered: string): string => `
    app.post('${path}', async (req, res) => {
      const user = await accountOf(req);
      if (!user) return refuse(res, 409, 'Unknown');
      ${first}
      Object.assign(sessionOf(req, res), { isMember: true, ${remembered} });
      res.sendStatus(200);
    });`;

  test('the session of the sign-up does not hide the login, which alone remembers a role', async () => {
    const shelves = storing('/shelves', "guard((session) => session.role === 'warden')");
    const { working, edits } = await learningOf({
      server: serverWith(sessions + login('/login', '', 'role: user.role') + shelves),
    });
    expect(working).toContain('POST /shelves');
    expect(edits).toEqual(['users.role = "warden"']);
  });

  test('an account that has got a role also tries the login that only such accounts may use', async () => {
    const ofStaff = login(
      '/office',
      "if (user.role !== 'warden') return refuse(res, 403, 'Staff only');",
      'isStaff: true',
    );
    const shelves = storing('/shelves', 'guard((session) => session.isStaff)');
    const { working } = await learningOf({
      server: serverWith(sessions + login('/login', '', '') + ofStaff + shelves),
    });
    expect(working).toContain('POST /shelves');
  });
});

test("a user's own id is taken from its token, if no response has it", async () => {
  const { callsOf } = await learningOf({
    server: serverWith(`
      const encoded = (data) => Buffer.from(JSON.stringify(data)).toString('base64url');
      app.post('/register', async (req, res) => {
        const { insertedId } = await table('users').insertOne({ email: req.body.email });
        res.json({ token: encoded({ alg: 'none' }) + '.' + encoded({ sub: insertedId }) + '.unsigned' });
      });
      app.post('/cabins', async (req, res) => {
        const user = await table('users').findOne({ _id: new ObjectId(req.body.userId) });
        user ? res.json(await table('cabins').insertOne({})) : res.sendStatus(404);
      });`),
  });
  expect(callsOf('POST /cabins')[0].body.userId).toMatchObject({ at: ['body', 'token'], claim: 'sub' });
});
