import { timelineSentence } from '../../../../../reports/timeline/step.ts';
import { folderWith } from '../../../../../sim/programs/harness.test-support.ts';
import type { BalancerOptions } from '../../../../backends/index.ts';
import { balancer, calls, scenario, services, slowLinks } from '../../../../backends/index.ts';
import { inMacrotask } from '../../../../engine/run/macrotask.ts';
import { runSeed } from '../../../../engine/run/run-seed.ts';

export const files = {
  'shop.mjs': `import { createServer } from 'node:http';
    const server = createServer((_, response) => response.end('ordered')).listen(80);
    server.keepAliveTimeout = Number(process.env.KEEP_MS);`,
  // This server ends at SIGTERM, and is not ready in its first second.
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
export const shop = (keepMs: number, options: Partial<BalancerOptions> = {}) =>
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

export async function firstTimeline(one: ReturnType<typeof shop>): Promise<string | null> {
  for (const seed of [1, 2, 3]) {
    const { findings, timeline } = await inMacrotask(() => runSeed(one, seed));
    if (findings.length > 0)
      return timeline!.map((step) => timelineSentence(step, one.plan(seed).world)).join('\n');
  }
  return null;
}
