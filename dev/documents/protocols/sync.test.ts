import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, runNode } from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { syncProject } from './sync.test-support.ts';

const project = syncProject();

test('the files of init sync type-check', () => {
  const compilerOptions = {
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    module: 'nodenext',
    types: ['node'],
  };
  project.write('tsconfig.json', JSON.stringify({ compilerOptions, include: ['stormglass'] }));
  const tsc = join(root, 'node_modules/typescript-native/bin/tsc');
  expect(runNode(project.folder, [tsc, '-p', '.'])).toEqual({ code: 0, out: '', err: '' });
});

test('the build leaves the class in the written engine as it is', () => {
  expect(readFileSync(join(project.folder, 'stormglass/engine.ts'), 'utf8')).toContain(
    'export class Engine {\n',
  );
});

test('the engine loses an edit as the page shows, and passes with its fix, also with concurrent edits', async () => {
  await project.expectAsShown('run sync --seeds 1', 1);
  project.mend();
  await project.expectToHold('stormglass/sync.scenario.ts', 3);
  await project.expectToHold('stormglass/merges.scenario.ts', 3);
});
