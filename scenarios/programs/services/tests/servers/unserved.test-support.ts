/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { scenario } from '../../../scenario.ts';
import type { Scenario, ScenarioSpec } from '../../../../engine/author/scenario.ts';
import { calls } from '../../clients/calls.ts';
import { services } from '../../services.ts';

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
  'drops.mjs': `${server.replace("end('paid')", 'destroy()')}server.listen(8080);`,
  'right.mjs': `${server}server.listen(8080);`,
  'client.mjs': `export const pay = async () => (await fetch('http://shop:8080')).text();`,
};

export const from = mkdtempSync(join(tmpdir(), 'unserved-'));
beforeAll(() => {
  for (const [name, text] of Object.entries(programs)) writeFileSync(join(from, name), text);
});
afterAll(() => rmSync(from, { recursive: true }));

export function shop(file: keyof typeof programs, more: Partial<ScenarioSpec> = {}): Scenario {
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
