/** What the search does with routes that do not work, and how the owner can help. */
import { describe, expect, test } from 'vitest';
import { learningOf, shared } from './learn.test-support.ts';
import { serverWith, storing } from './programs.test-support.ts';

describe('guesses that make a program fail', () => {
  const server = serverWith(`
      app.post('/crash', () => setImmediate(() => { throw new Error('The mast broke'); }));
      app.post('/loop', async () => {
        for (;;) await table('tides').findOne({});
      });
      app.post('/tags', async (req, res) => {
        if (!Array.isArray(req.body.tags)) throw new Error('The sail tore');
        await table('tags').insertOne({ tags: req.body.tags });
        res.sendStatus(201);
      });
      const fail = require('./fail.cjs');
      app.post('/sails', (req, res) => fail(res, 409));
      app.post('/oars', (req, res) => fail(res, 410));
      ${storing('/notes')}`);
  const files = { 'fail.cjs': 'module.exports = (res, status) => { res.sendStatus(status); };' };
  const learning = shared({ server, files });

  test('they end no search', async () => {
    const { working, obstacle } = await learning();
    expect(working.toSorted()).toEqual(['POST /notes', 'POST /tags']);
    expect(obstacle).toBeUndefined();
  });

  test('one warning lists the crash and the 500', async () => {
    const [warning, ...others] = (await learning()).counted('discovered-warnings');
    expect(warning).toMatch(/POST \/crash: [^;]*The mast broke/);
    expect(warning).toMatch(/POST \/tags: 500[^;]*The sail tore/);
    expect(warning).toContain('That fails no run');
    expect(others).toEqual([]);
  });

  test('an endless loop of statements is named', async () => {
    expect((await learning()).summary).toContain('POST /loop: no response after thousands of statements');
  });

  test('a refusal through a helper names the line that has called it', async () => {
    const refusals = (await learning()).refusals.filter(({ route }) => /sails|oars/.test(route));
    const first = server.split('\n').findIndex((line) => line.includes('/sails')) + 1;
    expect(refusals.map(({ line }) => line)).toEqual([`server.cjs:${first}`, `server.cjs:${first + 1}`]);
  });
});

const server = serverWith(`
  app.post('/locked', (req, res) => res.status(401).json({ message: 'Log in first' }));
  app.post('/coupons', async (req, res) => {
    if (req.body.coupon !== process.env.COUPON)
      return res.status(400).send('<html><style>p { color: red }</style><p>Unknown <b>coupon</b></p></html>');
    await table('coupons').insertOne({ coupon: req.body.coupon });
    res.sendStatus(201);
  });
  app.delete('/harbours/:name', async (req, res) => {
    const { deletedCount } = await table('harbours').deleteOne({ name: req.params.name });
    deletedCount === 0 ? res.status(404).json({ message: 'No such harbour' }) : res.sendStatus(204);
  });
  app.post('/broken', (req, res) => res.status(500).json({ message: 'Out of order' }));
  app.post('/echo', (req, res) => res.json({}));
  ${storing('/notes')}
  ${storing('/notices')}`);
const program = { server, env: { COUPON: 'SPRING-7' } };

describe('the summary', () => {
  const learning = shared(program);
  const lineOf = (text: string): string =>
    `server.cjs:${server.split('\n').findIndex((line) => line.includes(text)) + 1}`;

  test('it counts the writes that work', async () => {
    const [line] = (await learning()).counted('discovered');
    expect(line).toMatch(/^2 of 7 writes work\. Express has 7 routes\./);
  });

  test('it groups the others by cause, each with its request, its response without HTML, and its line', async () => {
    const { summary } = await learning();
    expect(summary.split('\n').slice(0, 16)).toEqual([
      'These routes need a login, and Stormglass found none that they accept (1):',
      `  · POST /locked: 401 Log in first (${lineOf('Log in first')})`,
      '    Sent without a login: POST /locked {}',
      'These routes refused the values of the request, or the state of the data (1):',
      `  · POST /coupons: 400 Unknown coupon (${lineOf('<html>')})`,
      '    Sent without a login: POST /coupons {"coupon":"text0001"}',
      'These routes need a row that no request has made (1):',
      `  · DELETE /harbours/{name}: 404 No such harbour (${lineOf('No such harbour')})`,
      expect.stringMatching(/^ {4}Sent without a login: DELETE \/harbours\/\w+$/),
      '    It needs a row in harbours, and that table is empty.',
      'These routes failed with an error (1):',
      `  · POST /broken: 500 Out of order (${lineOf('Out of order')})`,
      '    Sent without a login: POST /broken {}',
      'These routes succeeded, but changed no data (1):',
      '  · POST /echo: 200',
      '    Sent without a login: POST /echo {}',
    ]);
  });

  test('it shows the options that would help', async () => {
    const { summary } = await learning();
    expect(summary).toContain("discovered({ values: { 'POST /coupons': { body: { coupon: … } } } })");
    expect(summary).toContain('discovered({ accounts: [');
  });
});

describe('options', () => {
  const learning = shared(program, {
    only: ['POST /not*', 'POST /coupons'],
    except: ['POST /notices'],
    values: { 'POST /coup*': { body: { coupon: 'SPRING-7' } } },
  });

  test('`only` and `except` choose the routes', async () => {
    const { walk, refusals } = await learning();
    expect(new Set(walk.map(({ f }) => f))).toEqual(new Set(['POST /coupons', 'POST /notes']));
    expect(refusals).toEqual([]);
  });

  test('`values` gives a route what the search cannot find', async () => {
    const [first] = (await learning()).callsOf('POST /coupons');
    expect(first.body).toEqual({ coupon: 'SPRING-7' });
  });

  test('`searchRequests` ends the search, and the summary says how to search longer', async () => {
    const { summary } = await learningOf(program, { searchRequests: 2 });
    expect(summary).toContain('The search ended before it sent these routes');
    expect(summary).toMatch(/before it had tried everything\..* discovered\({ searchRequests: 8 }\)/);
  });

  test('a pattern that fits no route is an error', async () => {
    await expect(learningOf(program, { except: ['POST /boats'] })).rejects.toMatchObject({
      code: 'BAD_SCENARIO',
      message: 'discovered(): the program has no route "POST /boats".',
      next: 'Write a route as "POST /locked".',
    });
  });

  test('a `url` that names no service is an error', async () => {
    await expect(learningOf(program, { url: 'http://shop:3000' })).rejects.toMatchObject({
      message: 'discovered(): the scenario has no service "shop".',
      next: "Write url: 'http://api:3000'.",
    });
  });
});
