/** What the simulated modules return has the fields and methods that it has on the real Node. */
import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';
import { namedNode } from '../program/seen-node.ts';
import { expectSameAsNode } from '../same-as-node.test-support.ts';

/** `show` prints the public names of a value, with the types of the data that a copy of it would have. */
const head = `
  import { once } from 'node:events';
  const isPublic = (name) => typeof name === 'string' && /^[a-z]/i.test(name) && name !== 'constructor';
  const typeOf = (value) => (value === null ? 'null' : value instanceof Date ? 'Date' : typeof value);
  const inherited = (object) => (object === null || object === Object.prototype ? [] : [...Reflect.ownKeys(object), ...inherited(Object.getPrototypeOf(object))]);
  function show(label, value) {
    if (typeof value !== 'object' || value === null) return console.log(label, typeOf(value));
    if (Array.isArray(value)) return show(label + '[0]', value[0]);
    const own = Object.keys(value).filter((name) => isPublic(name) && typeof value[name] !== 'function').sort();
    for (const name of own) console.log(label, 'has', name, typeOf(value[name]));
    for (const name of [...new Set(inherited(value))].filter((one) => isPublic(one) && !own.includes(one)).sort()) console.log(label, 'offers', name);
  }
  async function probe(calls) {
    for (const [label, call] of Object.entries(calls)) {
      try { show(label, await call()); } catch (error) { console.log(label, 'throws', error.name, error.code); }
    }
  }
`;

test('import.meta', () =>
  expectSameAsNode({
    'program.mjs': `${head}
      import { Worker } from 'node:worker_threads';
      import { fork } from 'node:child_process';
      show('meta', import.meta);
      console.log('first module', import.meta.main);
      console.log(import.meta.resolve('./none.js') === new URL('none.js', import.meta.url).href);
      await import('./other.mjs');
      await once(fork('./other.mjs', ['child']), 'exit');
      console.log(...(await once(new Worker('./thread.mjs'), 'message')));`,
    'other.mjs': `console.log(process.argv[2] ?? 'imported', import.meta.main);`,
    'thread.mjs': `import { parentPort } from 'node:worker_threads'; parentPort.postMessage('thread ' + import.meta.main);`,
  }));

test.each([
  ['client.mjs', 'import.meta.main'],
  ['client.cjs', 'require.main === module || require.main === undefined'],
])('%s, whose exports Stormglass calls, does not run as a command', async (file, isMain) => {
  const { lines } = await runProgram(`console.log(String(${isMain}));`, { file, staysAlive: true });
  expect(lines).toEqual(['false']);
});

test('files', () =>
  expectSameAsNode(`${head}
    import fs from 'node:fs';
    import fsp from 'node:fs/promises';
    fs.mkdirSync('a/b', { recursive: true });
    fs.mkdirSync('exists');
    fs.writeFileSync('a/b/c', 'text');
    const handle = await fsp.open('a/b/c', 'r+');
    await probe({
      stat: () => fs.statSync('a'),
      bigStat: () => fs.statSync('a', { bigint: true }),
      copiedStat: () => ({ ...fs.statSync('a') }),
      statfs: () => fs.statfsSync('a'),
      dirent: () => fs.readdirSync('a', { withFileTypes: true }),
      recursiveDirent: () => fsp.readdir('a', { withFileTypes: true, recursive: true }),
      dir: () => fsp.opendir('a').then(async (folder) => (await folder.close(), folder)),
      glob: () => fs.globSync('a/**', { withFileTypes: true }),
      truncateOpenFile: () => fs.truncateSync(handle.fd, 1),
      copyIntoFolder: () => fsp.cp('a', 'exists', { recursive: true, errorOnExist: true, force: false }),
      recursiveRmdir: () => fs.rmdirSync('a', { recursive: true }),
      handle: () => handle,
      read: () => handle.read(),
      write: () => handle.write('x'),
      readStream: () => fs.createReadStream('a/b/c').destroy(),
      writeStream: () => fs.createWriteStream('d').destroy(),
      disposable: () => fs.mkdtempDisposableSync('t-'),
      mkstempSync: () => fs.mkstempSync?.('t-'),
      mkstemp: () => fsp.mkstemp?.('t-').then(async (made) => (await made.handle.close(), made)),
      blob: () => fs.openAsBlob('a/b/c'),
      blobSync: () => fs.openAsBlobSync?.('a/b/c'),
      watcher: () => { const watcher = fs.watch('a'); watcher.close(); return watcher; },
    });
    await handle.close();`));

test('the process and its machine', () =>
  expectSameAsNode(`${head}
    import os from 'node:os';
    import v8 from 'node:v8';
    import { execFile } from 'node:child_process';
    import { createHistogram, monitorEventLoopDelay } from 'node:perf_hooks';
    import { getDefaultHighWaterMark } from 'node:stream';
    import { getCallSites } from 'node:util';
    console.log(getDefaultHighWaterMark(false), Buffer.poolSize);
    try { JSON.parse('{"a": 1,}'); } catch ({ message }) { console.log(message); }
    await probe({
      memory: () => process.memoryUsage(),
      cpu: () => process.cpuUsage(),
      threadCpu: () => process.threadCpuUsage(),
      resources: () => process.resourceUsage(),
      features: () => process.features,
      hrtime: () => process.hrtime(),
      cpus: () => os.cpus(),
      cpuTimes: () => os.cpus()[0].times,
      user: () => os.userInfo(),
      interfaces: () => os.networkInterfaces().lo,
      heap: () => v8.getHeapStatistics(),
      heapSpaces: () => v8.getHeapSpaceStatistics(),
      utilization: () => performance.eventLoopUtilization(),
      mark: () => performance.mark('a'),
      measure: () => performance.measure('b'),
      nodeTiming: () => performance.nodeTiming,
      histogram: () => createHistogram(),
      loopDelay: () => monitorEventLoopDelay().percentiles,
      callSites: () => getCallSites(),
      timeout: () => setTimeout(() => {}),
      immediate: () => setImmediate(() => {}),
      navigator: () => navigator,
      port: () => new MessageChannel().port1,
      transferOfSharedMemory: () => { const short = Buffer.from('a'); new MessageChannel().port1.postMessage(short, [short.buffer]); },
      child: async () => { const child = execFile(process.execPath, ['-e', '']); await once(child, 'close'); return child; },
    });`));

test('the network', () =>
  expectSameAsNode(`${head}
    import dgram from 'node:dgram';
    import dns from 'node:dns/promises';
    import http from 'node:http';
    const server = http.createServer((request, response) => {
      if (request.url === '/shown') Object.entries({ request, response, socket: request.socket }).forEach((one) => show(...one));
      response.write('a');
      response.write('b');
      response.end();
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    console.log((await import('node:net')).getDefaultAutoSelectFamilyAttemptTimeout());
    const url = 'http://127.0.0.1:' + server.address().port;
    const [answer] = await once(http.get(url + '/shown'), 'response');
    for await (const piece of answer) console.log('piece', String(piece));
    const socket = dgram.createSocket('udp4').bind(0, '127.0.0.1');
    await once(socket, 'listening');
    socket.send('a', socket.address().port, '127.0.0.1');
    await probe({
      sender: async () => (await once(socket, 'message'))[1],
      udpAddress: () => socket.address(),
      server: () => server,
      tcpAddress: () => server.address(),
      answer: () => answer,
      agent: () => http.globalAgent,
      lookup: () => dns.lookup('localhost'),
      response: () => fetch(url),
      headers: async () => (await fetch(url)).headers,
      request: () => new Request(url),
      form: () => new FormData(),
    });
    socket.close();
    server.close();
    server.closeAllConnections();`));

test('keys', () =>
  expectSameAsNode(`${head}
    import crypto from 'node:crypto';
    const pair = await crypto.subtle.generateKey('Ed25519', true, ['sign', 'verify']);
    console.log(Object.keys(await crypto.subtle.exportKey('jwk', pair.publicKey)).join());
    await probe({
      cryptoKey: () => pair.publicKey,
      publicKey: () => crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' }).publicKey,
      secretKey: () => crypto.generateKeySync('hmac', { length: 256 }),
      ecdh: () => crypto.createECDH('prime256v1'),
      sign: () => crypto.createSign('sha256'),
    });`));

test('a scenario that names an older Node gets what that one has', async () => {
  const text = `
    import fs from 'node:fs';
    fs.writeFileSync('a', '');
    console.log(typeof fs.readdirSync('.', { withFileTypes: true })[0].path, typeof { ...fs.statSync('a') }.mtime);`;
  const seenOn = async (node: string): Promise<string> =>
    (await runProgram(text, { node: namedNode(node) })).lines.join();
  expect([await seenOn('20'), await seenOn('22'), await seenOn('24')]).toEqual([
    'string object',
    'string undefined',
    'undefined undefined',
  ]);
});
