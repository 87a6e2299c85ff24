/** A program ends when it has nothing left to do, and its timers run in Node's order. */
import { expect, test } from 'vitest';
import { isOnNode20, outputsOf } from '../../../scenarios/services/same-as-node.test-support.ts';

/** An exit code other than 0 would be a violation. */
const start = `
  for (const event of ['beforeExit', 'exit']) process.on(event, (code) => {
    console.log(event, code);
    if (event === 'exit') process.exitCode = 0;
  });`;

const programs = {
  'it ends after its last timer, and waits for none with unref()': `
    setInterval(() => {}, 5).unref();
    setTimeout(() => console.log('late'), 20);
    setTimeout(() => console.log('never'), 1_000).unref();
    setImmediate(() => console.log('immediate'));
    console.log('begins');`,
  'a listener of beforeExit can go on': `
    let rounds = 0;
    process.on('beforeExit', () => ++rounds < 3 && setImmediate(() => console.log('round', rounds)));`,
  'the exit code that it sets': `
    process.exitCode = 3;`,
  'servers, sockets and requests keep it running until they are closed': `
    import { readFile } from 'node:fs';
    import http from 'node:http';
    const server = http.createServer((request, response) => response.end('answer'));
    server.listen(0, async () => {
      console.log(await (await fetch('http://localhost:' + server.address().port)).text());
      server.close();
      readFile('no-file', ({ code }) => console.log(code));
    });`,
  'an error that nothing catches': `
    import { AsyncLocalStorage } from 'node:async_hooks';
    const user = new AsyncLocalStorage();
    process.on('uncaughtException', (error, origin) => console.log(error.name, error.code, origin, user.getStore()));
    user.run('Ann', () => setTimeout(() => { throw new Error('a mistake'); }, 1));
    setTimeout(() => console.log('the next timer', user.getStore()), 1);
    setTimeout(() => Promise.reject(null), 5);`,
  'errors that the program captures, and a file with its environment': `
    import { writeFileSync } from 'node:fs';
    writeFileSync('own.env', 'COLOUR="dark green"\\nPATH=other\\n');
    process.loadEnvFile('own.env');
    console.log(process.env.COLOUR, process.env.PATH === 'other');
    process.on('uncaughtExceptionMonitor', ({ message }, origin) => console.log('monitor', message, origin));
    process.setUncaughtExceptionCaptureCallback(({ message }) => console.log('captured', message));
    setTimeout(() => { throw new Error('a mistake'); }, 1);`,
  'a loop that looks at the clock lets timers fall due': `
    let rounds = 0;
    let isOver = false;
    const round = () => {
      if (rounds++ === 0) setTimeout(() => (isOver = true), 1);
      for (const began = Date.now(); Date.now() - began < 3; );
      if (isOver) console.log(rounds <= 3);
      else setImmediate(round);
    };
    round();`,
  'timers as numbers, and globals that are gone': `
    import timers from 'node:timers';
    const number = +setTimeout(() => console.log('never'), 5);
    clearTimeout(String(number));
    delete globalThis.setTimeout;
    console.log(typeof number, typeof globalThis.setTimeout);
    timers.setTimeout((...words) => console.log(...words), 2, 'still', 'there');`,
  'a name server of its own': `
    import dgram from 'node:dgram';
    import dns from 'node:dns';
    const record = Buffer.from([0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 9, 0, 4, 10, 1, 2, 3]);
    const server = dgram.createSocket('udp4').on('message', (question, { port, address }) => {
      const isKnown = question.includes('shop');
      const answer = Buffer.concat([question, ...(isKnown ? [record] : [])]);
      answer.writeUInt16BE(isKnown ? 0x8180 : 0x8183, 2);
      answer.writeUInt16BE(Number(isKnown), 6);
      server.send(answer, port, address);
    });
    server.bind(0, '127.0.0.1', async () => {
      const resolver = new dns.promises.Resolver();
      resolver.setServers(['127.0.0.1:' + server.address().port]);
      console.log(await resolver.resolve4('shop.example', { ttl: true }));
      await resolver.resolve4('other.example').catch(({ code, message }) => console.log(code, message));
      server.removeAllListeners('message').on('message', (_, { port, address }) => server.send('nonsense', port, address));
      await resolver.resolve4('shop.example').catch(({ code, message }) => console.log(code, message));
      console.log(dns.getDefaultResultOrder());
      server.close();
    });`,
  'the command line, the environment and the terminal are those of the program': `
    import { parseArgs } from 'node:util';
    import assert from 'node:assert';
    console.log(parseArgs({ strict: false }));
    try { assert.strictEqual(1, 2); } catch ({ message }) { console.log(JSON.stringify(message)); }`,
  'contexts reach the callbacks of crypto': `
    import { AsyncLocalStorage } from 'node:async_hooks';
    import { pbkdf2, randomBytes } from 'node:crypto';
    const user = new AsyncLocalStorage();
    user.run('Ann', () => randomBytes(8, () => console.log(user.getStore())));
    user.run('Bob', () => pbkdf2('a', 'b', 1, 8, 'sha1', () => setTimeout(() => console.log(user.getStore()), 50)));`,
  'a client that chooses its address and port': `
    import net from 'node:net';
    const server = net.createServer((peer) => {
      console.log(peer.remoteAddress, peer.remotePort);
      peer.end();
    }).listen(0, '127.0.0.1', () => {
      const { port } = server.address();
      const own = { localAddress: '127.0.0.2', localPort: 45_678 };
      net.connect({ host: '127.0.0.1', port, ...own }).resume().on('close', () => server.close());
    });`,
};

test.for(Object.entries(programs))('%s: as on Node', async ([, text]) => {
  const { node, simulated } = await outputsOf(start + text);
  expect(node.length).toBeGreaterThan(1);
  expect(simulated).toEqual(node);
});

test('a promise that nothing will settle: as on Node 20', async () => {
  const { node, simulated } = await outputsOf(`${start} console.log('waits'); await new Promise(() => {});`);
  expect(simulated).toEqual(['waits', 'beforeExit 0', 'exit 0']);
  if (isOnNode20) expect(simulated).toEqual(node);
});
