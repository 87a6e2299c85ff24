/**
 * A small application with tokens, cookies, a form, GraphQL and a path of tRPC's kind, and its API test. The
 * application is CommonJS, so that a simulation of it loads no compiler.
 */
export const files = {
  'app.cjs': `
    const { randomBytes } = require('node:crypto');
    const { createServer } = require('node:http');
    const { text } = require('node:stream/consumers');
    const { gzipSync } = require('node:zlib');
    const users = new Map([['admin@example.com', 'admin-secret-1']]);
    const [sessions, books, notes, forms] = [new Map(), [], [], new Map()];
    let banner = true;
    const random = () => randomBytes(12).toString('hex');
    exports.server = createServer(async (request, response) => {
      const [raw, url] = [await text(request), new URL(request.url, 'http://x')];
      const body = /^[{]/.test(raw) ? JSON.parse(raw) : Object.fromEntries(new URLSearchParams(raw));
      const send = (status, data, headers) =>
        response.writeHead(status, { 'content-type': 'application/json', 'content-encoding': 'gzip', ...headers })
          .end(gzipSync(JSON.stringify(data ?? {})));
      const route = request.method + ' ' + url.pathname.replace(/\\d+/g, '#');
      const [id] = (url.pathname.match(/\\d+/g) ?? []).map(Number);
      const visitor = /sid=(\\w+)/.exec(request.headers.cookie)?.[1];
      if (route === 'GET /logo.png') return response.end();
      if (route === 'POST /users')
        return users.has(body.email) ? send(409) : (users.set(body.email, body.password), send(201));
      if (route === 'POST /login') {
        if (users.get(body.email) !== body.password) return send(401);
        const token = random();
        sessions.set(token, body.email);
        return send(200, { token });
      }
      if (route === 'GET /contact') {
        const sid = random();
        forms.set(sid, random());
        response.writeHead(200, { 'content-type': 'text/html', 'set-cookie': 'sid=' + sid + '; HttpOnly' });
        return response.end('<form><input type="hidden" name="_csrf" value="' + forms.get(sid) + '"></form>');
      }
      if (route === 'POST /contact') return send(forms.has(visitor) && forms.get(visitor) === body._csrf ? 303 : 403);
      if (route === 'DELETE /banner') return send(banner ? 200 : 404, (banner = false));
      const user = sessions.get(request.headers.authorization?.slice(7));
      if (user === undefined) return send(401);
      const own = (all, number) => (all[number - 1]?.user === user ? all[number - 1] : undefined);
      if (route === 'GET /admin/users') return send(user.startsWith('admin') ? 200 : 403);
      if (route === 'POST /books')
        return books.some(({ name }) => name === body.name) ? send(409) : send(201, { id: books.push({ user, ...body }) });
      if (route === 'POST /books/#/notes')
        return own(books, id) ? send(201, { id: notes.push({ user }), bookId: id }) : send(404);
      if (route === 'GET /trpc/note.byId') return send(own(notes, JSON.parse(url.searchParams.get('input')).id) ? 200 : 404);
      const note = own(notes, /id: (\\d+)/.exec(body.query)?.[1]);
      send(200, note ? { data: { pinNote: true } } : { errors: [{ message: 'no such note' }] });
    });`,
  'main.cjs': `require('./app.cjs').server.listen(3000);`,
  'api-test.mjs': `
    import { once } from 'node:events';
    import { server } from './app.cjs';
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const base = 'http://127.0.0.1:' + server.address().port;
    const ask = async (method, path, body, token) => {
      const headers = { 'content-type': 'application/json', ...(token && { authorization: 'Bearer ' + token }) };
      return (await fetch(base + path, { method, headers, body: body && JSON.stringify(body) })).json();
    };
    await fetch(base + '/logo.png');
    const account = { email: 'ann@example.com', password: 'anns-password-7' };
    await ask('POST', '/users', account);
    await ask('POST', '/users', account);
    const { token } = await ask('POST', '/login', account);
    await ask('POST', '/books', { name: 'Diary' }, token);
    const book = await ask('POST', '/books', { name: 'Recipes' }, token);
    await ask('POST', '/books/' + book.id + '/notes', {}, token);
    const note = await ask('POST', '/books/' + book.id + '/notes', {}, token);
    await ask('GET', '/trpc/note.byId?input=' + encodeURIComponent(JSON.stringify(note)), undefined, token);
    await ask('POST', '/graphql', { query: 'mutation { pinNote(id: ' + note.id + ') }' }, token);

    const page = await fetch(base + '/contact');
    const [cookie, [, _csrf]] = [page.headers.get('set-cookie').split(';')[0], /value="(\\w+)"/.exec(await page.text())];
    await fetch(base + '/contact', { method: 'POST', headers: { cookie }, body: new URLSearchParams({ _csrf }), redirect: 'manual' });

    const admin = await ask('POST', '/login', { email: 'admin@example.com', password: 'admin-secret-1' });
    await ask('GET', '/admin/users', undefined, admin.token);
    await ask('DELETE', '/banner');
    console.log('secrets', token, admin.token, cookie.slice(4), _csrf);
    server.close();`,
};
