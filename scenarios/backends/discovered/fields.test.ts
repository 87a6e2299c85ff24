/** The search finds routes, their fields, and the rows and states that they need. */
import { describe, expect, test } from 'vitest';
import { learningOf, shared } from './learn.test-support.ts';
import { serverWith } from './programs.test-support.ts';

describe('a program without logins', () => {
  const learning = shared({
    hasRealDriver: true,
    server: serverWith(`
      const { z } = require('zod');
      const [fleet, outer] = [express.Router(), express.Router()];
      app.use('/api', outer.use('/v' + 2, fleet));
      fleet.post('/boats', async (req, res) => {
        const { name, seats, kind } = req.body;
        if (typeof name !== 'string') return refuse(res, 400, 'nein');
        if (typeof seats !== 'number') return refuse(res, 400, 'nein');
        if (!['canoe', 'yacht'].includes(kind)) return refuse(res, 400, 'nein');
        const { insertedId } = await table('boats').insertOne({ name, seats, kind });
        res.status(201).json({ data: { ref: insertedId } });
      });
      const guest = z.strictObject({
        contact: z.email(),
        age: z.number().int().min(18),
        deck: z.enum(['upper', 'lower']),
      });
      app.post('/guests', async (req, res) => {
        const { success, data } = guest.safeParse(req.body);
        if (!success) return res.sendStatus(422);
        await table('guests').insertOne(data);
        res.sendStatus(201);
      });
      const rowOf = (name, id) => ObjectId.isValid(id) && table(name).findOne({ _id: new ObjectId(id) });
      app.post('/trips', async (req, res) => {
        const boat = await rowOf('boats', req.body.vessel);
        if (!boat) return res.sendStatus(404);
        const { insertedId } = await table('trips').insertOne({ boat: boat._id, state: 'planned' });
        res.status(201).json({ id: insertedId });
      });
      const moves = (from, to) => async (req, res) => {
        const trip = await rowOf('trips', req.params.id);
        if (!trip) return res.sendStatus(404);
        if (trip.state !== from) return res.sendStatus(409);
        await table('trips').updateOne({ _id: trip._id }, { $set: { state: to } });
        res.json({});
      };
      app.post('/trips/:id/land', moves('sailing', 'landed'));
      app.post('/trips/:id/sail', moves('planned', 'sailing'));
      app.post('/notes', express.urlencoded(), async (req, res) => {
        if (!req.is('urlencoded')) return res.sendStatus(415);
        if (!req.body.text) return res.sendStatus(400);
        await table('notes').insertOne({ text: req.body.text });
        res.sendStatus(201);
      });
      app.post('/photos', require('multer')({ fileFilter: (req, file, take) => take(null, file.mimetype === 'application/pdf') }).single('picture'), async (req, res) => {
        if (!req.file || !req.body.title) return res.sendStatus(400);
        await table('photos').insertOne({ title: req.body.title, size: req.file.size });
        res.sendStatus(201);
      });`),
  });

  test('a route has all its prefixes, whatever its router is called', async () => {
    const { working, routes, frameworks } = await learning();
    expect(working).toContain('POST /api/v2/boats');
    expect([routes, frameworks]).toEqual([7, ['Express']]);
  });

  test('fields come from what the code reads, and their values from its comparisons', async () => {
    const [first] = (await learning()).callsOf('POST /api/v2/boats');
    expect(first.body).toEqual({
      name: expect.any(String),
      seats: expect.any(Number),
      kind: expect.stringMatching(/^(canoe|yacht)$/),
    });
  });

  test('fields come from a validator, although the response names none', async () => {
    const [first] = (await learning()).callsOf('POST /guests');
    expect(Object.keys(first.body).toSorted()).toEqual(['age', 'contact', 'deck']);
  });

  test('an id goes from a response to a field with another name', async () => {
    const { callsOf, walk } = await learning();
    const { $from, at } = callsOf('POST /trips')[0].body.vessel;
    expect([walk[$from].f, at]).toEqual(['POST /api/v2/boats', ['body', 'data', 'ref']]);
  });

  test('a route gets a row in the state that another route sets', async () => {
    const { callsOf, working, edits } = await learning();
    expect(working).toContain('POST /trips/{id}/land');
    const sailing = callsOf('POST /trips/{id}/sail').map(({ path }) => path);
    for (const { path } of callsOf('POST /trips/{id}/land')) expect(sailing).toContainEqual(path);
    expect(edits).toEqual([]);
  });

  test.each([
    ['a form', 'POST /notes'],
    ['an upload', 'POST /photos'],
  ])('it sends %s', async (_, route) => {
    expect((await learning()).working).toContain(route);
  });

  test('if all writes work, the summary only counts them', async () => {
    const { summary, counted } = await learning();
    expect(counted('discovered')).toEqual(['7 of 7 writes work. Express has 7 routes.']);
    expect(summary).toBe('');
  });
});

test('each mutation of GraphQL is a write, and ids go from one to another', async () => {
  const server = serverWith(`
    const { buildSchema, graphql } = require('graphql');
    const schema = buildSchema(\`
      enum Kind { CANOE YACHT }
      input NewBoat { name: String!, kind: Kind! }
      type Boat { id: ID!, name: String! }
      type Query { boats: [Boat!]! }
      type Mutation { addBoat(boat: NewBoat!): Boat!, hire(what: ID!): Boolean!, sink: Boolean! }\`);
    const rootValue = {
      boats: () => table('boats').find().toArray(),
      async addBoat({ boat }) {
        const row = { ...boat, id: crypto.randomUUID() };
        await table('boats').insertOne(row);
        return row;
      },
      async hire({ what }) {
        if (!(await table('boats').findOne({ id: what }))) throw new Error('No such boat');
        await table('hires').insertOne({ boat: what });
        return true;
      },
      sink() { throw new Error('Not today'); },
    };
    app.post('/graphql', async ({ body }, res) =>
      res.json(await graphql({ schema, rootValue, source: body.query, variableValues: body.variables })));`);
  const { working, refusals } = await learningOf({ server });
  expect(working.toSorted()).toEqual(['POST /graphql addBoat', 'POST /graphql hire']);
  // Its status is 200, as that of each error of GraphQL.
  expect(refusals).toMatchObject([
    { route: 'POST /graphql sink', message: expect.stringContaining('Not today') },
  ]);
});
