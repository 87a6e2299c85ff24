import type { ScenarioSpec } from '../index.ts';
import { balancer, calls, healthy, inMacrotask, runSeed, scenario, services } from '../index.ts';
import { programsIn } from './programs.test-support.ts';

const from = programsIn({
  'bank.mjs': `import { createServer } from 'node:http';
    createServer((_, response) => setTimeout(() => response.end(), 20)).listen(80);`,
  'shop.mjs': `import { createServer } from 'node:http';
    const { FREES = 'close', STOPS = 'drains', WAIT_MS = 0 } = process.env;
    let [busy, isClosed] = [0, false];
    const server = createServer(async (_, response) => {
      if (busy === 5) return response.writeHead(503).end();
      busy += 1;
      response.on(FREES, () => (busy -= 1));
      await new Promise((resolve) => setTimeout(resolve, WAIT_MS));
      const answer = await fetch('http://bank/', { signal: AbortSignal.timeout(3_000) }).catch(() => null);
      response.writeHead(answer === null || isClosed ? 500 : 200).end();
    }).listen(80);
    process.on('SIGTERM', () => {
      if (STOPS === 'exits') process.exit();
      isClosed = STOPS === 'closes-early';
      server.close();
      setTimeout(() => process.exit(), 5_000);
    });`,
  'client.mjs': `export async function order() {
      const answer = await fetch('http://front/orders', { method: 'POST', signal: AbortSignal.timeout(5_000) });
      if (!answer.ok) throw new Error('status ' + answer.status);
    }`,
});

export function run(
  env: { [name: string]: string },
  faults: NonNullable<ScenarioSpec['faults']>,
  durationMs = 12_000,
) {
  const hosts = { front: balancer({ to: 'shop' }), shop: { run: './shop.mjs', env }, bank: './bank.mjs' };
  const world = scenario({
    name: 'in-flight',
    clients: 1,
    durationMs,
    process: services(hosts, { client: './client.mjs', from }),
    workload: calls({ order: {} }, { thinkMs: 100 }),
    faults,
    properties: healthy(),
  });
  return inMacrotask(() => runSeed(world, 2));
}
