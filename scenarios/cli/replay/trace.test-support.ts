/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { installPackage, runWarm } from '../tests/installed-package.test-support.ts';

const files = {
  'node_modules/later/index.js': 'exports.later = (work) =>\n  setTimeout(work, 300);',
  'shop.mjs': `import net from 'node:net';
    import { later } from 'later';
    const redis = net.connect(6379, 'redis').resume();
    setTimeout(() => redis.write('MSET jobs:1 a jobs:2 b other c\\r\\n'), 100);
    later(() => console.log('Order 7'));`,
  'client.mjs': 'export const ask = () => 7; export const check = () => {};',
  'shop.scenario.mjs': `import { atEnd, calls, exactly, redis, scenario, services } from 'stormglass';
    const process = services({ redis: redis(), shop: './shop.mjs' }, { client: './client.mjs' });
    const workload = calls({ ask: {} });
    export default exactly(scenario({ name: 'shop', durationMs: 1000, process, workload, properties: [atEnd('check')] }), {
      servers: 2,
      untilMs: 1000,
      operations: [{ atMs: 10, client: 'client-1', op: { f: 'ask' } }],
      faults: [{ fault: 'crash', hosts: ['shop'], atMs: 500 }],
    });`,
  'failing.mjs': "export function ask() { console.log('asked'); throw new Error('wrong'); }",
  'failing.scenario.mjs': `import { atEnd, calls, scenario, services } from 'stormglass';
    const process = services({ idle: './idle.mjs' }, { client: './failing.mjs' });
    const workload = calls({ ask: {} });
    export default scenario({ name: 'failing', durationMs: 500, process, workload, properties: [atEnd('ask')] });`,
  'idle.mjs': 'setInterval(() => {}, 60_000);',
};

export const folder = mkdtempSync(join(tmpdir(), 'stormglass-trace-'));
beforeAll(() => {
  installPackage(folder);
  mkdirSync(join(folder, 'node_modules/later'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
});
afterAll(() => rmSync(folder, { recursive: true }));

export async function stormglass(...args: string[]) {
  const { code, out, err } = await runWarm(folder, [
    ...args,
    '--scenario',
    'shop.scenario.mjs',
    '--seed',
    '1',
  ]);
  return { code, text: (out + err).replaceAll(/ +/g, ' ') };
}
export const replay = (...args: string[]) => stormglass('replay', 'shop', ...args);
