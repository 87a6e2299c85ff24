import { expect, test } from 'vitest';
import { hostName } from '../../properties/run/hosts.ts';
import { requestsOf } from '../../properties/run/requests.ts';
import { storySentence } from '../../reports/story/step.ts';
import { folderWith } from '../../sim/guest/harness.test-support.ts';
import type { BalancerOptions } from '../index.ts';
import {
  atEnd,
  balancer,
  calls,
  deployments,
  newAddresses,
  scenario,
  services,
  slowLinks,
} from '../index.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { runSeed } from '../run/run-seed.ts';
import { recorderOf } from '../run/what-led-to.ts';

const files = {
  'shop.mjs': `import { createServer } from 'node:http';
    const server = createServer((_, response) => response.end('ordered')).listen(80);
    server.keepAliveTimeout = Number(process.env.KEEP_MS);`,
  // It ends at SIGTERM, and is not ready in its first second.
  'warming.mjs': `import { createServer } from 'node:http';
    createServer((_, response) => response.writeHead(process.uptime() < 1 ? 503 : 200).end()).listen(80);`,
  'client.mjs': `import assert from 'node:assert';
    export async function order({ id }) {
      const answer = await fetch('http://front/orders/' + id, { method: 'POST' });
      assert(answer.ok, 'an order got ' + answer.status + ' ' + (await answer.text()));
    }
    export async function shopIsBack() {
      for (let tries = 1; !(await fetch('http://front/')).ok; tries += 1) {
        assert(tries < 25, 'the shop stays away');
        await new Promise((resolve) => setTimeout(resolve, 1_000));
      }
    }`,
};

/** Node closes an idle connection one second after its `keepAliveTimeout`. */
const shop = (keepMs: number, options: Partial<BalancerOptions> = {}) =>
  scenario({
    name: 'shop',
    clients: 1,
    durationMs: 60_000,
    process: services(
      {
        front: balancer({ to: 'shop', ...options }),
        shop: { run: './shop.mjs', replicas: 2, env: { KEEP_MS: `${keepMs}` } },
      },
      { client: './client.mjs', from: folderWith(files) },
    ),
    workload: calls({ order: ({ unique }) => ({ id: unique() }) }, { thinkMs: 500 }),
    faults: [slowLinks()],
    properties: [],
  });

async function firstStory(one: ReturnType<typeof shop>): Promise<string | null> {
  for (const seed of [1, 2, 3]) {
    const { findings, story } = await inMacrotask(() => runSeed(one, seed));
    if (findings.length > 0)
      return story!.map((step) => storySentence(step, one.plan(seed).world)).join('\n');
  }
  return null;
}

test('a server that closes idle connections before the balancer does causes a 502', async () => {
  const story = await firstStory(shop(500, { healthPath: '/health' }));
  expect(story).toMatch(/502 for POST \S+ shop-\d closed a keep-alive connection without an answer/);
  expect(await firstStory(shop(65_000))).toBeNull();
});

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

test.each([1, 2])(
  'a deployment of %i replicas fails no request, if they are drained and checked',
  async (replicas) => {
    const deployed = scenario({
      name: 'deployed',
      clients: 1,
      durationMs: 15_000,
      process: services(
        { front: balancer({ to: 'shop', healthPath: '/health' }), shop: { run: './warming.mjs', replicas } },
        { client: './client.mjs', from: folderWith(files) },
      ),
      workload: calls({ order: { id: 1 } }, { thinkMs: 200 }),
      faults: [deployments()],
      properties: [],
    });
    expect(await firstStory(deployed)).toBeNull();
  },
);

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
  expect(await firstStory(moving)).toBeNull();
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
