import { expect, test } from 'vitest';
import { calls, crashes, healthy, scenario, services } from '../index.ts';
import type { HealthyOptions } from '../index.ts';
import { folderWith } from '../../../dev/build/folders.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';

const from = folderWith({
  'api.mjs': `import { createServer } from 'node:http'; createServer((_, response) => response.end()).listen(80);`,
  'client.mjs': `
    const deadUntil = { 'api-1': 0, 'api-2': 0 };
    let n = 0;
    export async function ask({ deadMs }) {
      const alive = Object.keys(deadUntil).filter((host) => deadUntil[host] <= Date.now());
      const host = alive[(n += 1) % alive.length];
      await fetch('http://' + host).then((answer) => answer.text(), () => (deadUntil[host] = Date.now() + deadMs));
    }`,
});

test.each<[number, HealthyOptions, string[], string[]]>([
  [1e9, {}, ['replicas-used'], []],
  [1e9, { replicas: { rule: true } }, [], ['replicas-used']],
  [60_000, {}, [], []],
])('a client takes a replica for dead for %d ms (%j)', async (deadMs, options, suspected, violated) => {
  const world = scenario({
    name: 'api',
    clients: 1,
    durationMs: 3_000,
    process: services({ api: { run: './api.mjs', replicas: 2 } }, { from, client: './client.mjs' }),
    workload: calls({ ask: { deadMs } }, { thinkMs: 100 }),
    faults: [crashes({ only: 'api-2', everyMs: 1_500, downMs: 1_000, power: 0 })],
    properties: healthy(options),
  });
  const { warnings = [], findings } = await inMacrotask(() => runSeed(world, 2, { withTimeline: false }));
  expect(warnings.map(({ finding }) => finding.property)).toEqual(suspected);
  expect(findings.map(({ property }) => property)).toEqual(violated);
});
