/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { examples } from './fixes.test-support.ts';
import { projectOf, recipe } from './manual.test-support.ts';

export const project = projectOf(
  [...examples.map(({ page }) => page), 'testbed/faults', recipe('graceful-shutdown')],
  ['express', 'ioredis'],
);
