import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('a server and its client', () =>
  expectSameAsNode(`
    import { createServer } from 'node:http';
    const server = createServer((request, response) => response.end('you asked ' + request.url));
    server.listen(0, async () => {
      const answer = await fetch('http://localhost:' + server.address().port + '/a?b=1');
      console.log(answer.status, await answer.text());
      server.closeAllConnections();
      server.close(() => console.log('closed'));
    });`));

test('bodies, redirects and errors of fetch', () =>
  expectSameAsNode(`
    import { once } from 'node:events';
    import { createServer } from 'node:http';
    import { gzipSync } from 'node:zlib';
    const server = createServer(async (request, response) => {
      let body = '';
      for await (const chunk of request) body += chunk;
      const { url, method, headers } = request;
      if (url === '/zipped') response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync('zipped'));
      else if (url.startsWith('/moved')) response.writeHead(Number(url.slice(7)), { location: '/end#there' }).end();
      else if (url === '/cut') response.destroy();
      else if (url === '/slow') response.write('first');
      else response.end([method, headers['content-type']?.slice(0, 19), headers['transfer-encoding'], body.length].join());
    });
    const { port } = (await once(server.listen(0), 'listening'), server.address());
    const show = (path, options) =>
      fetch('http://localhost:' + port + path, options).then(
        async (answer) => console.log(path, answer.status, answer.redirected, answer.type, await answer.text()),
        ({ name, message, cause }) => console.log(path, name, message, cause?.code, cause?.message),
      );
    const form = new FormData();
    form.set('name', 'Ann');
    const stream = new Blob(['stream']).stream();
    for (const body of ['text', new URLSearchParams({ a: 1 }), new Uint8Array(3), form, new Blob(['blob'], { type: 'a/b' }), stream])
      await show('/body', { method: 'POST', body, duplex: 'half' });
    await show('/zipped');
    for (const status of [301, 303, 307]) await show('/moved/' + status, { method: 'POST', body: 'again' });
    await show('/moved/302', { redirect: 'manual' });
    await show('/moved/302', { redirect: 'error' });
    await show('/cut');
    const keep = setInterval(() => {}, 1_000);
    const limit = new AbortController();
    const slow = await fetch('http://localhost:' + port + '/slow', { signal: limit.signal });
    AbortSignal.timeout(20).onabort = ({ target }) => limit.abort(target.reason);
    await slow.text().catch(({ name }) => console.log(name));
    clearInterval(keep);
    server.closeAllConnections();
    server.close();`));

test('what a program changes in node:http does not reach fetch', () =>
  expectSameAsNode(`
    import http from 'node:http';
    http.request = http.ClientRequest.prototype.end = () => console.log('changed');
    const server = http.createServer((request, response) => response.end(request.url));
    server.listen(0, async () => {
      const { body } = await fetch('http://localhost:' + server.address().port + '/a?b#c');
      console.log(Object.getPrototypeOf(body) === ReadableStream.prototype, body.constructor.name);
      console.log(await new Response(body).text());
      server.closeAllConnections();
      server.close();
    });`));
