import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { expectSameEnding } from '../../kernel/ending.test-support.ts';
import { expectSameSockets, noName } from './sockets.test-support.ts';

test('Unix sockets', () =>
  expectSameSockets(`
    import { copyFileSync, existsSync, mkdtempSync, statSync, writeFileSync } from 'node:fs';
    const path = mkdtempSync('/tmp/sockets-') + '/own.sock';
    const server = net.createServer((socket) => watch('server', socket).on('data', (data) => socket.end('answer ' + data))).listen(path);
    await once(server, 'listening');
    tell('server', server.address() === path, statSync(path).isSocket());
    try { copyFileSync(path, 'copy'); } catch ({ code }) { tell('copy', code); }
    const client = watch('client', net.connect({ path }));
    client.write('question');
    await once(client, 'close');
    const other = net.createServer().on('error', ({ code }) => tell('taken', code)).listen(path);
    await once(other, 'error');
    await new Promise((closed) => server.close(closed));
    tell('closed', existsSync(path));
    await once(net.connect(path), 'error').catch(({ code, syscall }) => tell('gone', code, syscall));
    writeFileSync(path, '');
    net.connect(path).on('error', ({ code, syscall }) => tell('no socket', code, syscall));`));

test('a request, its answer, and the properties of a socket', () =>
  expectSameSockets(`
    const [server, port] = await listen((socket) => watch('server', socket).on('data', (data) => socket.end('answer ' + data)));
    server.on('close', () => tell('listener', 'close'));
    const client = watch('client', net.connect(port, 'localhost'));
    const state = () => tell('state', client.connecting, client.pending, client.readyState, client.bytesRead, client.bytesWritten);
    client.write('question');
    client.on('connect', state).on('end', state).on('close', state);
    state();
    await once(client, 'close');
    server.close();`));

test('half-closed and closed connections', () =>
  expectSameSockets(`
    for (const allowHalfOpen of [false, true]) {
      const [server, port] = await listen({ allowHalfOpen }, (socket) => {
        watch('server ' + allowHalfOpen, socket).on(allowHalfOpen ? 'end' : 'close', () => setTimeout(() => socket.end('late'), 20));
      });
      const client = watch('client ' + allowHalfOpen, net.connect(port, 'localhost'));
      client.end('early', () => tell('ended', allowHalfOpen));
      await once(client, 'close');
      await new Promise((closed) => server.close(closed));
    }`));

test('resets, errors of the program, and writes after the end', () =>
  expectSameSockets(`
    const [server, port] = await listen((socket) => {
      watch('server', socket).on('data', (data) => {
        if (String(data) === 'reset') socket.resetAndDestroy();
        else if (String(data) === 'destroy') socket.destroy(new Error('mine'));
        else socket.end();
      });
    });
    for (const what of ['reset', 'destroy', 'end']) {
      const served = new Promise((closed) => server.once('connection', (socket) => socket.on('close', closed)));
      const client = watch('client ' + what, net.connect(port, 'localhost', () => client.write(what)));
      await new Promise((closed) => client.on('close', closed));
      client.write('late', (error) => tell('client ' + what, error.code, error.message));
      await served;
    }
    const early = watch('early', net.connect(port, 'localhost'));
    early.write('never', (error) => tell('early', error.code));
    early.destroy(new TypeError('changed my mind'));
    await new Promise((closed) => early.on('close', closed));
    server.close();`));

test('refused connections, unknown names, and ports in use', () =>
  expectSameSockets(`
    const [server, port] = await listen();
    const other = net.createServer().on('error', (error) => tell('taken', error.code, error.syscall, error.errno, error.port === port));
    await once(other.listen(port), 'error');
    other.close((error) => tell('taken', error.code, error.message));
    await new Promise((closed) => server.close(closed));
    server.close((error) => tell('again', error.code));
    const lookup = (_name, { all }, callback) => callback(null, ['127.0.0.1', '127.0.0.2'].map((address) => ({ address, family: 4 })));
    for (const options of [{ host: '127.0.0.1' }, { host: '${noName}' }, { host: 'two.hosts', lookup }]) {
      const client = net.connect({ port, ...options });
      client.on('error', (error) => {
        tell(options.host, error.constructor.name, error.code, error.syscall, error.errno, error.message.replace(port, 'PORT'));
        tell(options.host, error.errors?.map(({ message }) => message.replace(port, 'PORT')));
      });
      await new Promise((closed) => client.on('close', closed));
    }
    for (const wrong of [() => net.connect({}), () => net.connect(70000), () => net.createServer().listen(-1)]) {
      try { wrong(); } catch (error) { tell('wrong', error.name, error.code, error.message); }
    }`));

test('a reader that is slower than the writer', () =>
  expectSameSockets(`
    const [server, port] = await listen((socket) => {
      socket.pause();
      let length = 0;
      socket.on('data', (data) => (length += data.length)).on('end', () => tell('server', length));
      setTimeout(() => socket.resume(), 100);
    });
    const client = net.connect(port, 'localhost');
    await once(client, 'connect');
    tell('client', client.write('little'), client.write(Buffer.alloc(10_000_000), () => tell('client', 'written')), client.writableNeedDrain);
    await once(client, 'drain');
    client.end(() => tell('client', 'ended', client.bytesWritten));
    await once(client, 'close');
    server.close();`));

test('writes that do not reach the other end', () =>
  expectSameSockets(`
    for (const how of ['destroy', 'resetAndDestroy']) {
      const [server, port] = await listen({ pauseOnConnect: true }, (socket) => socket.on('error', () => {}));
      const client = net.connect(port, 'localhost').on('error', ({ message }) => tell(how, message));
      const [[socket]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
      for (const data of [Buffer.alloc(30_000_000), 'more']) client.write(data, () => tell(how, 'callback'));
      setTimeout(() => (how === 'destroy' ? client : socket)[how](), 50);
      await new Promise((closed) => client.on('close', closed));
      server.close();
    }`));

test('a program that reads into its own buffers', () =>
  expectSameSockets(`
    const [server, port] = await listen((socket) => socket.on('error', () => {}).end('abcdefghijklmnopqrstuvwxyz'));
    for (const sizes of [[4, 2, 7, 3, 10], [0]]) {
      const left = [...sizes];
      const callback = (length, buffer) => {
        tell(sizes, buffer.toString('latin1', 0, length));
        if (length === 7) setTimeout(() => (tell(sizes, 'goes on'), client.resume()), 20);
        return length !== 7;
      };
      const client = net.connect({ port, host: 'localhost', onread: { buffer: () => Buffer.alloc(left.shift() ?? 1), callback } });
      watch(sizes, client);
      await new Promise((closed) => client.on('close', closed));
    }
    server.close();`));

test('a server that closes before it has accepted all, and one without its address', () =>
  expectSameSockets(`
    const [server, port] = await listen((socket) => (tell('server', 'connection'), socket.end('x'), server.close()));
    const clients = [1, 2].map(() => net.connect(port, '127.0.0.1').resume().on('error', ({ code }) => tell('client', code)));
    await Promise.all(clients.map((client) => new Promise((closed) => client.on('close', closed))));
    net.createServer().on('error', ({ code, syscall }) => tell('elsewhere', code, syscall)).listen(0, '192.0.2.1');`));

test('idle timeouts, closing servers, and their connection counts', () =>
  expectSameSockets(`
    const [server, port] = await listen((socket) => socket.resume());
    server.maxConnections = 2;
    server.on('drop', () => tell('server', 'drop'));
    const idle = net.connect({ port, host: '127.0.0.1', timeout: 60_000 });
    await once(idle, 'connect');
    tell('idle', idle.timeout);
    const since = performance.now();
    setTimeout(() => idle.write('x'), 60);
    idle.setTimeout(80, () => tell('idle', 'once'));
    await once(idle, 'timeout');
    tell('idle', performance.now() - since > 100, idle.destroyed, idle.timeout);
    const others = [1, 2].map(() => net.connect(port, '127.0.0.1').on('error', () => {}));
    await once(server, 'drop');
    server.getConnections((error, count) => tell('server', error, count));
    server.close((error) => tell('server', 'closed', error));
    tell('server', server.listening, server.address());
    await new Promise((soon) => setTimeout(soon, 20));
    idle.end();
    others.forEach((one) => one.end());
    await once(server, 'close');
    await server[Symbol.asyncDispose]();`));

test('a connection with keep-alive, after the program was busy for longer', () =>
  expectSameSockets(`
    const [server, port] = await listen((socket) => watch('server', socket).on('data', (data) => socket.end('answer ' + data)));
    const client = watch('client', net.connect({ port, host: '127.0.0.1', keepAlive: true, keepAliveInitialDelay: 1_000 }));
    await once(client, 'connect');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_500);
    client.write('question');
    await once(client, 'close');
    server.close();`));

test('a client that chooses its address and port', () =>
  expectSameEnding(`
    import net from 'node:net';
    const free = net.createServer();
    await new Promise((listens) => free.listen(0, '127.0.0.2', listens));
    const localPort = free.address().port;
    await new Promise((closed) => free.close(closed));
    const server = net.createServer((peer) => {
      console.log(peer.remoteAddress, peer.remotePort === localPort);
      peer.end();
    }).listen(0, '127.0.0.1', () => {
      const { port } = server.address();
      const own = { localAddress: '127.0.0.2', localPort };
      net.connect({ host: '127.0.0.1', port, ...own }).resume().on('close', () => server.close());
    });`));

test('the file of a Unix socket outlives a program that does not close it', async () => {
  const text = `
    import { existsSync } from 'node:fs';
    import { createServer } from 'node:net';
    const server = createServer().on('error', ({ code }) => console.log(code)).listen('/tmp/own.sock');
    server.on('listening', () => { console.log(existsSync('/tmp/own.sock')); process.exit(1); });
    setInterval(() => {}, 1000);`;
  expect((await runProgram(text, { restartMs: 100 })).lines).toEqual(['true', 'EADDRINUSE']);
});
