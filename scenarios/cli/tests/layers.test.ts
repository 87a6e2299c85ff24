/** Commands that need only the testbed must not pay for loading programs and backends. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { dist } from '../../../dev/build/built-package.ts';
import { layerOf } from '../../../dev/build/layers.mjs';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const cwd = mkdtempSync(join(tmpdir(), 'stormglass-layers-'));
afterAll(() => rmSync(cwd, { recursive: true }));

/**
 * The sources of the built files that a command loads, in all its threads. Node logs them on request, but
 * sees those of `check` one by one only with `--debug` (`../check/quick-start.ts`).
 */
function sourcesLoadedBy(...args: string[]): string[] {
  const env = { ...process.env, NODE_DEBUG: 'esm' };
  const main = join(dist, 'scenarios/cli/main.js');
  const { status, stderr } = spawnSync(process.execPath, [main, ...args, '--debug'], {
    cwd,
    env,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  expect(status).toBe(0);
  const maps = [...new Set(stderr.match(/file:\/\/\S+\/dist\/\S+?\.js\b/g))]
    .map((url) => `${fileURLToPath(url)}.map`)
    .filter(existsSync);
  return maps.flatMap((map) =>
    JSON.parse(readFileSync(map, 'utf8')).sources.map((source: string) =>
      relative(root, join(dirname(map), source)).replaceAll('\\', '/'),
    ),
  );
}

/** What registers a layer, and for a campaign the sections that it adds to reports. */
const registers = /\/(layer|traits|known-seeds)\.ts$/;
const reports = /^reports\/|^properties\/\w+\/data\//;

test.each([
  [['run', 'leader-crash', '--seeds', '1'], 'core/raft/state.ts', [registers, reports]],
  [
    ['check', join(root, 'dev/released/queue.jsonl')],
    'properties/history/linearizability/check.ts',
    [registers],
  ],
])('%j loads no runtime of a lower layer', (args, needed, allowed) => {
  const sources = sourcesLoadedBy(...args);
  expect(sources).toContain(needed);
  const lower = sources.filter((file) => layerOf(file) !== 'testbed');
  expect(lower.filter((file) => !allowed.some((pattern) => pattern.test(file)))).toEqual([]);
});
