/**
 * The program with which Stormglass tests itself on a Node that it does not know. A run's hash covers the
 * time of each event, so a timer brings what it finds into the hash.
 */
import assert from 'node:assert/strict';
import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import fsp from 'node:fs/promises';
import http from 'node:http';
import http2 from 'node:http2';
import type { Readable, Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gunzipSync, gzip } from 'node:zlib';

async function timers(): Promise<void> {
  const order: string[] = [];
  setTimeout(() => order.push('late'), 200);
  setTimeout(() => order.push('early'), 100);
  setImmediate(() => order.push('immediate'));
  clearTimeout(setTimeout(() => order.push('cleared'), 1));
  const startMs = Date.now();
  await sleep(60_000);
  assert.deepEqual(order, ['immediate', 'early', 'late']);
  assert.equal(Math.round((Date.now() - startMs) / 1_000), 60);
}

async function files(): Promise<void> {
  await fsp.mkdir('/data/a/b', { recursive: true });
  await fsp.writeFile('/data/a/one', 'a');
  await promisify(fs.appendFile)('/data/a/one', 'b');
  fs.writeFileSync('/data/a/two', await fsp.readFile('/data/a/one'));
  const file = await fsp.open('/data/a/two', 'a');
  await file.write('c');
  await file.sync();
  await file.close();
  await pipeline(fs.createReadStream('/data/a/two'), fs.createWriteStream('/data/a/b/three'));
  assert.equal(await promisify(fs.readFile)('/data/a/b/three', 'utf8'), 'abc');
  assert.deepEqual((await fsp.readdir('/data/a', { recursive: true })).sort(), [
    'b',
    'b/three',
    'one',
    'two',
  ]);
  await assert.rejects(fsp.stat('/data/none'), { code: 'ENOENT' });
  fs.rmSync('/data/a', { recursive: true });
}

async function network(): Promise<void> {
  const echo = (request: Readable, response: Writable): void => void request.pipe(response);
  const servers = [http.createServer(echo).listen(80), http2.createServer(echo).listen(81)];
  await once(servers[1]!, 'listening');
  const body = `${new Date().toString()} ${Math.random()} ${randomUUID()} ${performance.now()}`;
  assert.equal(await (await fetch('http://server/', { method: 'POST', body })).text(), body);
  const session = http2.connect('http://server:81');
  assert.equal(await text(session.request({ ':method': 'POST' }).end(body)), body);
  session.close();
  assert.equal(String(gunzipSync(await promisify(gzip)(body))), body);
  for (const server of servers) server.close();
  await sleep(createHash('sha256').update(body).digest().readUInt16BE() / 16);
}

for (const part of [timers, files, network]) await part();
// eslint-disable-next-line no-console -- the test looks for it
console.log('passed');
