import { expect, test } from 'vitest';
import { isOnNode20, outputsOf } from './same-as-node.test-support.ts';

const programs = {
  'ticks, promises, immediates and timers': `
    import { stat } from 'node:fs';
    // Only after I/O does Node promise this order, however busy its machine is.
    stat('.', () => {
      setTimeout(() => console.log('timeout'));
      setImmediate(() => console.log('immediate'));
      Promise.resolve().then(() => console.log('promise'));
      process.nextTick(() => console.log('tick'));
    });
    console.log('first');`,
  'the end of a program, with what packages change in it': `
    import cluster from 'node:cluster';
    const { reallyExit } = process;
    process.reallyExit = (code) => {
      console.log('really', code);
      reallyExit.call(process, code);
    };
    process.on('exit', (code) => {
      console.log('exit', code);
      process.exit();
    });
    cluster.on('message', () => {});
    console.log(typeof process.report.getReport);
    setTimeout(() => process.exit(0), 5);`,
  'a server and its client': `
    import { createServer } from 'node:http';
    const server = createServer((request, response) => response.end('you asked ' + request.url));
    server.listen(0, async () => {
      const answer = await fetch('http://localhost:' + server.address().port + '/a?b=1');
      console.log(answer.status, await answer.text());
      server.closeAllConnections();
      server.close(() => console.log('closed'));
    });`,
  'timers that are cleared, refreshed and awaited': `
    import { setInterval as every, setTimeout as sleep } from 'node:timers/promises';
    const keep = setInterval(() => {}, 1_000);
    const second = setTimeout(() => console.log('never'), 40);
    setTimeout(() => clearTimeout(Number(second)), 10);
    const late = setTimeout(() => console.log('refreshed'), 100);
    setTimeout(() => late.refresh(), 50);
    setTimeout(() => console.log('before it'), 120);
    await sleep(300);
    const ticks = [];
    for await (const tick of every(5, 'tick')) if (ticks.push(tick) === 3) break;
    console.log(ticks, await sleep(1, 'value'));
    const options = { signal: AbortSignal.timeout(10) };
    await sleep(1_000, null, options).catch(({ name, code, cause }) => console.log(name, code, cause.name));
    for (const wrong of [undefined, 'text']) try { setTimeout(wrong); } catch ({ message }) { console.log(message); }
    clearInterval(keep);`,
  'groups, tables and counts of the console': `
    console.group('group');
    console.log('%s is %d', 'Ann', 42, { deep: { deeper: { deepest: {} } } });
    console.groupEnd();
    console.table([{ a: 1, b: 'x' }, { a: 2 }]);
    for (const label of [undefined, 'x', undefined]) console.count(label);
    process.stdout.write('one ');
    process.stdout.write('line\\n');`,
  'bodies, redirects and errors of fetch': `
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
    const slow = await fetch('http://localhost:' + port + '/slow', { signal: AbortSignal.timeout(200) });
    await slow.text().catch(({ name }) => console.log(name));
    clearInterval(keep);
    server.closeAllConnections();
    server.close();`,
  'chunks, trailers, hints and upgrades of node:http': `
    import { once } from 'node:events';
    import { createServer, request } from 'node:http';
    const server = createServer((asked, response) => {
      asked.resume().on('end', () => {
        response.writeEarlyHints({ link: '</a.css>; rel=preload' });
        response.writeHead(200, { trailer: 'x-sum' });
        response.write('one ');
        response.addTrailers({ 'x-sum': String(asked.trailers['x-t']) });
        setTimeout(() => response.end('two'), 5);
      });
    });
    server.on('upgrade', (_asked, socket) => {
      socket.write('HTTP/1.1 101 Switching\\r\\nConnection: upgrade\\r\\nUpgrade: echo\\r\\n\\r\\n');
      socket.pipe(socket);
    });
    const { port } = (await once(server.listen(0), 'listening'), server.address());
    const asked = request({ port, method: 'POST', headers: { expect: '100-continue', trailer: 'x-t' } });
    asked.on('information', ({ statusCode }) => console.log('information', statusCode));
    asked.on('continue', () => { asked.write('body'); asked.addTrailers({ 'x-t': '7' }); asked.end(); });
    const [answer] = await once(asked, 'response');
    let text = '';
    for await (const chunk of answer) text += chunk;
    console.log(text, answer.trailers, answer.headers['transfer-encoding'], typeof answer.headers.date);
    const upgrade = request({ port, headers: { connection: 'upgrade', upgrade: 'echo' } }).end();
    const [{ statusCode }, socket] = await once(upgrade, 'upgrade');
    socket.write('echoed');
    console.log(statusCode, String((await once(socket, 'data'))[0]));
    socket.destroy();
    server.close(() => console.log('closed'));
    server.closeAllConnections();`,
};

test.each(Object.entries(programs))(
  '%s do the same on Node and in a simulated world',
  async (_name, text) => {
    const { node, simulated } = await outputsOf(text);
    expect(node).not.toEqual([]);
    expect(simulated).toEqual(node);
  },
);

test('at the top of a module, promises run before ticks, as on Node 20', async () => {
  const { node, simulated } = await outputsOf(`
    process.nextTick(() => console.log('tick'));
    Promise.resolve().then(() => console.log('promise'));`);
  expect(simulated).toEqual(['promise', 'tick']);
  if (isOnNode20) expect(simulated).toEqual(node);
});

test('every NaN is written with the same bits', async () => {
  const { simulated } = await outputsOf(`
    const bytes = Buffer.alloc(16);
    for (const number of [process.argv[9] - 1, Math.sqrt(-process.argv.length)]) {
      new DataView(bytes.buffer).setFloat64(0, number);
      bytes.writeDoubleBE(number, 8);
      console.log(bytes.toString('hex'));
    }`);
  expect(simulated).toEqual(Array(2).fill('7ff8000000000000'.repeat(2)));
});
