/** Watching a program must not keep a route from working. */
import { describe, expect, test } from 'vitest';
import { learningOf, shared } from './learn.test-support.ts';
import { serverWith, signUp, storing, tokenLogin } from './programs.test-support.ts';

const timeout = 120_000;

/** A route that stores a name, after these statements. */
function after(path: string, statements: string): string {
  return `app.post('/${path}', async (req, res) => {
    ${statements}
    if (typeof req.body.name !== 'string') return res.sendStatus(400);
    await table('${path}').insertOne({ name: req.body.name });
    res.sendStatus(201);
  });`;
}

/** No watcher can hide its proxy from this test. */
const showsProxy = `require('node:util').inspect(req.body, { showProxy: true }).startsWith('Proxy')`;
const showsProbes = `String(() => 1) !== '() => 1'`;

describe('a program that the watchers do not disturb', { timeout }, () => {
  const uses = {
    clone: `const copy = structuredClone; copy(new Map([[1, req.body], [2, new Set([req.headers])]]));`,
    serialize: `require('node:v8').serialize({ body: req.body, query: req.query });`,
    post: `const loop = { body: req.body, bytes: new ArrayBuffer(1) }; loop.self = loop;
      thread.postMessage(loop, [loop.bytes]);
      if ((await once(thread, 'message'))[0].self.body.name !== req.body.name) throw new Error('lost');`,
    send: `child.send(req.body);
      if ((await once(child, 'message'))[0].name !== req.body.name) throw new Error('lost');`,
    test: `if (require('node:util/types').isProxy(req.body)) throw new Error('a proxy');`,
    freeze: `const seen = new WeakSet([Object.freeze(req.body)]); if (!seen.has(req.body)) throw new Error('other');`,
  };
  const learning = shared({
    server: serverWith(`const { once } = require('node:events');
      const thread = new (require('node:worker_threads').Worker)(__dirname + '/echo.cjs');
      const child = require('node:child_process').fork(__dirname + '/echo.cjs', { serialization: 'advanced' });
      ${Object.entries(uses)
        .map(([path, use]) => after(path, use))
        .join('')}
      app.post('/broken', (req, res) => req.body.missing());`),
    files: {
      'echo.cjs': `const { parentPort } = require('node:worker_threads');
        if (parentPort) parentPort.on('message', (value) => parentPort.postMessage(value));
        else process.on('message', (value) => process.send(value));`,
    },
  });

  test('it can copy, send and freeze the parts of a request', async () => {
    const { working, wasDisturbed, errors } = await learning();
    expect({ working, wasDisturbed, failed: errors.map(({ route }) => route) }).toEqual({
      working: Object.keys(uses).map((path) => `POST /${path}`),
      wasDisturbed: false,
      failed: ['POST /broken'],
    });
  });

  test('a route that also fails without watchers is reported, with its line', async () => {
    expect((await learning()).refusals).toMatchObject([
      { route: 'POST /broken', cause: 'error', line: expect.stringContaining('server.cjs:') },
    ]);
  });
});

test('routes work that throw, crash, hang or refuse only when they are watched', { timeout }, async () => {
  const failures = {
    throw: `throw new Error('watched')`,
    crash: 'process.exit(1)',
    hang: 'return',
    refuse: `return refuse(res, 422, 'Watched')`,
    unsupported: `require('node:v8').writeHeapSnapshot()`,
  };
  const routes = Object.entries(failures).map(([path, failure]) =>
    after(path, `if (${showsProxy}) ${failure};`),
  );
  const { working, errors } = await learningOf({ server: serverWith(routes.join('')) });
  expect({ working, errors }).toEqual({
    working: Object.keys(failures).map((path) => `POST /${path}`),
    errors: [],
  });
});

test('a refusal of the watchers is told from one of a missing field', { timeout }, async () => {
  const server = serverWith(after('names', `if (${showsProxy}) return res.sendStatus(400);`));
  expect((await learningOf({ server })).working).toEqual(['POST /names']);
});

test('the routes behind a login that the probes break work, too', { timeout }, async () => {
  const { working } = await learningOf({
    server:
      serverWith(`app.use('/login', (req, res, next) => (${showsProbes} ? res.sendStatus(500) : next()));
      ${tokenLogin} ${signUp} ${storing('/notes', 'member')}`),
  });
  expect(working).toContain('POST /notes');
});

test('a program that does not start with probes is searched without them', { timeout }, async () => {
  const server = `if (${showsProbes}) throw new Error('watched'); ${serverWith(after('names', ''))}`;
  expect((await learningOf({ server })).working).toEqual(['POST /names']);
});

test('a route that every watcher disturbs is searched without them', { timeout }, async () => {
  const guards = `if (${showsProxy} || ${showsProbes}) return res.sendStatus(403);
    if (req.body.name === undefined) return refuse(res, 400, 'name is required');`;
  expect((await learningOf({ server: serverWith(after('names', guards)) })).working).toEqual(['POST /names']);
});

test('a program gets the errors that it listens for', { timeout }, async () => {
  const { working, errors } = await learningOf({
    server: serverWith(`process.on('unhandledRejection', () => {});
      ${after('names', `Promise.reject(new Error('no mail'));`)}`),
  });
  expect({ working, errors }).toEqual({ working: ['POST /names'], errors: [] });
});
