/** What the owner can state with the options `values` and `prepare`. */
import { describe, expect, test } from 'vitest';
import { discovered, fromResponse } from '../index.ts';
import { learningOf, shared } from './learn.test-support.ts';
import { serverWith, signUp, tokenLogin } from './programs.test-support.ts';

/** The program reverses each ticket before it looks for it, so no statement shows where a ticket is from. */
const server = serverWith(`${tokenLogin}${signUp}
  const reversed = (text) => [...String(text)].reverse().join('');
  app.post('/tickets', member, async (req, res) => {
    const ticket = crypto.randomUUID().slice(0, 8);
    await table('tickets').insertOne({ hidden: reversed(ticket) });
    res.json({ data: { ticket } });
  });
  app.post('/trips', member, async (req, res) => {
    const { legs, coupon } = req.body;
    if (coupon !== undefined) return refuse(res, 400, 'No coupons today');
    if (!(await table('tickets').findOne({ hidden: reversed(legs?.[0]?.pass) }))) return refuse(res, 400, 'No pass');
    await table('trips').insertOne({ legs });
    res.sendStatus(201);
  });
  app.put('/licence', member, async (req, res) => {
    if (req.body.exam !== process.env.EXAM) return refuse(res, 400, 'Failed');
    await table('licences').insertOne({ user: req.user._id });
    res.sendStatus(201);
  });
  app.post('/voyages', member, async (req, res) => {
    if (!(await table('licences').findOne({ user: req.user._id }))) return refuse(res, 409, 'No licence');
    await table('voyages').insertOne({ port: req.body.port });
    res.sendStatus(201);
  });
  app.post('/charts', require('multer')().any(), async (req, res) => {
    if (req.files?.[0]?.mimetype !== process.env.TYPE) return refuse(res, 400, 'No chart');
    await table('charts').insertOne({ field: req.files[0].fieldname });
    res.sendStatus(201);
  });`);
const client = `export async function passExam({ url, headers }) {
    const response = await fetch(url + '/licence', { method: 'PUT', headers, body: '{"exam":"deep-water"}' });
    if (!response.ok) throw new Error('The exam got ' + response.status);
  }
  export function broken() { throw new Error('No wind'); }`;
const program = { server, client, env: { EXAM: 'deep-water', TYPE: 'application/pdf' } };
const tripWith = (path: string) => ({
  'POST /trips': {
    body: { legs: [{ pass: fromResponse('POST /tickets', path), miles: 3 }], coupon: undefined },
  },
});

describe('stated values and a function', () => {
  const values = {
    ...tripWith('data.ticket'),
    'POST /charts': { files: { map: 'pdf' as const } },
    // It also fits the route that gives the ticket.
    'POST /t*': { headers: { 'x-ticket': fromResponse('POST /tickets', 'data.ticket') } },
  };
  const learning = shared(program, { values, prepare: 'passExam' });

  test('a field inside a list takes what another route has returned, and another field is left out', async () => {
    const { callsOf, walk } = await learning();
    const { body } = callsOf('POST /trips')[0];
    expect(body).toEqual({
      legs: [{ pass: { $from: expect.any(Number), at: ['body', 'data', 'ticket'] }, miles: 3 }],
    });
    expect(walk[body.legs[0].pass.$from].f).toBe('POST /tickets');
  });

  test('a file has the stated name and type', async () => {
    expect((await learning()).callsOf('POST /charts')[0]).toMatchObject({
      type: 'multipart/form-data',
      body: { map: '$pdf' },
    });
  });

  test('the function makes the state for the user of the next request, and is no write itself', async () => {
    const { working, causes, callsOf } = await learning();
    expect(working).toContain('POST /voyages');
    expect(working).not.toContain('passExam');
    expect(causes).toEqual({ 'PUT /licence': 'values' });
    const users = (route: string) => callsOf(route).map((call) => (call.$prepare ?? call).headers);
    expect(users('passExam')).toEqual(users('POST /voyages'));
  });
});

describe('mistakes of the owner', () => {
  const learning = shared(program, { values: tripWith('ticket'), prepare: 'broken' });

  test('a path that the response lacks is named, with those that it has', async () => {
    expect((await learning()).summary).toContain(
      'POST /trips: not sent, because the response of POST /tickets has no ticket. It has data.ticket',
    );
  });

  test("the error of the owner's function is shown", async () => {
    expect((await learning()).summary).toContain('Your function broken() failed: No wind');
  });

  test('of two responses, the one that lacks its path is named', async () => {
    const body = {
      legs: [{ pass: fromResponse('POST /tickets', 'data.ticket') }],
      who: fromResponse('POST /register', 'mail'),
    };
    const { summary } = await learningOf(program, { values: { 'POST /trips': { body } } });
    expect(summary).toContain('the response of POST /register has no mail. It has email');
  });

  test("a function that the clients' module lacks is an error", async () => {
    await expect(learningOf(program, { prepare: 'passExams' })).rejects.toMatchObject({
      code: 'BAD_SCENARIO',
      message: expect.stringContaining('exports no function "passExams"'),
    });
  });

  test('a response of a route that is not called is an error', async () => {
    await expect(learningOf(program, { values: tripWith('id'), except: ['POST /tickets'] })).rejects.toThrow(
      'values needs the response of POST /tickets, but only or except leaves that route out',
    );
  });

  test.each([
    [() => fromResponse('POST /tickets', undefined as never), 'takes a route and the path of a value'],
    [() => discovered({ prepare: (() => {}) as never }), 'prepare takes the name of a function'],
    [
      () => discovered({ values: { 'POST /a': { files: { map: 'gif' as never } } } }),
      "is 'png', 'jpeg', 'pdf' or 'csv'",
    ],
  ])('a wrong option is refused: %#', (make, message) => {
    expect(make).toThrow(message);
  });
});
