/** `NODE_OPTIONS` names modules that run before the program, as tracing packages want it. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { afterAll, expect, test } from 'vitest';
import { scenario } from '../../../scenarios/author/define.ts';
import { inMacrotask } from '../../../scenarios/run/macrotask.ts';
import { runSeed } from '../../../scenarios/run/run-seed.ts';
import { services } from '../../../scenarios/services/services.ts';

const from = mkdtempSync(join(tmpdir(), 'preloads-'));
afterAll(() => rmSync(from, { recursive: true }));

const files = {
  'first.cjs': `console.log('first', require.main); require('os').hostname = () => 'patched';`,
  'second.mjs': `
    import { register } from 'node:module';
    await new Promise((resolve) => setTimeout(resolve, 5));
    console.log('second');
    register('./hooks.mjs', import.meta.url);`,
  'hooks.mjs': `export async function load(url, context, next) {
    const loaded = await next(url, context);
    return url.endsWith('/word.mjs') ? { ...loaded, source: 'export default "changed"' } : loaded;
  }`,
  'word.mjs': `export default 'word';`,
  'program.mjs': `import word from './word.mjs'; import { hostname } from 'node:os'; console.log(word, hostname());`,
  'program.cjs': `console.log(require.main === module, require('os').hostname());`,
};

test.each([
  ['program.mjs', '--require ./first.cjs --import ./second.mjs'],
  ['program.cjs', '--require=./first.cjs --import=./second.mjs'],
  ['program.cjs', '-r ./first.cjs'],
])('%s with NODE_OPTIONS=%s', async (file, options) => {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(from, name), text);
  const env = { ...process.env, NODE_OPTIONS: options };
  const { stdout } = spawnSync(process.execPath, [file], { cwd: from, env, encoding: 'utf8' });
  const lines: string[] = [];
  const run = services({ program: { run: `./${file}`, env: { NODE_OPTIONS: options } } }, { from });
  const world = scenario({ name: 'preloads', nodes: 1, durationMs: 1_000, properties: [], process: run });
  const listener = { printed: ({ text }: { text?: unknown }) => void lines.push(String(text)) };
  const { findings } = await inMacrotask(() => runSeed(world, 1, { listener }));
  // Node runs the first one again in the thread of the hooks.
  const printed = [...new Set(stdout.trimEnd().split('\n'))];
  expect([...lines, ...findings.map(({ message }) => message)]).toEqual(printed);
});
