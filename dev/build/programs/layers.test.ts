/** The linter enforces the three layers by the names of folders alone. */
import { join } from 'node:path';
import { ESLint } from 'eslint';
import { expect, test } from 'vitest';
import { layerOf } from '../layers.mjs';

const root = join(import.meta.dirname, '../../..');
const linter = new ESLint({ cwd: root, overrideConfig: { rules: { 'import-x/no-cycle': 'off' } } });

async function refusalsOf(file: string, imported: string): Promise<string[]> {
  const [result] = await linter.lintText(`import '${imported}';\n`, { filePath: join(root, file) });
  return result!.messages.map(({ message }) => message);
}

test.each([
  ['sim/new.ts', './programs/index.ts', 'testbed'],
  ['properties/locks/new.ts', '../programs/patterns.ts', 'testbed'],
  ['scenarios/cli/new.ts', './backends/record.ts', 'testbed'],
  ['scenarios/index.ts', './programs/scenario.ts', 'testbed'],
  ['scenarios/cli/programs/new.ts', '../backends/record.ts', 'programs'],
  ['scenarios/cli/programs/new.ts', '../../backends/index.ts', 'programs'],
])('%s must not import %s', async (file, imported, layer) => {
  expect(layerOf(file)).toBe(layer);
  expect(await refusalsOf(file, imported)).toEqual([expect.stringContaining(`the layer "${layer}"`)]);
});

test.each([
  ['sim/new.ts', '../dev/bench/table.ts', 'dev/ is not in the package'],
  ['scenarios/engine/new.ts', '../../dev/bench/table.ts', 'dev/ is not in the package'],
  ['properties/locks/new.ts', '../run/locks.ts', 'must not hide a violation'],
])('%s must not import %s either', async (file, imported, reason) => {
  expect(await refusalsOf(file, imported)).toEqual([expect.stringContaining(reason)]);
});

test.each([
  ['properties/programs/new.ts', '../property.ts'],
  ['properties/backends/new.ts', '../programs/patterns.ts'],
])('%s may import %s', async (file, imported) => {
  expect(await refusalsOf(file, imported)).toEqual([]);
});
