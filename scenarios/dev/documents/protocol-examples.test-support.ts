/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { projectOf } from './manual.test-support.ts';

export const project = projectOf([
  'protocols/first-protocol',
  'protocols/clients',
  'protocols/connections',
  'protocols/properties',
  'core/scenarios',
  'core/planted-bugs',
  'guides/check-a-history',
  'reference/models',
]);
