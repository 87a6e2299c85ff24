/** Simulated sockets behave as on Node. Events of two sockets have no fixed order, so each socket has an output of its own. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { outputsOf } from '../../../../scenarios/services/same-as-node.test-support.ts';

const inFile = (name: string): string =>
  JSON.stringify(readFileSync(new URL(`certificates/${name}`, import.meta.url), 'utf8'));

/** Resolvers send no request for a name with an empty part, so this test stays on loopback on Node, too. */
const noName = 'no..name';

const start = `
  import { once } from 'node:events';
  import net from 'node:net';
  const stories = {};
  const tell = (name, ...words) => (stories[name] ??= []).push(words.join(' '));
  const events = ['lookup', 'connectionAttempt', 'connectionAttemptFailed', 'connect', 'ready', 'data', 'end', 'finish', 'drain', 'error', 'close'];
  const shown = (event, value) => (event === 'error' ? value.code + ' ' + value.message : ['data', 'close'].includes(event) ? value : '');
  const watch = (name, socket) => {
    for (const event of events) socket.on(event, (value) => tell(name, event, shown(event, value)));
    return socket;
  };
  const listen = async (...args) => {
    const server = net.createServer(...args).listen(0);
    await once(server, 'listening');
    return [server, server.address().port];
  };
  const print = () => Object.entries(stories).sort().forEach(([name, words]) => console.log(name + ': ' + words.join(', ')));
  const end = () => setTimeout(print, 20);
`;

const programs = {
  'Unix sockets': `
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
    net.connect(path).on('error', ({ code, syscall }) => tell('no socket', code, syscall));
    end();`,
  'certificates: names, authorities, dates, and a choice by name': `
    import https from 'node:https';
    import tls from 'node:tls';
    const [ca, cert, old, key] = [${['ca.pem', 'server.pem', 'old.pem', 'server.key'].map(inFile).join(', ')}];
    const server = https.createServer({ cert, key, ALPNProtocols: ['b', 'a'], SNICallback(name, choose) {
      tell('asked', name);
      choose(null, name === 'old.example' ? tls.createSecureContext({ cert: old, key }) : undefined);
    } }, ({ socket }, response) => response.end([socket.servername, socket.alpnProtocol, socket.authorized].join()));
    await once(server.listen(0), 'listening');
    const { port } = server.address();
    const ask = async (name, options) => {
      const request = https.get({ port, host: 'localhost', agent: false, ...options });
      try {
        const [response] = await once(request, 'response');
        const { authorized, authorizationError } = response.socket;
        const { subject, subjectaltname } = response.socket.getPeerCertificate();
        for await (const text of response) tell(name, text, authorized, authorizationError, subject.CN, subjectaltname);
      } catch ({ code, message }) {
        // Node 24 adds advice.
        tell(name, code, code === 'EPROTO' ? '' : message.split(';')[0]);
      }
    };
    await ask('trusted', { ca, ALPNProtocols: ['a', 'b'] });
    await ask('unknown authority', {});
    await ask('unknown authority, accepted', { rejectUnauthorized: false });
    await ask('another name', { ca, servername: 'bank.example' });
    await ask('out of date', { ca, servername: 'old.example', checkServerIdentity() {} });
    const [plain, other] = await listen((socket) => socket.end('HTTP/1.1 200 OK\\r\\n\\r\\n'));
    await ask('no TLS', { port: other });
    plain.close();
    server.close(end);`,
  'a request, its answer, and the properties of a socket': `
    const [server, port] = await listen((socket) => watch('server', socket).on('data', (data) => socket.end('answer ' + data)));
    server.on('close', () => tell('listener', 'close'));
    const client = watch('client', net.connect(port, 'localhost'));
    const state = () => tell('state', client.connecting, client.pending, client.readyState, client.bytesRead, client.bytesWritten);
    client.write('question');
    client.on('connect', state).on('end', state).on('close', state);
    state();
    await once(client, 'close');
    server.close(end);`,
  'half-closed and closed connections': `
    for (const allowHalfOpen of [false, true]) {
      const [server, port] = await listen({ allowHalfOpen }, (socket) => {
        watch('server ' + allowHalfOpen, socket).on('end', () => setTimeout(() => socket.end('late'), 20));
      });
      const client = watch('client ' + allowHalfOpen, net.connect(port, 'localhost'));
      client.end('early', () => tell('ended', allowHalfOpen));
      await once(client, 'close');
      await new Promise((closed) => server.close(closed));
    }
    end();`,
  'resets, errors of the program, and writes after the end': `
    const [server, port] = await listen((socket) => {
      watch('server', socket).on('data', (data) => {
        if (String(data) === 'reset') socket.resetAndDestroy();
        else if (String(data) === 'destroy') socket.destroy(new Error('mine'));
        else socket.end();
      });
    });
    for (const what of ['reset', 'destroy', 'end']) {
      const client = watch('client ' + what, net.connect(port, 'localhost', () => client.write(what)));
      await new Promise((closed) => client.on('close', closed));
      client.write('late', (error) => tell('client ' + what, error.code, error.message));
      await new Promise((soon) => setTimeout(soon, 20));
    }
    const early = watch('early', net.connect(port, 'localhost'));
    early.write('never', (error) => tell('early', error.code));
    early.destroy(new TypeError('changed my mind'));
    await new Promise((closed) => early.on('close', closed));
    server.close(end);`,
  'refused connections, unknown names, and ports in use': `
    const [server, port] = await listen();
    const other = net.createServer().on('error', (error) => tell('taken', error.code, error.syscall, error.errno, error.port === port));
    other.listen(port);
    await new Promise((soon) => setTimeout(soon, 20));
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
    }
    end();`,
  'a reader that is slower than the writer': `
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
    server.close(end);`,
  'writes that do not reach the other end': `
    for (const how of ['destroy', 'resetAndDestroy']) {
      const [server, port] = await listen({ pauseOnConnect: true }, (socket) => {
        socket.on('error', () => {});
        if (how === 'resetAndDestroy') setTimeout(() => socket[how](), 50);
      });
      const client = net.connect(port, 'localhost').on('error', ({ message }) => tell(how, message));
      await once(client, 'connect');
      for (const data of [Buffer.alloc(30_000_000), 'more']) client.write(data, () => tell(how, 'callback'));
      if (how === 'destroy') setTimeout(() => client[how](), 50);
      await new Promise((closed) => client.on('close', closed));
      server.close();
    }
    end();`,
  'a program that reads into its own buffers': `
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
    server.close(end);`,
  'a server that closes before it has accepted all, and one without its address': `
    const [server, port] = await listen((socket) => (tell('server', 'connection'), socket.end('x'), server.close()));
    const clients = [1, 2].map(() => net.connect(port, '127.0.0.1').resume().on('error', ({ code }) => tell('client', code)));
    await Promise.all(clients.map((client) => new Promise((closed) => client.on('close', closed))));
    net.createServer().on('error', ({ code, syscall }) => tell('elsewhere', code, syscall)).listen(0, '192.0.2.1');
    end();`,
  'certificates of clients': `
    import tls from 'node:tls';
    const [ca, cert, key] = [${['ca.pem', 'server.pem', 'server.key'].map(inFile).join(', ')}];
    process.env.NODE_TLS_REJECT_UNAUTHORIZED = '0';
    process.removeAllListeners('warning');
    for (const requestCert of [false, true])
      for (const rejectUnauthorized of [false, true])
        for (const own of [{}, { cert, key }]) {
          const name = [requestCert, rejectUnauthorized, 'cert' in own].join(' ');
          const server = tls.createServer({ ca, cert, key, requestCert, rejectUnauthorized }, (socket) => {
            const { authorized, authorizationError } = socket;
            tell(name + ' server', authorized, authorizationError, socket.getPeerX509Certificate()?.subject, socket.getX509Certificate().subject);
            socket.end('x');
          });
          server.on('tlsClientError', ({ code }) => tell(name + ' server', code));
          await once(server.listen(0), 'listening');
          const client = tls.connect({ port: server.address().port, ...own });
          client.on('secureConnect', () => tell(name, client.authorized, client.getPeerX509Certificate().subject, client.getX509Certificate()?.subject));
          client.on('error', ({ code }) => tell(name, code)).on('data', (data) => tell(name, data));
          await new Promise((closed) => client.on('close', closed));
          server.close();
        }
    end();`,
  'TLS over a stream that delivers byte by byte': `
    import { Duplex } from 'node:stream';
    import tls from 'node:tls';
    const [cert, key] = [${['server.pem', 'server.key'].map(inFile).join(', ')}];
    const server = tls.createServer({ cert, key }, (socket) => {
      socket.on('data', (data) => (tell('server', data), socket.end('answer ' + data)));
    });
    await once(server.listen(0), 'listening');
    const below = net.connect(server.address().port, 'localhost');
    const slow = new Duplex({ read() {}, write: (data, _, done) => below.write(data, done) });
    below.on('data', (data) => data.forEach((_, i) => slow.push(data.subarray(i, i + 1)))).on('end', () => slow.push(null));
    const client = tls.connect({ socket: slow, rejectUnauthorized: false }, () => client.write('question'));
    let answer = '';
    client.on('data', (data) => (answer += data));
    await once(client, 'end');
    tell('client', answer);
    below.destroy();
    server.close(end);`,
  'idle timeouts, closing servers, and their connection counts': `
    const [server, port] = await listen((socket) => socket.resume());
    server.maxConnections = 2;
    server.on('drop', () => tell('server', 'drop'));
    const idle = net.connect({ port, host: '127.0.0.1', timeout: 100 });
    setTimeout(() => idle.write('x'), 60);
    idle.setTimeout(80, () => tell('idle', 'once'));
    const since = performance.now();
    await once(idle, 'timeout');
    tell('idle', performance.now() - since > 100, idle.destroyed, idle.timeout);
    const others = [1, 2].map(() => net.connect(port, '127.0.0.1').on('error', () => {}));
    await new Promise((soon) => setTimeout(soon, 50));
    server.getConnections((error, count) => tell('server', error, count));
    server.close((error) => tell('server', 'closed', error));
    tell('server', server.listening, server.address());
    await new Promise((soon) => setTimeout(soon, 20));
    idle.end();
    others.forEach((one) => one.end());
    await once(server, 'close');
    await server[Symbol.asyncDispose]();
    end();`,
  'a connection with keep-alive, after the program was busy for longer': `
    const [server, port] = await listen((socket) => watch('server', socket).on('data', (data) => socket.end('answer ' + data)));
    const client = watch('client', net.connect({ port, host: '127.0.0.1', keepAlive: true, keepAliveInitialDelay: 1_000 }));
    await once(client, 'connect');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_500);
    client.write('question');
    await once(client, 'close');
    server.close(end);`,
  'datagrams and names': `
    import dgram from 'node:dgram';
    import dns from 'node:dns';
    const [one, two] = [dgram.createSocket('udp4'), dgram.createSocket('udp4')];
    one.bind(0, '127.0.0.1');
    await once(one, 'listening');
    const { port } = one.address();
    one.on('message', (data, { size, family, port }) => one.send(['re: ', data, ' ' + size + ' ' + family], port, '127.0.0.1'));
    two.send(Buffer.from('a question'), 2, 8, port, 'localhost', (error, length) => tell('sent', error, length));
    tell('answer', String((await once(two, 'message'))[0]));
    one.close(() => tell('one', 'closed'));
    try { one.send('x', port); } catch (error) { tell('one', error.code, error.message); }
    two.send('nobody listens, and an unconnected socket is not told', port, '127.0.0.1');
    const three = dgram.createSocket('udp4');
    three.connect(port, '127.0.0.1', () => three.send('nobody listens', (error) => tell('three', error)));
    const [refused] = await once(three, 'error').catch((error) => [error]);
    tell('three', refused.code, refused.syscall, refused.message);
    three.close();
    two.close();
    const { lookup } = dns.promises;
    for (const name of ['127.0.0.1', '${noName}'])
      tell('names', JSON.stringify(await lookup(name, { all: true }).catch(({ code, hostname, message }) => ({ code, hostname, message }))));
    end();`,
  'versions and sessions of TLS': `
    import tls from 'node:tls';
    const [cert, key] = [${['server.pem', 'server.key'].map(inFile).join(', ')}];
    const server = tls.createServer({ cert, key }, (socket) => socket.end('hello')).listen(0);
    await once(server, 'listening');
    const ask = async (name, options) => {
      const socket = tls.connect({ port: server.address().port, rejectUnauthorized: false, ...options });
      const sessions = [];
      socket.on('session', (session) => sessions.push(session)).resume();
      await once(socket, 'secureConnect');
      tell(name, socket.getProtocol(), socket.getCipher().version, socket.isSessionReused());
      await once(socket, 'close');
      tell(name, sessions.length, socket.getProtocol());
      return sessions.at(-1);
    };
    const old = { maxVersion: 'TLSv1.2' };
    for (const [name, options] of Object.entries({ new: {}, old }))
      await ask(name, { ...options, session: await ask(name, options) });
    server.close();
    end();`,
  'TLS from the start, on an existing socket, and with node:https': `
    import https from 'node:https';
    import tls from 'node:tls';
    const key = Buffer.alloc(16, 1);
    const shared = { ciphers: 'PSK', minVersion: 'TLSv1.2', maxVersion: 'TLSv1.2' };
    const theirs = { ...shared, pskCallback: () => key };
    const own = { ...shared, host: 'localhost', pskCallback: () => ({ psk: key, identity: 'me' }), checkServerIdentity() {} };
    const about = (socket) => [socket instanceof tls.TLSSocket, socket.encrypted, socket.authorized].join(' ');

    const secure = tls.createServer(theirs, (socket) => {
      tell('server', about(socket));
      watch('server', socket).on('data', (data) => socket.end('answer ' + data));
    }).listen(0);
    await once(secure, 'listening');
    const client = tls.connect({ ...own, port: secure.address().port }, () => tell('client', 'secure', about(client)));
    watch('client', client).write('question');
    tell('client', about(client));
    await once(client, 'close');
    secure.close();

    const [plain, port] = await listen((socket) => {
      socket.once('data', () => socket.write('go on', () => {
        const secured = new tls.TLSSocket(socket, { isServer: true, ...theirs });
        secured.on('data', (data) => secured.end('secret ' + data));
      }));
    });
    const raw = net.connect(port, 'localhost');
    raw.write('TLS?');
    tell('upgrade', (await once(raw, 'data'))[0]);
    const upgraded = tls.connect({ ...own, socket: raw });
    await once(upgraded, 'secureConnect');
    upgraded.write('word');
    tell('upgrade', (await once(upgraded, 'data'))[0], upgraded === raw, about(upgraded));
    plain.close();

    const web = https.createServer(theirs, ({ socket, url }, response) => response.end(socket.encrypted + ' ' + url)).listen(0);
    await once(web, 'listening');
    const [response] = await once(https.get({ ...own, port: web.address().port, path: '/path', agent: false }), 'response');
    for await (const text of response) tell('https', text);
    web.close(end);`,
};

test.each(Object.entries(programs))('%s: as on Node', async (_name, text) => {
  const { node, simulated } = await outputsOf(start + text);
  expect(node.length).toBeGreaterThan(1);
  expect(simulated).toEqual(node);
});
