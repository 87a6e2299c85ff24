import { expect, test } from 'vitest';
import { folderWith, runHosts } from '../../harness.test-support.ts';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';
import { certificates } from '../tls/certificates.test-support.ts';

/** Events of two streams have no fixed order, so the programs print one line for each name. */
const start = `
  import { once } from 'node:events';
  import http from 'node:http';
  import http2 from 'node:http2';
  import net from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  const stories = {};
  const tell = (name, ...words) => (stories[name] ??= []).push(words.join(' '));
  const closed = (one) => new Promise((done) => one.on('close', done));
  const wordsOf = (value) =>
    value instanceof Error ? value.code + ' ' + value.message
    : value?.[':status'] !== undefined ? value[':status']
    : typeof value === 'number' ? value
    : value && Object.getPrototypeOf(value) === null ? JSON.stringify(value) : '';
  const streamEvents = ['aborted', 'continue', 'end', 'error', 'finish', 'frameError', 'headers', 'ready', 'response', 'timeout', 'trailers', 'close'];
  const sessionEvents = ['connect', 'error', 'frameError', 'timeout', 'close'];
  const watch = (name, one, events = streamEvents) => {
    for (const event of events) one.on(event, (value) => tell(name, event, wordsOf(value)));
    return one;
  };
  const serve = async (options, answer) => {
    const server = http2.createServer(options, typeof answer === 'function' ? undefined : answer?.request);
    server.on('session', (session) => watch('server session', session, sessionEvents));
    if (typeof answer === 'function') server.on('stream', answer);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return server;
  };
  const connect = (server, options) =>
    watch('client session', http2.connect('http://127.0.0.1:' + server.address().port, options), sessionEvents);
  const end = async (client, server) => {
    client.close();
    server.close();
    await closed(client);
  };
  process.on('exit', () => Object.entries(stories).sort().forEach(([name, words]) => console.log(name + ': ' + words.join(', '))));
`;

async function expectSameStreams(text: string): Promise<void> {
  expect((await expectSameAsNode(start + text)).length).toBeGreaterThan(1);
}

test('headers, bodies and trailers', () =>
  expectSameStreams(`
    const server = await serve({}, async (stream, headers, flags) => {
      const name = 'server ' + headers[':path'];
      watch(name, stream);
      tell(name, JSON.stringify({ ...headers, ':authority': '' }), flags);
      if (headers[':path'] === '/early') {
        stream.additionalHeaders({ ':status': 103, link: '</a>' });
        stream.additionalHeaders({ ':status': 100 });
        stream.respond({ ':status': 204 }, { endStream: true });
        return;
      }
      let length = 0;
      for await (const data of stream) length += data.length;
      stream.respond({ 'x-many': ['a', 'b'], 'set-cookie': ['1', '2'] }, { waitForTrailers: true });
      stream.on('wantTrailers', () => stream.sendTrailers({ length }));
      stream.end('got ' + length);
    });
    const client = connect(server);
    const ask = async (headers, ...body) => {
      const stream = watch('client ' + headers[':path'], client.request(headers));
      stream.on('response', (got) => tell('client ' + headers[':path'], JSON.stringify({ ...got, date: '' })));
      stream.on('data', (data) => tell('client ' + headers[':path'], data));
      for (const part of body) {
        stream.write(part);
        await sleep(2);
      }
      stream.end();
      await closed(stream);
    };
    await ask({ ':path': '/get', cookie: ['a=1', 'b=2'], 'X-Upper': 'yes', spaces: ' around ' });
    await ask({ ':path': '/post', ':method': 'POST' }, 'short', 'x'.repeat(200_000), 'end');
    await ask({ ':path': '/early' });
    await ask({ ':path': '/with space' });
    await end(client, server);`));

test('flow control, and the number of streams', () =>
  expectSameStreams(`
    let written = 0;
    const running = new Set();
    let most = 0;
    const server = await serve({ settings: { maxConcurrentStreams: 2 } }, (stream, headers) => {
      if (headers[':path'] === '/long') {
        stream.respond();
        const go = () => {
          while (written < 40) {
            written += 1;
            if (!stream.write(Buffer.alloc(16_384, 1))) return stream.once('drain', go);
          }
          stream.end();
        };
        return go();
      }
      running.add(stream);
      most = Math.max(most, running.size);
      setTimeout(() => {
        running.delete(stream);
        if (stream.destroyed) return;
        stream.respond();
        stream.end();
      }, 10);
    });
    const client = connect(server);
    const early = Array.from({ length: 4 }, (_, i) => watch('too early ' + i, client.request()).resume());
    await Promise.all(early.map(closed));
    const late = Array.from({ length: 7 }, () => client.request().resume());
    await Promise.all(late.map(closed));
    tell('most at once', most);
    const first = client.request().resume();
    const second = client.request().resume();
    const waiting = watch('cancelled while it waits', client.request().resume());
    await sleep(1);
    waiting.close(http2.constants.NGHTTP2_CANCEL);
    await Promise.all([first, second].map(closed));
    tell('session', client.closed, client.destroyed);
    const slow = client.request({ ':path': '/long' });
    await once(slow, 'response');
    // The server has stopped if two round trips bring nothing more.
    for (let before; before !== written; ) {
      before = written;
      for (const _ of [1, 2]) await new Promise((answered) => client.ping(answered));
    }
    tell('written before anything is read', written);
    let read = 0;
    slow.on('data', ({ length }) => (read += length));
    await closed(slow);
    tell('read', read);
    await end(client, server);`));

test('streams that are cancelled, reset, or shorter than announced', () =>
  expectSameStreams(`
    const server = await serve({}, (stream, headers) => {
      const path = headers[':path'].slice(1);
      watch('server ' + path, stream);
      if (/^[0-9]+$/.test(path)) stream.close(Number(path));
      if (path === 'destroyed') stream.destroy(new Error('mine'));
      if (path === 'short') {
        stream.respond({ 'content-length': 10 });
        stream.end('short');
      }
      if (path === 'half-open') {
        stream.respond();
        stream.end('early');
      }
      if (path === 'cancelled') {
        stream.respond();
        stream.write('begun');
      }
      if (path === 'slow') stream.setTimeout(20, () => stream.close(http2.constants.NGHTTP2_STREAM_CLOSED));
    });
    const client = connect(server);
    const ask = async (path, method = 'GET') => {
      const stream = watch('client ' + path, client.request({ ':path': '/' + path, ':method': method })).resume();
      if (path === 'cancelled') stream.on('data', () => stream.close(http2.constants.NGHTTP2_CANCEL));
      await closed(stream);
      tell('client ' + path, stream.rstCode, stream.aborted);
      await new Promise((answered) => client.ping(answered));
    };
    for (const code of [0, 2, 7, 8, 11]) await ask(String(code));
    for (const path of ['destroyed', 'short', 'slow']) await ask(path);
    await ask('half-open', 'POST');
    await ask('cancelled', 'POST');
    const controller = new AbortController();
    const aborted = watch('aborted', client.request({ ':path': '/never' }, { signal: controller.signal }));
    await once(server, 'stream');
    controller.abort();
    await closed(aborted);
    await end(client, server);`));

test('sessions that close, are destroyed, or lose their socket', () =>
  expectSameStreams(`
    let socket;
    const server = await serve({}, (stream, headers) => {
      stream.on('error', ({ message }) => tell('server ' + headers[':path'], message));
      if (headers[':path'] === '/goaway') return stream.session.goaway(http2.constants.NGHTTP2_ENHANCE_YOUR_CALM);
      if (headers[':path'] === '/destroy') return stream.session.destroy(http2.constants.NGHTTP2_REFUSED_STREAM);
      setTimeout(() => {
        if (headers[':path'] === '/lost') return socket.destroy();
        if (stream.destroyed) return;
        stream.respond();
        stream.end('late');
      }, 20);
    });
    server.on('connection', (one) => (socket = one));
    const named = (name) => watch(name + ' session', http2.connect('http://127.0.0.1:' + server.address().port), sessionEvents);
    for (const name of ['closed', 'ended', 'lost', 'goaway', 'destroy']) {
      const client = named(name);
      const stream = watch(name, client.request({ ':path': '/' + name })).resume();
      const bothClosed = [closed(client), new Promise((done) => server.once('session', (one) => one.on('close', done)))];
      await once(server, 'stream');
      if (name === 'closed') client.close(() => tell(name, 'closed'));
      if (name === 'ended') client.destroy(new Error('mine'));
      if (name === 'closed' || name === 'ended') tell(name, client.closed, client.destroyed);
      await Promise.all(bothClosed);
      try { client.ping(() => {}); } catch ({ code }) { tell(name, code); }
    }
    await new Promise((done) => server.close(done));
    // A socket in the program's own folder, which does not exist.
    const createConnection = () => net.connect('none.sock');
    const nobody = watch('nobody session', http2.connect('http://nobody', { createConnection }), sessionEvents);
    watch('nobody', nobody.request());
    await closed(nobody);`));

test('settings, pings and time limits', () =>
  expectSameStreams(`
    const shown = (settings) => Object.values(settings).join(' ');
    const server = await serve({ settings: { initialWindowSize: 1_000, maxHeaderListSize: 2_000 } }, (stream) => {
      tell('server', shown(stream.session.remoteSettings), 'own', shown(stream.session.localSettings));
      stream.respond();
      stream.end();
    });
    const client = connect(server, { settings: { enablePush: false } });
    tell('client', shown(client.remoteSettings));
    client.on('remoteSettings', (settings) => tell('client', 'remote', shown(settings)));
    client.on('localSettings', (settings) => tell('client', 'local', shown(settings)));
    await closed(client.request().resume());
    await new Promise((done) => client.settings({ initialWindowSize: 5 }, (error, settings, ms) => {
      tell('changed', error, settings.initialWindowSize, typeof ms);
      done();
    }));
    await new Promise((done) => client.ping(Buffer.from('12345678'), (error, ms, payload) => {
      tell('ping', error, typeof ms, payload);
      done();
    }));
    client.setTimeout(20);
    await once(client, 'timeout');
    client.setTimeout(0);
    const fields = ['effectiveLocalWindowSize', 'nextStreamID', 'localWindowSize', 'remoteWindowSize', 'outboundQueueSize'];
    tell('state', ...fields.map((name) => client.state[name]));
    tell('defaults', shown(http2.getDefaultSettings()), http2.getPackedSettings({ enablePush: false }).toString('hex'));
    await end(client, server);`));

test('the interface of node:http, files, and clients and servers of HTTP/1.1', () =>
  expectSameStreams(`
    import { writeFileSync } from 'node:fs';
    writeFileSync('file.txt', '0123456789'.repeat(10_000));
    const server = await serve({}, { request(request, response) {
      const { method, url, httpVersion, headers } = request;
      tell('server', method, url, httpVersion, headers['x-a']);
      for (const event of ['finish', 'close']) response.on(event, () => tell('server', event));
      if (url === '/file') return response.stream.respondWithFile('file.txt', { 'x-file': 'yes' }, { offset: 5, length: 70_000 });
      if (url === '/none') return response.stream.respondWithFile('none.txt', {}, { onError: ({ code }) => { tell('server', code); response.stream.respond({ ':status': 404 }, { endStream: true }); } });
      response.writeHead(202, { 'X-B': '1' });
      response.write('a');
      response.end('b');
    } });
    server.on('sessionError', ({ code, message }) => tell('server', code, message));
    const client = connect(server);
    for (const path of ['/x?y', '/file', '/none']) {
      const stream = watch(path, client.request({ ':path': path, 'x-a': '3' }));
      let text = '';
      for await (const data of stream) text += data;
      tell(path, text.length, text.slice(0, 12));
    }
    const old = http.get({ host: '127.0.0.1', port: server.address().port });
    const [error] = await once(old, 'error').catch((thrown) => [thrown]);
    tell('HTTP/1.1', error.code);
    await end(client, server);
    const other = http.createServer((_, response) => response.end('old')).listen(0, '127.0.0.1');
    await once(other, 'listening');
    const wrong = watch('wrong session', http2.connect('http://127.0.0.1:' + other.address().port), sessionEvents);
    watch('wrong', wrong.request());
    await closed(wrong);
    other.close();`));

test('TLS: the protocol that both ends know', () =>
  expectSameStreams(`
    import https from 'node:https';
    import tls from 'node:tls';
    const [ca, cert, key] = ${certificates('ca.pem', 'server.pem', 'server.key')};
    for (const allowHTTP1 of [true, false]) {
      const server = http2.createSecureServer({ cert, key, allowHTTP1 }, ({ httpVersion, socket, stream }, response) => {
        response.end(httpVersion + ' ' + (stream?.session ?? socket).alpnProtocol);
      });
      server.on('tlsClientError', ({ code }) => tell('server ' + allowHTTP1, code));
      await once(server.listen(0, 'localhost'), 'listening');
      const { port } = server.address();
      const client = http2.connect('https://localhost:' + port, { ca });
      const stream = client.request();
      for await (const text of stream) tell('HTTP/2 ' + allowHTTP1, text, client.encrypted, client.originSet.length);
      client.close();
      const old = https.get({ ca, port, host: 'localhost', agent: false });
      const text = await once(old, 'response').then(async ([response]) => [response.statusCode, await response.toArray()].join(' '), ({ code }) => code);
      tell('HTTP/1.1 ' + allowHTTP1, text);
      const unknown = tls.connect({ ca, port, host: 'localhost', ALPNProtocols: ['unknown'] });
      tell('unknown ' + allowHTTP1, (await once(unknown, 'secureConnect').catch((error) => [error.code]))[0]);
      server.close();
    }`));

test('a program that exits handles no request after that, although it has arrived', async () => {
  const folder = folderWith({
    'exits.mjs': `
      import { appendFileSync, existsSync, readFileSync } from 'node:fs';
      import http2 from 'node:http2';
      if (existsSync('log')) console.log(readFileSync('log', 'utf8'));
      http2.createServer(({ url }, response) => {
        appendFileSync('log', url);
        if (url === '/2') process.exit(0);
        response.end();
      }).listen(80);`,
    'asks.mjs': `
      import http2 from 'node:http2';
      const session = http2.connect('http://exits').on('error', () => {});
      session.on('connect', () => {
        for (const path of ['/1', '/2', '/3']) session.request({ ':path': path }).on('error', () => {}).resume();
      });`,
  });
  const { lines } = await runHosts(folder, { exits: { file: 'exits.mjs', restartMs: 10 }, asks: 'asks.mjs' });
  expect(lines).toEqual(['/1/2']);
});

test('a client with an HTTP/2 of its own may compress, pad and split its headers', () =>
  expectSameStreams(`
    const frame = (type, flags, id, hex) =>
      Buffer.concat([Buffer.of(0, 0, hex.length / 2, type, flags, 0, 0, 0, id), Buffer.from(hex, 'hex')]);
    let left = 2;
    const server = await serve({}, async (stream, headers) => {
      let body = '';
      for await (const data of stream) body += data;
      tell('stream ' + stream.id, JSON.stringify(headers), body);
      if (--left > 0) return;
      stream.session.destroy();
      server.close();
    });
    const socket = net.connect(server.address().port, '127.0.0.1').on('error', () => {}).resume();
    socket.write(Buffer.concat([
      Buffer.from('PRI * HTTP/2.0\\r\\n\\r\\nSM\\r\\n\\r\\n'),
      frame(4, 0, 0, ''),
      // The requests of RFC 7541, appendix C.4. The first has padding and a priority, and goes on in a
      // CONTINUATION.
      frame(1, 8 | 32, 1, '02' + '0000000010' + '828684418cf1e3' + '0000'),
      frame(9, 4, 1, 'c2e5f23a6ba0ab90f4ff'),
      frame(0, 8 | 1, 1, '01' + '6869' + '00'),
      frame(1, 4 | 1, 3, '828684be5886a8eb10649cbf'),
    ]));
  `));

test('a client with Go peers sends HPACK, and any server answers it in kind', async () => {
  const folder = folderWith({
    'echo.mjs': `
      import http2 from 'node:http2';
      http2.createServer((request, response) => response.writeHead(200, { back: request.headers.long }).end()).listen(80);`,
    'relay.mjs': `
      import net from 'node:net';
      net.createServer((client) => {
        const server = client.pipe(net.connect(80, 'echo'));
        server.pipe(client);
        for (const [socket, name] of [[client, ':method'], [server, ':status']])
          socket.on('data', (data) => data.includes('\\x00\\x07' + name) && console.log('HPACK with', name));
      }).listen(80);`,
    'asks.mjs': `
      import http2 from 'node:http2';
      setTimeout(() => {
        const stream = http2.connect('http://relay').request({ long: 'x'.repeat(20000) });
        stream.on('response', ({ back }) => console.log(back.length));
      }, 100);`,
  });
  const hosts = { echo: 'echo.mjs', relay: 'relay.mjs', asks: { file: 'asks.mjs', hasGoPeers: true } };
  const { lines } = await runHosts(folder, hosts);
  expect(lines).toEqual(['HPACK with :method', 'HPACK with :status', '20000']);
});
