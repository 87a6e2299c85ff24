/** `NODE_OPTIONS` names modules that run before the program, as tracing packages want it. */
import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { folderWith, runHosts } from '../harness.test-support.ts';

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
  const folder = folderWith(files);
  const env = { NODE_OPTIONS: options };
  const { lines } = await runHosts(folder, { program: { file, env } });
  const { stdout } = spawnSync(process.execPath, [file], { cwd: folder, env, encoding: 'utf8' });
  // Node runs the first one again in the thread of the hooks.
  expect(lines).toEqual([...new Set(stdout.trimEnd().split('\n'))]);
});
