import { describe, expect, it } from 'vitest';
import { type Request, watchServer } from '../watch.test-support.ts';

const post: Request = { to: 'POST /api/notes/77', path: { id: '77' }, body: { title: 'first' } };
/** What each handler below reads, and the request lacks. */
const missing = ['body.text', 'query.page', 'headers.x-key', 'cookies.session'];

/** The same program in both kinds of module, because many packages have a build for each. */
function inBothKinds(imports: { readonly [names: string]: string }, text: string): [string, string][] {
  const all = Object.entries(imports);
  return [
    ['server.mjs', all.map(([names, from]) => `import ${names} from '${from}';`).join('') + text],
    ['server.cjs', all.map(([names, from]) => `const ${names} = require('${from}');`).join('') + text],
  ];
}

describe('frameworks', () => {
  it.each([
    ['express', '/opt{/:x}', '/files/*rest'],
    ['express4', '/opt/:x(\\\\d+)?', '/files/*'],
  ])('%s', async (name, optional, wildcard) => {
    const { routes, router, seen } = await watchServer(
      `import express from '${name}';
      import multer from 'multer';
      const [app, sub, api, notes] = [express(), express(), express.Router(), express.Router()];
      const nothing = () => {};
      notes.post(['/:id', '/'], ({ body, query, headers }, res) =>
        res.json([body.title, body.text, query.page, headers['x-key'], headers.accept]));
      notes.route('/:id').all(nothing).delete(nothing).head(nothing);
      notes.post('/:other', nothing);
      api.post('/photo', multer().fields([{ name: 'front' }]), (req, res) => res.json([req.body.caption]));
      api.post('/scan', (req, res) => res.json([req.files?.page]));
      api.use('/notes', [notes]);
      sub.all('/all', nothing).get('${optional}', nothing).get('${wildcard}', nothing);
      app.use(express.json()).use('/api', api).use('/sub', sub).use('/graphql', nothing).listen(3000);`,
      [post, { to: 'POST /api/photo', form: { other: 'text' } }, { to: 'POST /api/scan' }],
    );
    expect(routes).toEqual([
      ...['POST /api/photo', 'POST /api/scan', 'POST /api/notes/{id}', 'POST /api/notes'],
      ...['DELETE /api/notes/{id}', 'GET /sub/all', 'POST /sub/all', 'GET /sub/opt', 'GET /sub/opt/{x}'],
    ]);
    expect(router).toMatchObject({ frameworks: ['Express'], mounts: ['/sub/files', '/graphql'] });
    expect(seen.map((one) => one.missing)).toEqual([
      missing.slice(0, 3),
      ['files.front', 'body.caption'],
      ['files.page'],
    ]);
  });

  it('Fastify', async () => {
    const { routes, router, seen } = await watchServer(
      `import Fastify from 'fastify';
      const app = Fastify();
      app.addSchema({ $id: 'title', type: 'string', minLength: 3 });
      const body = { type: 'object', required: ['title'], properties: { title: { $ref: 'title#' } } };
      app.register(async (api) => {
        api.post('/notes/:id', { schema: { body } }, async ({ body, query, headers }) =>
          [body.text, query.page, headers['x-key']]);
        api.get('/', async () => 1);
        api.all('/all', async () => 1);
      }, { prefix: '/api' });
      await app.listen({ port: 3000, host: '0.0.0.0' });`,
      [post, { ...post, body: {} }],
    );
    expect(routes).toEqual(['POST /api/notes/{id}', 'GET /api', 'GET /api/all', 'POST /api/all']);
    const title = { type: 'string', minLength: 3 };
    const shape = { type: 'object', properties: { title }, required: ['title'] };
    expect(router.routes[0]!.shape).toEqual({ type: 'object', properties: { body: shape } });
    expect(seen[0]!.missing).toEqual(missing.slice(0, 3));
    expect(seen[1]!.validations).toEqual([{ at: ['body'], shape, failed: [['body', 'title']] }]);
  });

  it.each(
    inBothKinds(
      { Koa: 'koa', Router: '@koa/router', '{ text }': 'node:stream/consumers' },
      `const Made = Router.default ?? Router;
      const [api, notes] = [new Made({ prefix: '/api' }), new Made()];
      notes.post('/:id', async (ctx) => {
        const body = JSON.parse(await text(ctx.req));
        ctx.body = [body.text, ctx.query.page, ctx.get('x-key'), ctx.cookies.get('session')];
      });
      api.use((_, next) => next()).use('/notes', notes.routes()).all('/all', () => {});
      new Koa().use(api.routes()).listen(3000);`,
    ),
  )('Koa in %s', async (file, text) => {
    const { routes, seen } = await watchServer({ [file]: text }, [post]);
    expect(routes).toEqual(['POST /api/notes/{id}', 'GET /api/all', 'POST /api/all']);
    expect(seen[0]!.missing).toEqual(expect.arrayContaining(missing));
  });

  it.each(
    inBothKinds(
      { '{ Hono }': 'hono', '{ getCookie }': 'hono/cookie', '{ serve }': '@hono/node-server' },
      `const [app, notes] = [new Hono().basePath('/api'), new Hono()];
      notes.post('/:id{[0-9]{1,9}}', async (c) => {
        const { text } = await c.req.json();
        return c.json([text, c.req.query('page'), c.req.raw.headers.get('x-key'), getCookie(c, 'session')]);
      });
      app.use('/graphql', (_, next) => next()).route('/notes', notes).get('/opt/:x?', (c) => c.text(''));
      serve({ fetch: app.fetch, port: 3000, overrideGlobalObjects: false });`,
    ),
  )('Hono in %s', async (file, text) => {
    const { get } = Headers.prototype;
    const { routes, router, seen } = await watchServer({ [file]: text }, [post]);
    expect(routes).toEqual(['POST /api/notes/{id}', 'GET /api/opt', 'GET /api/opt/{x}']);
    expect(router.mounts).toEqual(['/api/graphql']);
    expect(seen[0]!.missing).toEqual(expect.arrayContaining(missing));
    expect(Headers.prototype.get).toBe(get);
  });

  it('hapi', async () => {
    const { routes, router, seen } = await watchServer(
      `import Hapi from '@hapi/hapi';
      import Joi from 'joi';
      const server = Hapi.server({ port: 3000, host: '0.0.0.0' });
      const validate = { payload: Joi.object({ title: Joi.string().required() }) };
      const handler = ({ payload, query, headers, state }) =>
        [payload.text, query.page, headers['x-key'], state.session];
      const register = (api) => api.route([
        { method: ['POST', 'PUT'], path: '/notes/{id}', options: { validate }, handler },
        { method: 'GET', path: '/opt/{x?}', handler },
        { method: '*', path: '/files/{rest*}', handler },
      ]);
      await server.register({ name: 'api', register }, { routes: { prefix: '/api' } });
      await server.start();`,
      [post],
    );
    expect(routes).toEqual([
      'POST /api/notes/{id}',
      'PUT /api/notes/{id}',
      'GET /api/opt',
      'GET /api/opt/{x}',
    ]);
    expect(router.mounts).toEqual(['/api/files']);
    expect(router.routes[0]!.shape?.properties?.['body']?.required).toEqual(['title']);
    expect(seen[0]!.missing).toEqual(expect.arrayContaining(missing));
  });

  it('Next.js', async () => {
    const pages = ['/(shop)/api/notes/[id]/route', '/api/any/route', '/api/auth/[...rest]/route', '/a/page'];
    const { routes, router, seen } = await watchServer(
      {
        'server.cjs': `require('next/dist/server/next-server.js');
          require('node:http').createServer(async (req, res) => {
            const given = { method: 'POST', headers: req.headers, body: req, duplex: 'half' };
            const request = new Request('http://api' + req.url, given);
            const { text } = await request.json();
            res.end(String([text, new URL(request.url).searchParams.get('page'), request.headers.get('x-key')]));
          }).listen(3000);`,
        'package.json': '{}',
        'node_modules/next/dist/server/next-server.js': 'exports.default = class {};',
        '.next/routes-manifest.json': '{ "basePath": "/v1" }',
        '.next/server/app-paths-manifest.json': JSON.stringify(
          Object.fromEntries(pages.map((page, i) => [page, `app/${i}.js`])),
        ),
        '.next/server/app/0.js': 'r.d(n,{DELETE:()=>a,POST:()=>u})',
        '.next/server/pages-manifest.json': '{ "/_app": "a.js", "/api/old": "b.js" }',
      },
      [post],
    );
    const all = (path: string): string[] =>
      ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'].map((one) => `${one} ${path}`);
    expect(routes).toEqual([
      ...['POST /v1/api/notes/{id}', 'DELETE /v1/api/notes/{id}'],
      ...[...all('/v1/api/any'), ...all('/v1/api/old')],
    ]);
    expect(router).toMatchObject({ mounts: ['/v1/api/auth'], leftOut: ['POST /v1/api/auth/*'] });
    expect(seen[0]!.missing).toEqual(missing.slice(0, 3));
  });

  it('knows nothing of another one', async () => {
    const { router } = await watchServer(`(await import('node:http')).createServer().listen(3000);`);
    expect(router).toEqual({ frameworks: [], routes: [], mounts: [], leftOut: [] });
  });
});
