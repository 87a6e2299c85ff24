/** Vitest with our reporter, and shards with `report`, give the verdict of `run` (`sabotage.test.ts`). */
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '../tests/installed-package.test-support.ts';
import { runExampleTests } from './example-tests.test-support.ts';
import { edit, examples, projectWith, sabotages } from './sabotages.test-support.ts';

/** What each way of running the scenarios has said: its exit code, and whether its reports show a pass. */
async function verdictsIn(project: string) {
  const stormglass = (words: string) => runCommand(project, words.split(' '));
  const isGreen = (out: string): boolean => {
    const read = (name: string): string => readFileSync(join(project, out, name), 'utf8');
    if (!existsSync(join(project, out, 'junit.xml'))) return false;
    return /^## ✓/.test(read('summary.md')) || !/<(failure|error)\b/.test(read('junit.xml'));
  };
  for (const shard of [1, 2])
    await stormglass(`run --seeds 4 --shard ${shard}/2 --workers 1 --no-shrink --out parts/${shard}`);
  const merged = await stormglass('report parts --reporter junit,markdown --out merged');

  const [file] = globSync('stormglass/*.test.ts', { cwd: project });
  edit(project, [[file!, /seeds: \d+/g, 'seeds: 4, shrinkMs: 0']]);
  const reporters = [['stormglass/vitest-reporter', { write: ['junit', 'markdown'] }]];
  writeFileSync(
    join(project, 'vitest.config.js'),
    `export default ${JSON.stringify({ test: { reporters } })};`,
  );
  const tested = runExampleTests(project);
  return {
    shards: { passes: merged.code === 0, isGreen: isGreen('merged') },
    vitest: { passes: tested.code === 0, isGreen: isGreen('stormglass-out') },
  };
}

test.each(examples)('the example of init %s passes without its bug', async (example) => {
  const passed = { passes: true, isGreen: true };
  expect(await verdictsIn(await projectWith(example))).toEqual({ shards: passed, vitest: passed });
});

// `sabotage.test.ts` gives each sabotage to `run`. Here the quick examples show each kind of verdict, and
// each slow one is broken in one way.
const sampled = sabotages.filter(
  ([example, way]) => ['machine', 'protocol', 'lock'].includes(example) || way === 'never replicates',
);

test.each(sampled)('the example of init %s does not pass if it %s', async (example, way) => {
  const failed = { passes: false, isGreen: false };
  expect(await verdictsIn(await projectWith(example, way))).toEqual({ shards: failed, vitest: failed });
});
