import { expect, test } from 'vitest';
import { hostName } from '../../../../../properties/run/hosts.ts';
import { requestsOf } from '../../../../../properties/programs/requests/requests.ts';
import { folderWith } from '../../../../../sim/programs/harness.test-support.ts';
import type { BalancerOptions } from '../../../../backends/index.ts';
import { atEnd, balancer, calls, newAddresses, scenario, services } from '../../../../backends/index.ts';
import { inMacrotask } from '../../../../engine/run/macrotask.ts';
import { runSeed } from '../../../../engine/run/run-seed.ts';
import { recorderOf } from '../../../../engine/run/what-led-to.ts';
import { files, shop, firstTimeline } from './balancer.test-support.ts';

test('a recorded run follows requests through the balancer, and leaves out its health checks', async () => {
  const one = shop(65_000, { healthPath: '/health' });
  const { world } = one.plan(1);
  const recorder = recorderOf(one, one.plan(1));
  const { hash } = await inMacrotask(() => runSeed(one, 1, { recorder }));
  const requests = requestsOf(recorder.record('shop', 1, world));
  const passed = requests.filter(
    ({ server, text }) => hostName(server, world) !== 'front' && /orders/.test(text),
  );
  expect(passed.length).toBeGreaterThan(10);
  for (const { cause, text } of passed) expect(requests.find(({ id }) => id === cause)?.text).toBe(text);
  expect((await inMacrotask(() => runSeed(one, 1))).hash).toBe(hash);
  expect(requests.filter(({ text }) => text.includes('health'))).toEqual([]);
});

test('a recorded run follows a request that the balancer sends again', async () => {
  const flaky = `import { createServer } from 'node:http';
    let count = 0;
    createServer((request, response) => (++count % 3 === 0 ? request.socket.destroy() : response.end())).listen(80);`;
  const client = "export const read = ({ id }) => fetch('http://front/' + id).then((one) => one.text());";
  const one = scenario({
    name: 'flaky',
    durationMs: 2_000,
    clients: 1,
    process: services(
      { front: balancer({ to: 'shop' }), shop: { run: './flaky.mjs', replicas: 2 } },
      { client: './client.mjs', from: folderWith({ 'flaky.mjs': flaky, 'client.mjs': client }) },
    ),
    workload: calls({ read: ({ unique }) => ({ id: unique() }) }, { thinkMs: 100 }),
    faults: [],
    properties: [],
  });
  const { world } = one.plan(1);
  const recorder = recorderOf(one, one.plan(1));
  await inMacrotask(() => runSeed(one, 1, { recorder }));
  const requests = requestsOf(recorder.record('flaky', 1, world));
  const passed = requests.filter(({ server }) => hostName(server, world) !== 'front');
  expect(passed.length).toBeGreaterThan(requests.length / 2);
  for (const { cause, text } of passed) expect(requests.find(({ id }) => id === cause)?.text).toBe(text);
});

test('the balancer follows a replica to its new address', async () => {
  const moving = scenario({
    name: 'moving',
    durationMs: 15_000,
    clients: 1,
    process: services(
      { front: balancer({ to: 'shop' }), shop: './warming.mjs' },
      { client: './client.mjs', from: folderWith(files) },
    ),
    faults: [newAddresses({ only: 'shop' })],
    properties: [atEnd('shopIsBack')],
  });
  expect(await firstTimeline(moving)).toBeNull();
});

test.each<[unknown, string]>([
  [undefined, 'the service behind it is missing'],
  [{ to: 'shop', idleMS: 1 }, 'has no "idleMS"'],
  [{ to: 'shop', timeoutMs: 0 }, 'timeoutMs must be a whole number from 1 to 86400000; got 0'],
  [{ to: 'shop', port: '80' }, "port must be a whole number from 1 to 65535; got '80'"],
  [{ to: 'shop', healthPath: 'health' }, "healthPath must be a path; got 'health'"],
])('wrong options are refused: %j', (options, message) => {
  expect(() => balancer(options as BalancerOptions)).toThrow(message);
});

test.each(['shops', 'front'])('a balancer needs another service behind it: %s', (to) => {
  expect(() => shop(1, { to })).toThrow(`the balancer "front" sends to "${to}", which is no other service`);
});
