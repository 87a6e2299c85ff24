/** What the walk has, besides the smallest request of each route. */
import { expect, test } from 'vitest';
import { shared } from './learn.test-support.ts';
import { serverWith } from './programs.test-support.ts';

const learning = shared({
  server: serverWith(`
    const { z } = require('zod');
    app.post('/moorings', async (req, res) => res.json({ id: (await table('moorings').insertOne({})).insertedId }));
    const Boat = z.object({
      name: z.string(),
      seats: z.number().optional(),
      mooringId: z.string().optional(),
      ownerId: z.string().optional(),
    });
    app.post('/boats', async (req, res) => {
      const { data } = Boat.safeParse(req.body);
      if (data === undefined) return refuse(res, 400, 'No boat');
      await table('boats').insertOne(data);
      res.sendStatus(201);
    });
    app.post('/look', async (req, res) => {
      await table('tides').findOne({});
      setTimeout(() => res.json({}), 2_500);
    });
    setInterval(() => table('beats').insertOne({}), 2_000);`),
});

test('the first user adds the optional fields that name things, and the second all but made-up ids', async () => {
  const bodies = (await learning()).callsOf('POST /boats').map(({ body }) => body);
  expect(bodies.map((body) => Object.keys(body).toSorted())).toEqual([
    ['mooringId', 'name'],
    ['mooringId', 'name', 'seats'],
  ]);
  expect(bodies[0].mooringId).toMatchObject({ at: ['body', 'id'] });
});

test('a route does not work only because a timer writes meanwhile', async () => {
  expect((await learning()).causes).toEqual({ 'POST /look': 'unchanged' });
});
