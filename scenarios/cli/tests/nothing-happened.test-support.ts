/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { installPackage, runCommand } from './installed-package.test-support.ts';

const folder = mkdtempSync(join(tmpdir(), 'stormglass-nothing-'));

beforeAll(() => {
  installPackage(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs a scenario whose process is this text. */
export async function run(
  process: string,
  ...more: readonly string[]
): Promise<{ code: number | null; out: string; hash: string }> {
  const head = `import { partitions, scenario } from 'stormglass'; export default scenario({ name: 'own', nodes: 3, durationMs: 5_000,`;
  writeFileSync(
    join(folder, 'own.mjs'),
    `${head} minSeeds: 4, properties: [], faults: [partitions()], process: ${process} });`,
  );
  const { code, out } = await runCommand(folder, [
    'run',
    '--scenario',
    'own.mjs',
    '--seeds',
    '4',
    '--no-shrink',
    ...more,
  ]);
  return { code, out, hash: /hash +(\w+)/.exec(out)?.[1] ?? '' };
}
