/** Options for what differs between platforms. Each finds a mistake that the default does not. */
import { expect, test } from 'vitest';
import { folderWith } from '../../../../sim/programs/harness.test-support.ts';
import { sharingBaseline } from '../../../backends/production/baseline/shared-baseline.test-support.ts';
import type { BalancerOptions, Service } from '../../../backends/index.ts';
import { balancer, calls, deployments, healthy, scenario, services } from '../../../backends/index.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { observedRun } from './machines.test-support.ts';

const CLIENT = `import assert from 'node:assert';
  export async function read() {
    const response = await fetch('http://front/');
    assert.notEqual(await response.text(), 'stale');
  }`;

const server = (more: string, handler = 'response.end()'): string => `
  import { createServer } from 'node:http';
  const server = createServer((request, response) => { ${handler} }).listen(80);
  ${more}`;

interface Platform {
  readonly front?: Partial<BalancerOptions>;
  readonly shop?: Partial<Service>;
  readonly isDeployed?: boolean;
}

/** The shops that are deployed differ only in how they stop. */
const withBaseline = sharingBaseline();

async function run(text: string, { front, shop, isDeployed = true }: Platform) {
  const process = services(
    { front: balancer({ to: 'shop', ...front }), shop: { run: './shop.mjs', replicas: 2, ...shop } },
    { client: './client.mjs', from: folderWith({ 'shop.mjs': text, 'client.mjs': CLIENT }) },
  );
  const world = scenario({
    name: 'platform',
    clients: 1,
    durationMs: 6_000,
    process,
    workload: calls({ read: {} }, { thinkMs: 200 }),
    faults: isDeployed ? [deployments({ everyMs: 1_000 })] : [],
    properties: isDeployed ? healthy({ leaks: false }) : [],
  });
  if (isDeployed) withBaseline(world);
  return observedRun(world, 1, await inMacrotask(() => world.plan(1)));
}

test('afterSigtermMs: a shutdown must wait before it closes its server', async () => {
  const closingAfter = (ms: number): string =>
    server(`process.on('SIGTERM', () => setTimeout(() => server.close(), ${ms}));`);
  const front = { afterSigtermMs: 1_000 };
  expect((await run(closingAfter(0), { front })).findings).toMatchObject([
    { property: 'stops-in-time', rule: 'closes-early' },
  ]);
  for (const { findings, of } of [
    await run(closingAfter(1_100), { front }),
    await run(closingAfter(0), {}),
  ]) {
    expect(findings).toEqual([]);
    expect(of('deployed').length).toBeGreaterThan(1);
  }
});

test('failOpen: a replica gets requests although its health check fails', async () => {
  const whenStale = (answer: string): string =>
    server(
      '',
      `if (process.uptime() < 2) response.end();
       else if (request.url === '/health') response.writeHead(503).end();
       else if (process.uptime() < 3) response.end();
       else ${answer};`,
    );
  const findingsOf = async (answer: string, failOpen: boolean) => {
    const front = { healthPath: '/health', healthEveryMs: 200, failOpen };
    return (await run(whenStale(answer), { front, isDeployed: false })).findings;
  };
  expect(await findingsOf("response.end('stale')", true)).toMatchObject([
    { message: expect.stringContaining('stale') as string },
  ]);
  expect(await findingsOf('response.writeHead(503).end()', true)).toEqual([]);
  expect(await findingsOf("response.end('stale')", false)).toEqual([]);
});

test('pid1: a signal without a listener does nothing, also one that the program sends itself', async () => {
  const shop = { pid1: true, graceMs: 2_000 };
  const [ignored] = (await run(server(''), { shop })).findings;
  expect(ignored?.message).toMatch(/^shop-1 still ran 2 s after SIGTERM/);
  expect(ignored?.details?.[0]).toContain('process 1 ignores it');
  const raises = server("process.once('SIGTERM', () => process.kill(process.pid, 'SIGTERM'));");
  expect((await run(raises, { shop })).findings).toMatchObject([{ property: 'stops-in-time' }]);
  const exits = server(
    "console.log(process.pid, process.ppid); process.on('SIGTERM', () => process.exit());",
  );
  const { findings, lines } = await run(exits, { shop });
  expect([findings, lines[0]]).toEqual([[], '1 0']);
});

test('stopSignal: a deployment sends that signal', async () => {
  const shop = { stopSignal: 'SIGINT', graceMs: 2_000 };
  const { findings } = await run(server("process.on('SIGINT', () => {});"), { shop });
  expect(findings[0]?.message).toMatch(/^shop-1 still ran 2 s after SIGINT/);
});

test.each<[object, string]>([
  [{ shop: { pid1: 1 } }, 'pid1 of "shop" must be true or false; got 1'],
  [{ shop: { stopSignal: 'TERM' } }, 'stopSignal of "shop" must be one of SIGTERM, SIGINT'],
  [{ shop: { graceMs: '2m' } }, 'graceMs of "shop" must be a whole number'],
  [{ front: { failOpen: 'yes' } }, "failOpen must be true or false; got 'yes'"],
])('wrong options are refused: %j', async (platform, message) => {
  await expect(run('', platform)).rejects.toThrow(message);
});
