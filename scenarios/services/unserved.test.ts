/**
 * If a service refuses all clients, the result names the service, the port and the reason. Working programs
 * are never blamed.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { crashes } from '../../sim/nemesis/crashes.ts';
import { partitions } from '../../sim/nemesis/partitions.ts';
import { atEnd } from '../author/at-end.ts';
import { scenario } from '../author/define.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { runSeed } from '../run/run-seed.ts';
import type { Scenario, ScenarioSpec } from '../author/scenario.ts';
import { expectHolds } from '../testing/vitest.ts';
import { calls } from './calls.ts';
import { services } from './services.ts';

const server = `import { createServer } from 'node:http';
const server = createServer((_, response) => response.end('paid'));
`;
const programs = {
  'silent.mjs': server,
  'waits.mjs': `console.log('connecting'); setInterval(() => fetch('http://db').catch(() => {}), 100);`,
  'other-port.mjs': `${server}server.listen(3000);`,
  'ends.mjs': `${server}process.exit(0);`,
  'late.mjs': `${server}setTimeout(() => server.listen(8080), 2_500);`,
  'wrong-answers.mjs': `${server.replace("end('paid')", 'destroy()')}setTimeout(() => server.listen(8080), 500);`,
  'right.mjs': `${server}server.listen(8080);`,
  'client.mjs': `export const pay = async () => (await fetch('http://shop:8080')).text();`,
};

let from = '';
beforeAll(() => {
  from = mkdtempSync(join(tmpdir(), 'unserved-'));
  for (const [name, text] of Object.entries(programs)) writeFileSync(join(from, name), text);
});
afterAll(() => rmSync(from, { recursive: true }));

function shop(file: keyof typeof programs, more: Partial<ScenarioSpec> = {}): Scenario {
  return scenario({
    name: 'shop',
    clients: 2,
    durationMs: 3_000,
    properties: [],
    process: services({ shop: `./${file}` }, { from, client: './client.mjs' }),
    workload: calls({ pay: {} }),
    ...more,
  });
}

test.each([
  ['silent.mjs', 'FILE listens on no port. It ended, because it had nothing left to do'],
  [
    'waits.mjs',
    'FILE listens on no port. It printed last: "connecting" "db" is not a host here; the hosts are shop',
  ],
  ['other-port.mjs', 'FILE listens on port 3000: connect to that one, or call listen(8080) there'],
  ['ends.mjs', 'its program had ended: process.exit: exit code 0, at <anonymous> (FILE:3)'],
] as const)('%s', async (file, reason) => {
  const why = `shop refused connections to port 8080, because ${reason.replace('FILE', join(from, file))}`;
  const { unserved, findings } = await inMacrotask(() => runSeed(shop(file), 1));
  expect([unserved, findings]).toEqual([why, []]);
  await expect(expectHolds(shop(file), { seeds: 2 })).rejects.toThrow(`operations succeeded: ${why}`);
  const judged = shop(file, { properties: [atEnd('pay')] });
  const [finding] = (await inMacrotask(() => runSeed(judged, 1))).findings;
  expect(finding!.details).toContain(`${why}.`);
});

test.each(['late.mjs', 'wrong-answers.mjs', 'right.mjs'] as const)(
  '%s is not blamed under any faults',
  async (file) => {
    const world = shop(file, { faults: [crashes(), partitions()] });
    for (let seed = 1; seed <= 5; seed += 1) {
      const { unserved } = await inMacrotask(() => runSeed(world, seed));
      expect(unserved).toBeUndefined();
    }
  },
);
