import { expect, test } from 'vitest';
import { processAlive } from '../../../properties/process-alive.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { projectWith } from '../../../dev/build/folders.ts';
import { scenario } from '../scenario.ts';
import { services } from './services.ts';

const folder = () =>
  projectWith({
    'server.mjs': `
    import { createServer } from 'node:http';
    import { hostname } from 'node:os';
    createServer(({ socket }, response) => response.end(hostname() + ' saw ' + socket.remoteAddress))
      .listen(80, process.argv[2]);`,
    'caller.mjs': `
    import { lookup } from 'node:dns/promises';
    import { networkInterfaces } from 'node:os';
    import { setTimeout as sleep } from 'node:timers/promises';
    await sleep(100);
    const ask = (host) => fetch('http://' + host).then((one) => one.text(), (error) => error.cause.code);
    const seen = [networkInterfaces().eth0[0].address, (await lookup('a')).address];
    for (const host of ['10.0.0.3', '192.0.2.7', '[2001:db8::7]', 'c', '10.0.0.1', '192.0.2.8']) seen.push(await ask(host));
    throw new Error(seen.join(', '));`,
  });

test('a fixed address leads to its host, also if another host would have been assigned it', async () => {
  const process = services(
    {
      a: { run: './server.mjs', args: ['10.0.0.3'], addresses: ['10.0.0.3'] },
      b: { run: './server.mjs', args: ['0.0.0.0'], addresses: ['192.0.2.6', '192.0.2.7', '2001:DB8:0::7'] },
      c: { run: './server.mjs', args: ['0.0.0.0'] },
      caller: { run: './caller.mjs', addresses: ['192.0.2.1'] },
    },
    { from: folder() },
  );
  const fixed = scenario({ name: 'fixed', process, durationMs: 20_000, properties: [processAlive] });
  const { findings } = await inMacrotask(() => runSeed(fixed, 1));
  expect(findings[0]?.message).toContain(
    '192.0.2.1, 10.0.0.3, a saw 192.0.2.1, b saw 192.0.2.1, b saw 192.0.2.1, c saw 192.0.2.1, EHOSTUNREACH, EHOSTUNREACH',
  );
});

test.each([
  [{ addresses: ['db'] }, "must be a list of IP addresses that other hosts can reach; got [ 'db' ]"],
  [{ addresses: ['127.0.0.1'] }, 'must be a list of IP addresses'],
  [{ addresses: '192.0.2.2' as never }, 'must be a list of IP addresses'],
  [{ addresses: ['192.0.2.2'], replicas: 2 }, 'the 2 replicas of "b" cannot share an address'],
  [{ addresses: ['192.0.2.1'] }, '"a" and "b" both have the address 192.0.2.1'],
])('%j is refused', (settings, message) => {
  const run = './server.mjs';
  expect(() =>
    services({ a: { run, addresses: ['192.0.2.1'] }, b: { run, ...settings } }, { from: folder() }),
  ).toThrow(message);
});
