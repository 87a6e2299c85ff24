/** The example of docs/testbed/sim.md. `npm test` builds first. */
import { expect, test } from 'vitest';
import { runNode } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { projectOf } from './manual.test-support.ts';

const project = projectOf(['testbed/sim']);

test('the world of two hosts prints what the page shows, and another seed gives another run', () => {
  const { code, out, err } = runNode(project.folder, ['ping.mjs']);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  project.expectPrinted('node ping.mjs', out);
  project.change('ping.mjs', 'seed: 2', 'seed: 3');
  const other = runNode(project.folder, ['ping.mjs']);
  expect(other.code).toBe(0);
  expect(other.out).not.toBe(out);
});
