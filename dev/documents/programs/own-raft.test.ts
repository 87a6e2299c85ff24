import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, runNode } from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { raftProject } from './own-raft.test-support.ts';

const project = raftProject();

test('the files of init raft type-check', () => {
  const strict = { strict: true, noUncheckedIndexedAccess: true, exactOptionalPropertyTypes: true };
  const compilerOptions = {
    ...strict,
    noEmit: true,
    skipLibCheck: true,
    module: 'nodenext',
    types: ['node'],
  };
  project.write('tsconfig.json', JSON.stringify({ compilerOptions, include: ['stormglass'] }));
  const tsc = join(root, 'node_modules/typescript-native/bin/tsc');
  expect(runNode(project.folder, [tsc, '-p', '.'])).toEqual({ code: 0, out: '', err: '' });
});

test('the Raft loses an entry, and passes with the fix of its recipe', async () => {
  const { code, out } = await project.run('run --seeds 1 --no-shrink');
  expect(out).toContain('✗ leader-completeness — my-raft, seed 1');
  expect(code).toBe(1);
  project.mend();
  await project.expectToHold('stormglass/raft.scenario.ts', 2);
});
