import { expect, test } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { program, programOfCheckout, root, runNode } from '../../cli/tests/installed-package.test-support.ts';
import { projectOf, recipe } from '../../../dev/documents/manual.test-support.ts';

const project = projectOf([recipe('replicated-service')], []);

test('serve passes without a warning, and has the same hash in another installation and folder', () => {
  const words = ['run', 'serve', '--seeds', '2', '--workers', '1', '--out', folderWith({})];
  const runs = [runNode(root, [programOfCheckout, ...words]), runNode(folderWith({}), [program, ...words])];
  for (const { code, out, err } of runs) {
    expect(code, out + err).toBe(0);
    expect(out).not.toContain('warning');
  }
  const [own, other] = runs.map(({ out }) => /hash \w+/.exec(out)![0]);
  expect(other).toBe(own);
});

test('the recipe passes', async () => {
  await project.expectToHold('group-scenario.ts', 3);
});
