/** The request that has come furthest may lead nowhere. */
import { expect, test } from 'vitest';
import { learningOf, shared } from './learn.test-support.ts';
import { serverWith, signUp, storing, tokenLogin } from './programs.test-support.ts';

const learning = shared({
  server: serverWith(`const { z } = require('zod');
    const store = async (res, name, row) => res.json(await table(name).insertOne(row));
    app.post('/ships', (req, res) => {
      const ship = z.object({ name: z.string(), takesGuests: z.boolean().optional() }).safeParse(req.body);
      ship.success ? store(res, 'ships', ship.data) : refuse(res, 400, 'No');
    });
    const shipOf = (req) => table('ships').findOne({ _id: new ObjectId(req.params.shipId) });
    app.post('/ships/:shipId/guests', async (req, res) =>
      (await shipOf(req))?.takesGuests ? store(res, 'guests', {}) : refuse(res, 409, 'No'));
    app.post('/fares', async (req, res) => {
      const { by } = req.body;
      if (by === 'cash') return req.body.receipt ? store(res, 'fares', {}) : refuse(res, 400, 'No');
      if (by !== 'card') return refuse(res, 400, 'No');
      await table('cards').findOne({});
      await table('banks').findOne({});
      throw new Error('The bank is closed');
    });
    app.post('/pilots', async (req, res) => {
      await table('pilots').findOne({ name: req.body.name });
      throw new Error('The register is closed');
    });
    app.put('/pilots/:id', async (req, res) =>
      (await table('pilots').findOne({ _id: new ObjectId(req.params.id) })) ? store(res, 'shifts', {}) : res.sendStatus(404));
    app.use((error, req, res, next) => res.sendStatus(500));`),
});

test('the search returns to an attempt that has got less far, but has taken another way', async () => {
  expect((await learning()).callsOf('POST /fares')[0].body).toMatchObject({ by: 'cash' });
});

test('a parent row gets the optional flag that its child needs', async () => {
  const { working, callsOf } = await learning();
  expect(working).toContain('POST /ships/{shipId}/guests');
  expect(callsOf('POST /ships').map(({ body }) => body.takesGuests)).toContain(true);
});

test('an error that only the framework has caught is shown, and a route that waits for it is named once', async () => {
  const { summary } = await learning();
  expect(summary).toContain('POST /pilots: 500 Internal Server Error (The register is closed)');
  expect(summary).toContain(
    'POST /pilots fails, and 1 route needs the row in pilots that it would make: PUT /pilots/{id}.',
  );
  expect(summary).not.toContain('· PUT /pilots');
});

test('a thing that another user must own keeps the state that the request needs', async () => {
  const { working } = await learningOf({
    server: serverWith(`${tokenLogin}${signUp}
      app.post('/lots', member, async (req, res) => {
        if (!['auction', 'direct'].includes(req.body.sale)) return refuse(res, 400, 'No');
        res.json(await table('lots').insertOne({ sale: req.body.sale, owner: req.user.email }));
      });
      app.post('/lots/:id/offers', member, async (req, res) => {
        const lot = await table('lots').findOne({ _id: new ObjectId(req.params.id) });
        if (lot?.sale !== 'direct') return refuse(res, 400, 'No');
        if (lot.owner === req.user.email) return refuse(res, 403, 'Your own');
        res.json(await table('offers').insertOne({}));
      });`),
  });
  expect(working).toContain('POST /lots/{id}/offers');
});

test('a login that turns a 401 into a 403 counts, although the program then runs less code', async () => {
  const { working } = await learningOf({
    server: serverWith(`
      const note = () => {};
      const count = () => {};
      const roles = new Map();
      app.post('/register', async (req, res) => {
        if (!['guest', 'warden'].includes(req.body.role)) return refuse(res, 400, 'No');
        const token = crypto.randomUUID();
        roles.set('Bearer ' + token, req.body.role);
        await table('users').insertOne({ role: req.body.role });
        res.json({ token });
      });
      const only = (wanted) => (req, res, next) => {
        const role = roles.get(req.get('authorization'));
        if (role !== undefined) return role === wanted ? next() : res.sendStatus(403);
        [note, count].forEach((one) => one());
        res.sendStatus(401);
      };
      ${storing('/notes', "only('guest')")}
      ${storing('/rules', "only('warden')")}`),
  });
  expect(working).toContain('POST /rules');
});
