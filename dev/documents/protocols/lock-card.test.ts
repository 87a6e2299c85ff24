import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, runNode } from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { lockProject } from './lock-card.test-support.ts';

const project = lockProject();

test('the files of init lock type-check', () => {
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

test("the lock removes another's key, and has only a limit with the fix of its page", async () => {
  const before = await project.run('run --seed 2');
  expect(before.out).toMatch(/^ {2}long pauses, up to 2\.\d s +MISTAKE 1\/\d/m);
  expect(before.out).toMatch(/DEL orders → 1[^]*\(lock\.ts:16\)/);
  expect(before.code).toBe(1);
  project.mend();
  const after = await project.run('run --seed 2');
  expect(after.out).toMatch(/^ {2}long pauses, up to 2\.\d s +limit 1\/\d/m);
  expect(after.code).toBe(0);
});
