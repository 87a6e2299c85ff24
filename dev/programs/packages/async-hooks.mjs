import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { EventEmitter, once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';

const request = new AsyncLocalStorage();
const log = [];
const note = (what) => log.push(`${request.getStore()?.id} ${what}`);

const bus = new EventEmitter();
const server = createServer((asked, response) => {
  request.run({ id: asked.url }, async () => {
    asked.on('data', () => note('data'));
    await once(asked.resume(), 'end');
    note('end');
    await sleep(asked.url === '/1' ? 30 : 10);
    note('slept');
    await promisify(gzip)('text');
    note('zipped');
    await new Promise((resolve) => setImmediate(() => process.nextTick(resolve)));
    bus.once(
      'bell',
      AsyncResource.bind(() => note('bell')),
    );
    queueMicrotask(() => note('microtask'));
    setTimeout(() => response.end(request.getStore().id), 5);
  });
});
server.listen(0);
await once(server, 'listening');
const ask = async (path) => {
  const at = `http://localhost:${server.address().port}${path}`;
  return request.run({ id: `client of ${path}` }, async () => {
    const answer = await (await fetch(at, { method: 'POST', body: 'x' })).text();
    note(`was answered ${answer}`);
  });
};
await Promise.all([ask('/1'), ask('/2')]);
request.run({ id: 'ringer' }, () => bus.emit('bell'));
console.log(log.sort());
const bound = request.run({ id: 'snapshot' }, () => AsyncLocalStorage.snapshot());
console.log(
  bound(() => request.getStore()),
  request.getStore(),
  request.exit(() => request.getStore()),
);
server.closeAllConnections();
server.close();
