import { test } from 'vitest';
import { expectSameSockets } from '../net/sockets.test-support.ts';
import { certificates } from './certificates.test-support.ts';

test('certificates: names, authorities, dates, and a choice by name', () =>
  expectSameSockets(`
    import https from 'node:https';
    import tls from 'node:tls';
    const [ca, cert, old, key] = ${certificates('ca.pem', 'server.pem', 'old.pem', 'server.key')};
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
    server.close();`));

test('certificates of clients', () =>
  expectSameSockets(`
    import tls from 'node:tls';
    const [ca, cert, key] = ${certificates('ca.pem', 'server.pem', 'server.key')};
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
        }`));

test('TLS over a stream that delivers byte by byte', () =>
  expectSameSockets(`
    import { Duplex } from 'node:stream';
    import tls from 'node:tls';
    const [cert, key] = ${certificates('server.pem', 'server.key')};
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
    server.close();`));

test('versions and sessions of TLS', () =>
  expectSameSockets(`
    import tls from 'node:tls';
    const [cert, key] = ${certificates('server.pem', 'server.key')};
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
    server.close();`));

test('TLS from the start, on an existing socket, and with node:https', () =>
  expectSameSockets(`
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
    web.close();`));
